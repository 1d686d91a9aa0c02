/**
 * Plans a run on a real system from the driver's methods and the user's options: which properties are checked, which
 * fixed scenarios run in which order, and what is left out for which reason.
 */

import { TargetError } from '../../../adapters/adapter.ts';
import type { Goal } from '../../../engine/search/index.ts';
import { grouped } from '../../../model/util/lists.ts';
import { counted } from '../../../model/util/words.ts';
import type { ListedPair, MachineLimit } from '../../../reports/cases/kind.ts';
import { nearMisses, validated } from '../drivers/validate.ts';
import { failedMethods, membersIn } from '../drivers/wrappers.ts';
import { adviceFor, hasFailed } from '../scenarios/advice.ts';
import type { Exemption, Step, SystemProperty } from '../scenarios/check.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import { namesIn, offeredBy, strayName, unusedFaults } from '../scenarios/faultSelection.ts';
import { type FixedScenario, namedBy } from '../scenarios/fixedScenario.ts';
import { type AnyGoal, type AnyKind, propertiesOf, type SystemScenario } from '../scenarios/kind.ts';
import { possiblePairs } from '../scenarios/repertoire.ts';
import { isLibrary } from '../stores/driver/library.ts';
import { unmetGoals } from './unmetGoals.ts';

/** What the user asks for. Without any of it, everything that the driver's methods allow. */
export interface Selection {
  /** Subjects, such as `quorum`. */
  readonly suites?: readonly string[] | undefined;
  /** Ids, such as `WQ-12`. A loss of data counts whatever these and the suites select. */
  readonly properties?: readonly string[] | undefined;
  /** Ids or parts of titles. Only those fixed scenarios run. Only their properties can pass, but any can fail. */
  readonly scenarios?: readonly string[] | undefined;
  /** Those of these texts that need not name a scenario here, since another part of the target has one. */
  readonly foundElsewhere?: readonly string[] | undefined;
  /** Faults beside crashes and freezes, by name, or `all` or `none`. Without it, those that the driver offers. */
  readonly nemesis?: string | readonly string[] | undefined;
  /** Whether a list or a baseline may excuse a loss. A scenario must then go on to find a graver one. */
  readonly excusesLosses?: boolean | undefined;
}

/** A property that a run leaves out, and says so. */
export interface Omission extends SystemProperty, Exemption {}

/** What a run sets out to show. */
export interface Plan {
  /** What scenarios are made for: the driver, with the faults that are left out as `unavailable`. */
  readonly offered: SystemDriver;
  readonly properties: readonly SystemProperty[];
  /** The ids of those and of all others whose violations count, although no selected scenario is meant to show them. */
  readonly watched: readonly string[];
  readonly omitted: readonly Omission[];
  /** The properties that the user has left out, wholly or with some of their scenarios. */
  readonly notSelected: readonly SystemProperty[];
  /** What another run could try and this one does not, each with its reason or remedy. */
  readonly notTried: readonly string[];
  /** What no run on such a system tries. */
  readonly usualLimits: readonly string[];
  /** The pairs of an operation and a fault that its scenarios can bring about. */
  readonly pairs: readonly ListedPair[];
  /** What only this machine prevents. */
  readonly machineLimits: readonly MachineLimit[];
  /** The texts of `foundElsewhere` that name no scenario here. */
  readonly strayTexts: readonly string[];
  /** What a stored scenario keeps of the selection. */
  readonly scope: Pick<SystemScenario, 'only'>;
  readonly goals: readonly Goal<SystemScenario>[];
  /** The goals that are left out because they run only if the user names their scenarios. */
  readonly onRequest: readonly Goal<SystemScenario>[];
}

/** The selection names something that this kind of system does not have. */
export class SelectionError extends RangeError {}

/** All selected scenarios belong to other parts of the target. */
export class NothingSelected extends SelectionError {}

/** The error for a text of `--scenario` that names nothing. */
export function noSuchScenario(text: string): SelectionError {
  return new SelectionError(`no fixed scenario has "${text}" as its id or in its title; --list shows them`);
}

function selectedProperties(kind: AnyKind, { suites = [], properties = [] }: Selection): readonly SystemProperty[] {
  const expectAmong = (names: readonly string[], known: readonly string[]): void => {
    const stray = names.find((each) => !known.includes(each));
    if (stray)
      throw new SelectionError(`a ${kind.name} driver has no ${stray}; there are: ${[...new Set(known)].join(', ')}`);
  };
  const all = propertiesOf(kind).filter(({ isOnlyWatched }) => !isOnlyWatched);
  const subjects = all.flatMap((each) => each.subjects);
  expectAmong(suites, subjects);
  const inSuites = all.filter((each) => suites.length === 0 || each.subjects.some((one) => suites.includes(one)));
  const ids = inSuites.map(({ id }) => id);
  expectAmong(properties, ids);
  return inSuites.filter(({ id }) => properties.length === 0 || properties.includes(id));
}

