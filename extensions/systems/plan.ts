/** Which properties a driver is checked for, and by which fixed scenarios. */
import { TargetError } from '../../adapters/adapter.ts';
import type { Goal } from '../../engine/search/index.ts';
import type { SystemDriver } from './driver.ts';
import { namesIn, strayName, unusedFaults } from './faults/selection.ts';
import type { AnyBug, AnyKind, SystemProperty, SystemScenario } from './kind.ts';
import { membersOf, nearMisses, validated } from './validate.ts';

/** What the user asks for. Without either, everything that the driver's methods allow. */
export interface Selection {
  /** Subjects, such as `quorum`. */
  readonly suites?: readonly string[] | undefined;
  /** Ids, such as `DU-1`. */
  readonly properties?: readonly string[] | undefined;
  /** Faults beside crashes and freezes, by name, or `all` or `none`. Without it, those that the driver offers. */
  readonly nemesis?: string | readonly string[] | undefined;
}

/** A property that a run leaves out, and says so. */
export interface Omission extends SystemProperty {
  readonly status: 'not promised' | 'not applicable' | 'not checked';
  readonly reason: string;
}

/** What a run sets out to show. */
export interface Plan {
  /** What scenarios are made for: the driver, with the faults that are left out as `unavailable`. */
  readonly offered: SystemDriver;
  readonly properties: readonly SystemProperty[];
  readonly omitted: readonly Omission[];
  /** What no scenario tries, each with its reason or remedy. */
  readonly notTried: readonly string[];
  /** What a stored scenario keeps of the selection. */
  readonly scope: Pick<SystemScenario, 'only'>;
  readonly goals: readonly Goal<SystemScenario>[];
}

/** The selection names something that this kind of system does not have. */
export class SelectionError extends RangeError {}

function selected({ name, properties: all }: AnyKind, { suites = [], properties = [] }: Selection) {
  const expectAmong = (names: readonly string[], known: readonly string[]): void => {
    const stray = names.find((each) => !known.includes(each));
    if (stray)
      throw new SelectionError(`a ${name} driver has no ${stray}; there are: ${[...new Set(known)].join(', ')}`);
  };
  const subjects = all.flatMap((each) => each.subjects);
  expectAmong(suites, subjects);
  const inSuites = all.filter((each) => suites.length === 0 || each.subjects.some((one) => suites.includes(one)));
  const ids = inSuites.map(({ id }) => id);
  expectAmong(properties, ids);
  return inSuites.filter(({ id }) => properties.length === 0 || properties.includes(id));
}

function adviceOn(bugs: readonly AnyBug[], driver: SystemDriver): string | undefined {
  const lacking = bugs.flatMap(({ needs = [] }) => needs).filter((name) => Reflect.get(driver, name) === undefined);
  return lacking.length === 0 ? undefined : `add ${[...new Set(lacking)].join(' and ')} to the driver`;
}

function faultsFor(kind: AnyKind, driver: SystemDriver, { nemesis }: Selection): Pick<Plan, 'offered' | 'notTried'> {
  const [names, { faults = [] }] = [namesIn(nemesis), kind];
  const [stray, unused] = [strayName(names, faults), unusedFaults(faults, driver, names)];
  if (stray !== undefined) throw new SelectionError(`a ${kind.name} driver has ${stray}`);
  const refused = unused.find(({ isNamed }) => isNamed);
  if (refused) throw new TargetError('unable', `the fault ${refused.fault.name} cannot be had: ${refused.reason}`);
  const members = Object.fromEntries(Object.keys(membersOf(kind)).map((name) => [name, Reflect.get(driver, name)]));
  const unavailable = Object.fromEntries(unused.map(({ fault, reason }) => [fault.name, reason]));
  return {
    offered: unused.length === 0 ? driver : validated({ ...members, unavailable }).driver,
    notTried: [
      ...nearMisses(kind, driver).map(
        ([given, meant]) => `the driver's ${given}, which the kit does not know (did you mean ${meant}?)`,
      ),
      ...unused.map(({ fault, reason }) => `${fault.title} (${reason})`),
      ...(kind.notTried?.(driver) ?? []),
    ],
  };
}

/**
 * A property for which the driver lacks a method is unknown if it was asked for, or belongs to the first subject of its
 * kind. Otherwise it is shown as not checked.
 *
 * @throws SelectionError
 * @throws TargetError if a fault was named that the driver or the machine lacks.
 */
export function planFor(kind: AnyKind, driver: SystemDriver, selection: Selection): Plan {
  const { offered, notTried } = faultsFor(kind, driver, selection);
  const bugs = kind.bugs(offered);
  const isAskedFor = Boolean(selection.suites?.length || selection.properties?.length);
  const chosen = selected(kind, selection);
  const omitted = chosen.flatMap((property): Omission[] => {
    const declared = driver.notPromised?.[property.id];
    if (declared !== undefined) return [{ ...property, status: 'not promised', reason: declared }];
    const own = bugs.filter(({ properties }) => properties.includes(property.id));
    if (own.length === 0) return [{ ...property, status: 'not applicable', reason: 'no scenario fits this system' }];
    const isRequired = isAskedFor || property.subjects.some((each) => each === kind.properties[0]?.subjects[0]);
    const reason = adviceOn(own, driver);
    return reason === undefined || isRequired ? [] : [{ ...property, status: 'not checked', reason }];
  });
  const properties = chosen.filter(({ id }) => !omitted.some((each) => each.id === id));
  const scope = isAskedFor ? { only: chosen.map(({ id }) => id) } : {};
  const goals = bugs.map((bug) => ({
    bug: bug.title,
    situation: bug.situation,
    ...(bug.proof && { proof: bug.proof }),
    ...(bug.isOptional && { isOptional: true }),
    decides: bug.properties.filter((id) => properties.some((each) => each.id === id)),
    cases: bug.scenarios.map(({ name, steps }) => ({ name, scenario: { system: kind.name, name, ...scope, steps } })),
    obstacle: adviceOn([bug], driver),
  }));
  return {
    properties,
    omitted,
    offered,
    notTried,
    scope,
    goals: goals.filter(({ decides }) => decides.length > 0),
  };
}
