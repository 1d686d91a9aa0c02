/**
 * Validates the driver object that a user's file returns, which may have been written without types. It recognises the
 * kind of system, checks the type of each member, and points out names that look misspelt.
 */

import { closest, didYouMean } from '../../../model/util/closest.ts';
import { DriverError } from '../history/run.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import { type AnyKind, type MemberType, propertiesOf } from '../scenarios/kind.ts';
import { kinds } from './kinds.ts';

/** A day. Timers overflow at a few times as much. */
const LARGEST = 86_400_000;
const common: Readonly<Record<keyof SystemDriver, MemberType>> = {
  settleMs: 'count',
  notPromised: 'object?',
  unavailable: 'object?',
  notes: 'texts?',
  machineLimits: 'texts?',
  missingPrograms: 'texts?',
  givenUp: 'texts?',
  systemName: 'string?',
  untestedParts: 'texts?',
  caches: 'texts?',
  withoutBackup: 'texts?',
  serverVersion: 'string?',
  isFromFile: 'boolean?',
  isSimulated: 'boolean?',
  jobs: 'count?',
  close: 'function',
};

/** All that a driver of this kind may have. */
export function membersOf(kind: AnyKind): Readonly<Record<string, MemberType>> {
  return { ...common, ...kind.members };
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isName = (value: unknown): boolean => typeof value === 'string' && value !== '';

function misfit(type: MemberType, value: unknown): string | undefined {
  if (value === undefined && type.endsWith('?')) return undefined;
  const required = type.replace('?', '');
  if (required === 'object') return isObject(value) && !Array.isArray(value) ? undefined : 'an object';
  if (required === 'count') {
    const isCount = typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= LARGEST;
    return isCount ? undefined : `a whole number from 1 to ${LARGEST}`;
  }
  if (required === 'counts')
    return Array.isArray(value) && value.every((each) => !misfit('count', each) && each < 100)
      ? undefined
      : 'a list of whole numbers from 1 to 99';
  if (required === 'texts') return Array.isArray(value) && value.every(isName) ? undefined : 'a list of sentences';
  if (required !== 'names') return typeof value === required ? undefined : `a ${required}`;
  const areNames = Array.isArray(value) && value.length > 0 && value.every(isName);
  return areNames && new Set(value).size === value.length ? undefined : 'a list of distinct names';
}

/** What `open` has returned is no driver. */
export class InvalidDriver extends DriverError {
  constructor(problem: string) {
    super('open', `returned an invalid driver: ${problem}`);
  }
}

function refuse(problems: readonly string[]): void {
  if (problems.length > 0) throw new InvalidDriver(problems.join('; '));
}

function expectMembers(value: object, kind: AnyKind): asserts value is SystemDriver {
  refuse(
    Object.entries(membersOf(kind)).flatMap(([name, type]) => {
      const expected = misfit(type, Reflect.get(value, name));
      return expected === undefined ? [] : [`${name} must be ${expected}`];
    }),
  );
}

function declarationProblems({ notPromised = {} }: SystemDriver, kind: AnyKind): readonly string[] {
  const ids = [
    ...propertiesOf(kind).map(({ id }) => id),
    ...(kind.faults ?? []).flatMap(({ name, title }) => (title ? name : [])),
  ];
  return Object.entries(notPromised).flatMap(([id, reason]) => {
    if (!ids.includes(id)) return [`notPromised names ${id}${didYouMean(id, ids)}; there are: ${ids.join(', ')}`];
    return isName(reason) ? [] : [`notPromised must give a reason for ${id}`];
  });
}

/** The members that the kit does not know, each with an absent one that it resembles. */
export function nearMisses(kind: AnyKind, driver: object): readonly (readonly [given: string, meant: string])[] {
  const members = membersOf(kind);
  const given = [...Object.keys(driver), ...Object.getOwnPropertyNames(Object.getPrototypeOf(driver) ?? {})];
  return given
    .filter((name) => !(name in members))
    .flatMap((name) => {
      const value: unknown = Object.getOwnPropertyDescriptor(driver, name)?.value ?? (() => {});
      const absent = Object.entries(members).flatMap(([known, type]) =>
        Reflect.get(driver, known) === undefined && !misfit(type, value) ? known : [],
      );
      const meant = closest(name, absent) ?? absent.find((known) => name.startsWith(known));
      return meant === undefined ? [] : [[name, meant] as const];
    });
}

/** The members that say what a system promises. */
const promises = [
  ...['notPromised', 'budget', 'fixedLeader', 'staleReads', 'dynamicQuorum', 'lazyRepair', 'outsideVoters'],
  ...['monotonicReads', 'isolation', 'clusterSizes', 'limits'],
  ...['keepAtMost', 'keepsAll', 'keepDays', 'keepDaily', 'keepWeekly', 'keepMonthly'],
];

/** A misspelt method only leaves something untried. A misspelt promise would pass unchecked, or get a sound system accused. */
function misspeltPromises(driver: SystemDriver, kind: AnyKind): readonly string[] {
  return nearMisses(kind, driver).flatMap(([given, meant]) =>
    promises.includes(meant) ? `the kit knows no ${given} (did you mean ${meant}?)` : [],
  );
}

/**
 * A driver with its kind.
 * @throws InvalidDriver with all that is wrong with it.
 */
export function validated(value: unknown): { readonly driver: SystemDriver; readonly kind: AnyKind } {
  if (!isObject(value)) throw new InvalidDriver('it is no object');
  const kind = kinds.find(({ markers }) => markers.every((name) => Reflect.get(value, name) !== undefined));
  if (kind === undefined)
    throw new InvalidDriver('it must have nodes and write if it is a store, or list if it is a backup job');
  expectMembers(value, kind);
  refuse([...misspeltPromises(value, kind), ...declarationProblems(value, kind), ...(kind.problems?.(value) ?? [])]);
  return { driver: value, kind };
}