function selectedGoals(goals: readonly AnyGoal[], selection: Selection, isStored: boolean): readonly AnyGoal[] {
  const { scenarios: texts = [], foundElsewhere = [] } = selection;
  if (texts.length === 0) return goals;
  const all = goals.flatMap(({ scenarios }) => scenarios);
  const ids = new Set(texts.flatMap((text) => namedBy(text, all).map(({ id }) => id)));
  // A stored run may name a scenario that the kit no longer has.
  if (!isStored) {
    const stray = texts.find((text) => !foundElsewhere.includes(text) && namedBy(text, all).length === 0);
    if (stray !== undefined) throw noSuchScenario(stray);
    if (ids.size === 0) throw new NothingSelected();
  }
  // A scenario that was asked for is no extra.
  return goals
    .map((goal) => ({ ...goal, scenarios: goal.scenarios.filter(({ id }) => ids.has(id)) }))
    .filter(({ scenarios }) => scenarios.length > 0)
    .map((goal) => (goal.isExtra ? { ...goal, isExtra: false, isOptional: true } : goal));
}

/** The first goal of each fault, then the second of each, and so on. A run that is short of time has then met them all. */
function breadthFirst(kind: AnyKind, goals: readonly AnyGoal[]): readonly AnyGoal[] {
  const groups = [...grouped(goals, ({ scenarios }) => kind.faultOf?.(scenarios[0]?.steps ?? []) ?? '').values()];
  const rounds = Math.max(0, ...groups.map(({ length }) => length));
  return Array.from({ length: rounds }, (_, round) => groups.flatMap((group) => group[round] ?? [])).flat();
}

function isDeclared({ declaredBy }: SystemProperty, driver: SystemDriver): boolean {
  return declaredBy !== undefined && Reflect.get(driver, declaredBy) !== undefined;
}

/**
 * The properties of the checks whose fault or members the run lacks. The report lists those as not tried. If the fault
 * was planned and had to be given up, they are listed as not checked instead. Those that are only watched are never listed.
 */
function unlistedProperties(kind: AnyKind, offered: SystemDriver): readonly SystemProperty[] {
  const { faults = [] } = kind;
  const givenUp = faults.filter(({ needs }) => needs.some((method) => hasFailed(method, offered)));
  const names = [...offeredBy(offered, faults), ...givenUp].map(({ name }) => name);
  return kind.checks.flatMap(({ fault, needs = [], properties }) =>
    (fault === undefined || names.includes(fault)) && needs.every((name) => Reflect.get(offered, name) !== undefined)
      ? properties.filter(({ isOnlyWatched }) => isOnlyWatched)
      : properties.filter((each) => !isDeclared(each, offered)),
  );
}

function lackingFor(goals: readonly AnyGoal[], driver: SystemDriver): readonly string[] {
  const needed = new Set(goals.flatMap(({ needs = [] }) => needs));
  return [...needed].filter((name) => Reflect.get(driver, name) === undefined);
}

/** The lines of `notTried` about members of the driver whose names are nearly right. */
export function misspellings(kind: AnyKind, driver: SystemDriver): readonly string[] {
  return nearMisses(kind, driver).map(
    ([given, meant]) => `the driver's ${given}, which the kit does not know (did you mean ${meant}?)`,
  );
}

function faultsFor(
  kind: AnyKind,
  driver: SystemDriver,
  { nemesis }: Selection,
): Pick<Plan, 'offered' | 'notTried' | 'usualLimits' | 'machineLimits'> {
  const names = namesIn(nemesis);
  const { faults = [] } = kind;
  const stray = strayName(names, faults);
  if (stray !== undefined) throw new SelectionError(`a ${kind.name} driver has ${stray}`);
  const unused = unusedFaults(faults, driver, names);
  const refused = unused.find(({ isNamed }) => isNamed);
  if (refused) throw new TargetError('unable', `the fault ${refused.fault.name} cannot be had: ${refused.reason}`);
  const reasons = Object.fromEntries(unused.map(({ fault, reason }) => [fault.name, reason]));
  const unavailable = { ...driver.unavailable, ...reasons };
  // Nobody needs to install anything for a fault that is not promised, or that `--nemesis` leaves out.
  const prevented = unused.filter(
    ({ fault: { name }, reason }) => driver.machineLimits?.includes(name) && reason === driver.unavailable?.[name],
  );
  const needsSecondNode = ({ fault }: (typeof unused)[number]): boolean =>
    isLibrary(driver) && fault.needs.some((method) => method === 'partition' || method === 'replace');
  const linesOf = (some: typeof unused) => some.map(({ fault, reason }) => `${fault.title} (${reason})`);
  return {
    machineLimits: [
      ...prevented.map(({ fault, reason }) => ({ fault: fault.name, what: fault.title ?? fault.name, remedy: reason })),
      ...(kind.machineLimits?.(driver) ?? []),
    ],
    offered: unused.length === 0 ? driver : validated({ ...membersIn(kind, driver), unavailable }).driver,
    notTried: [
      ...(driver.untestedParts ?? []),
      ...failedMethods(kind, driver).map((reason) => `all that needs a method which does not work: ${reason}`),
      ...misspellings(kind, driver),
      ...linesOf(unused.filter((each) => !needsSecondNode(each))),
      ...(kind.skipped?.(driver) ?? []),
    ],
    usualLimits: [...linesOf(unused.filter(needsSecondNode)), ...(kind.notTried?.(driver) ?? [])],
  };
}

/**
 * A property for which the driver lacks a method is unknown if it was asked for or declared, or belongs to the main subject of its
 * kind. Otherwise it is shown as not checked. So is one that only lacks `readNode`, which many stores cannot have.
 */
function exemptionOf(
  property: SystemProperty,
  kind: AnyKind,
  driver: SystemDriver,
  goals: readonly AnyGoal[],
  isAskedFor: boolean,
): Exemption | undefined {
  const { id, subjects } = property;
  const declared = driver.notPromised?.[id];
  if (declared !== undefined) return { status: 'not promised', reason: declared };
  const check = kind.checks.find(({ properties }) => properties.some((each) => each.id === id));
  const exemption = check?.exemption?.(driver, id);
  if (exemption !== undefined) return exemption;
  const required = goals.filter(
    ({ properties, isOptional, isExtra }) => properties.includes(id) && !isOptional && !isExtra,
  );
  const lacking = lackingFor(required, driver);
  const isRequired =
    isAskedFor ||
    isDeclared(property, driver) ||
    (subjects.includes(kind.mainSubject) && lacking.some((name) => name !== 'readNode'));
  return lacking.length === 0 || isRequired ? undefined : { status: 'not checked', reason: adviceFor(lacking, driver) };
}

function searchGoal(goal: AnyGoal, kind: AnyKind, plan: Pick<Plan, 'offered' | 'properties' | 'scope'>) {
  const lacking = lackingFor([goal], plan.offered);
  return {
    situation: goal.situation,
    family: JSON.stringify([goal.situation.id, goal.scenarios.map(({ steps }) => steps.map((step) => step.do))]),
    ...(goal.proof && { proof: goal.proof }),
    ...((goal.isOptional || goal.isExtra) && { isOptional: true }),
    ...(goal.isExtra && { isExtra: true }),
    ...(goal.outlastsBail && { outlastsBail: true }),
    ...(goal.tableRow !== undefined && { measureRank: goal.tableRow }),
    decides: goal.properties.filter((id) => plan.properties.some((each) => each.id === id)),
    cases: goal.scenarios.map(({ id, name, steps }) => ({
      id,
      name,
      scenario: { system: kind.name, id, name, ...plan.scope, steps },
    })),
    obstacle: lacking.length === 0 ? goal.obstacle : adviceFor(lacking, plan.offered),
  };
}

function pairsFor(kind: AnyKind, offered: SystemDriver): readonly ListedPair[] {
  return possiblePairs(kind.repertoires(offered)[0]).map((id) => {
    const [operation = '', fault = ''] = id.split('/');
    return { id, operation: kind.titles.get(operation) ?? operation, fault: kind.titles.get(fault) ?? fault };
  });
}

/** A property that the user has named must not drop out because the scenarios that were named too do not show it. */
function goalsLackingScenarios(ids: readonly string[]): readonly Goal<SystemScenario>[] {
  const obstacle = 'none of the named scenarios is meant to show it';
  const situation = { id: 'holds', text: 'the promise holds' };
  return ids.length === 0 ? [] : [{ situation, decides: ids, cases: [], obstacle }];
}

/**
 * @param wasPlanned whether a stored run has set out to play a scenario that today runs only on request.
 * @throws SelectionError
 * @throws TargetError if a fault was named that the driver or the machine lacks.
 */
export function planFor(
  kind: AnyKind,
  driver: SystemDriver,
  selection: Selection,
  wasPlanned?: (scenario: FixedScenario<Step>) => boolean,
): Plan {
  const { offered, notTried, usualLimits, machineLimits } = faultsFor(kind, driver, selection);
  const ofChecks = kind.checks.flatMap((check) => check.goals?.(offered) ?? []);
  const offeredGoals = kind.goals?.(offered, ofChecks, selection.excusesLosses) ?? ofChecks;
  const isLeftOut = ({ isExtra, scenarios }: AnyGoal): boolean =>
    isExtra === true && !selection.scenarios?.length && !scenarios.some((each) => wasPlanned?.(each));
  const allGoals = offeredGoals.filter((goal) => !isLeftOut(goal));
  const allScenarios = allGoals.flatMap(({ scenarios }) => scenarios);
  const selected = selectedGoals(allGoals, selection, wasPlanned !== undefined);
  const [required, extra] = [selected.filter(({ isExtra }) => !isExtra), selected.filter(({ isExtra }) => isExtra)];
  const goals = [...breadthFirst(kind, required), ...breadthFirst(kind, extra)];
  const isDecidedBy = (some: readonly AnyGoal[], id: string) => some.some(({ properties }) => properties.includes(id));
  const unlisted = unlistedProperties(kind, offered).filter(({ id }) => !selection.properties?.includes(id));
  const listed = selectedProperties(kind, selection).filter((each) => !unlisted.includes(each));
  const isShown = (id: string): boolean => !selection.scenarios?.length || isDecidedBy(goals, id);
  const chosen = listed.filter(({ id }) => isShown(id) || selection.properties?.includes(id));
  const isAskedFor = Boolean(selection.suites?.length || selection.properties?.length);
  const omitted = chosen.flatMap((property) => {
    const exemption = exemptionOf(property, kind, offered, goals, isAskedFor);
    return exemption === undefined ? [] : { ...property, ...exemption };
  });
  const properties = chosen.filter(({ id }) => !omitted.some((each) => each.id === id));
  const counting = propertiesOf(kind).filter(
    (each) =>
      listed.includes(each) || (each.isAboutLoss && !unlisted.includes(each)) || (each.isOnlyWatched && !isAskedFor),
  );
  const watched = counting.filter(
    (each) =>
      properties.includes(each) || (!chosen.includes(each) && !exemptionOf(each, kind, offered, allGoals, isAskedFor)),
  );
  const scope = isAskedFor ? { only: counting.map(({ id }) => id) } : {};
  const idsOf = (some: readonly AnyGoal[]) => new Set(some.flatMap(({ scenarios }) => scenarios.map(({ id }) => id)));
  const selectedIds = idsOf(goals);
  const skipped = allGoals.filter(({ scenarios }) => !scenarios.some(({ id }) => selectedIds.has(id)));
  const searchGoals = (some: readonly AnyGoal[]) =>
    some
      .map((goal) => searchGoal(goal, kind, { offered, properties, scope }))
      .filter(({ decides }) => decides.length > 0);
  const onRequest = searchGoals(offeredGoals.filter(isLeftOut));
  const others = idsOf(skipped).size;
  const extras = onRequest.length;
  return {
    offered,
    properties,
    watched: watched.map(({ id }) => id),
    omitted,
    notSelected: propertiesOf(kind).filter(
      (each) => !unlisted.includes(each) && (!chosen.includes(each) || isDecidedBy(skipped, each.id)),
    ),
    notTried: [...(others > 0 ? [`${counted(others, 'other fixed scenario')} (see --scenario)`] : []), ...notTried],
    usualLimits: [
      ...(extras > 0 ? [`${counted(extras, 'fixed scenario')} whose place the random ones take (see --list)`] : []),
      ...usualLimits,
    ],
    pairs: pairsFor(kind, offered),
    machineLimits,
    strayTexts: (selection.foundElsewhere ?? []).filter((text) => namedBy(text, allScenarios).length === 0),
    scope,
    goals: [
      ...searchGoals(goals),
      ...goalsLackingScenarios(properties.flatMap(({ id }) => (isShown(id) ? [] : id))),
      ...unmetGoals({ kind, driver, selection, machineLimits }, properties),
    ],
    onRequest,
  };
}
