/**
 * Declares `Kind`, the interface by which stores and backup jobs give the kit their steps, fixed scenarios and checks.
 * It also declares a scenario, and the `Session` that plays one on a driver. `drivers/kinds.ts` lists the kinds.
 */

import { type SubjectName, subjectNames } from '../../../model/subjects.ts';
import type { SchemaOf } from '../../../model/util/schema.ts';
import type { Likeness, MachineLimit } from '../../../reports/cases/kind.ts';
import type { Violation } from '../history/checker.ts';
import type { Run } from '../history/run.ts';
import type { Check, FixedGoal, Step, SystemProperty } from './check.ts';
import type { SystemDriver } from './driver.ts';
import type { NamedFault } from './faultSelection.ts';
import type { Repertoire } from './repertoire.ts';

/** The properties of all checks of a kind, in the order of their subjects. */
export function propertiesOf({ checks }: Pick<AnyKind, 'checks'>): readonly SystemProperty[] {
  const rank = ({ subjects: [first] }: SystemProperty): number => (first ? subjectNames.indexOf(first) : 0);
  return checks.flatMap(({ properties }) => properties).sort((one, other) => rank(one) - rank(other));
}

/** Whether a kind plays the scenarios that fixtures give this name. */
export function plays({ name, playsAlso }: Pick<AnyKind, 'name' | 'playsAlso'>, system: string): boolean {
  return system === name || system === playsAlso;
}

/** Plays scenarios on one open system, one after the other. A system on which one has failed is closed, but see `goOnAfter`. */
export interface Session<S extends Step> {
  /** Called in place of `heal` after opening, with the steps of the first scenario. */
  open?(steps: readonly S[]): Promise<void>;
  /** Called before the first step of each scenario. */
  begin?(): Promise<void>;
  /** The step in words, with the names of its nodes. */
  describe?(step: S): string;
  /** Whether the step with this index is taken although the scenario will fail. */
  isWanted?(step: number): boolean;
  apply(step: S): Promise<void>;
  /** Ends all faults, waits for health and makes the final checks. Called after opening and after each scenario. */
  heal(): Promise<void>;
  /** Called when a scenario has ended with these violations. Says whether it has made the system fit for a further one. */
  goOnAfter?(violations: readonly Violation[]): boolean;
}

/** What a member of a driver must be. `count` is a whole number from 1, `names` a list of distinct strings. */
export type MemberType =
  `${'function' | 'count' | 'string' | 'boolean' | 'names' | 'texts' | 'counts' | 'object'}${'' | '?'}`;

/** The members of a driver, beside the common ones. */
export type MemberTypes<Driver> = Readonly<Record<Exclude<keyof Driver, keyof SystemDriver>, MemberType>>;

/** Backup jobs, or stores of one design. */
export interface Kind<Driver extends SystemDriver, S extends Step> {
  /** What fixtures call it. */
  readonly name: string;
  /** The name of a kind whose scenarios it can play too. */
  readonly playsAlso?: string;
  /** Its drivers are recognised by having all of these members. */
  readonly markers: readonly (keyof Driver & string)[];
  readonly members: MemberTypes<Driver>;
  /** The optional methods without which a run can go on, if they turn out never to work. */
  readonly dispensable?: readonly string[];
  /** Whether the user has written such a method, and has thereby promised that it works. True when absent. */
  isOwnMethod?(driver: Driver, method: string): boolean;
  /** The methods that belong to one which the driver has, and that it lacks. */
  forgottenMethods?(driver: Driver): readonly string[];
  /** The faults about which the driver promises something by name. */
  promisedFaults?(driver: Driver): readonly string[];
  /** All verdicts come from these. Of the violations at one event, that of the first check leads the report. */
  readonly checks: readonly Check<Driver, S>[];
  /** A driver conforms only if it has the methods for all properties of this subject. */
  readonly mainSubject: SubjectName;
  readonly stepSchema: SchemaOf<S>;
  /** What is wrong with a driver whose members have the right types. */
  problems?(driver: Driver): readonly string[];
  /** All goals in the order of their importance, given those of the checks. By default just those. */
  goals?(
    driver: Driver,
    ofChecks: readonly FixedGoal<Driver, S>[],
    excusesLosses?: boolean,
  ): readonly FixedGoal<Driver, S>[];
  /** The fault that a fixed scenario is about. One scenario of each fault runs before a second of any. */
  faultOf?(steps: readonly S[]): string;
  /** Whether these steps must be played on a system that has played no others. */
  needsFresh?(steps: readonly Step[]): boolean;
  /** What a fault could hit, such as `the leader`, so that the report can name what it has not. */
  targetsOf?(fault: NamedFault, driver: Driver): readonly string[];
  /** Further random scenarios run until they have had this share of the time. */
  readonly generatedShare?: number;
  /** How long a run goes on after its first violation unless the user says so; to its end when absent. */
  readonly afterViolationMs?: number | undefined;
  /** What shrinking tries in the place of a step that it cannot drop. */
  simpler?(step: S): readonly S[];
  /** One of `harshnesses`: that of the harshest fault among these steps. */
  harshnessOf?(steps: readonly S[]): number;
  /** The words with which a violation after these steps begins, and its usual repair, if its cause is plain. */
  blameFor?(
    violation: Pick<Violation, 'property' | 'message'>,
    steps: readonly S[],
    driver: Driver,
  ): { readonly circumstance: string; readonly advice: string } | undefined;
  /** What a violation after these steps shares with others of the same cause, if there can be any. */
  likenessOf?(
    violation: Pick<Violation, 'property' | 'kind' | 'harshness' | 'extent'>,
    steps: readonly S[],
    driver: Driver,
  ): Likeness | undefined;
  /** The steps with a milder fault or none, which may show this harm to data too. Undefined if there are none. */
  milder?(steps: readonly S[], violation: Pick<Violation, 'cause'>): readonly S[] | undefined;
  /** The shared faults that its steps use. */
  readonly faults?: readonly NamedFault[];
  /** The members or nodes that a driver lacks to take a step of a fixture. */
  lacking?(step: S, driver: Driver): readonly string[];
  /** How reports call the operations and faults of its random scenarios, by their names. */
  readonly titles: ReadonlyMap<string, string>;
  /** What its random scenarios are made of: for the usual size of a cluster, and then for each other. */
  repertoires(driver: Driver): readonly [Repertoire<S>, ...Repertoire<S>[]];
  /** The step in words, such as "crash follower1". */
  describe(step: S): string;
  /** What no run on such a driver tries, each with its reason or remedy. */
  notTried?(driver: Driver): readonly string[];
  /** The faults and promises that another driver would get, in the same form. The first screen shows them. */
  skipped?(driver: Driver): readonly string[];
  /** What this machine keeps a run from trying, beside the shared `faults`. */
  machineLimits?(driver: Driver): readonly MachineLimit[];
  attach(driver: Driver, run: Run): Session<S>;
}

/** A kind as the kit sees it. It gets only drivers and steps that were validated against it. */
export interface AnyKind
  extends Omit<Kind<SystemDriver, Step>, 'markers' | 'members' | 'stepSchema' | 'checks' | 'goals'> {
  readonly markers: readonly string[];
  readonly members: Readonly<Record<string, MemberType>>;
  readonly stepSchema: SchemaOf<never>;
  readonly checks: readonly AnyCheck[];
  goals?(driver: SystemDriver, ofChecks: readonly AnyGoal[], excusesLosses?: boolean): readonly AnyGoal[];
}

/** A goal of any kind. */
export type AnyGoal = Omit<FixedGoal<SystemDriver, Step>, 'needs'> & { readonly needs?: readonly string[] };

/** A check of any kind. */
export interface AnyCheck extends Omit<Check<SystemDriver, Step>, 'goals'> {
  goals?(driver: SystemDriver): readonly AnyGoal[];
}

/** The case of a `system:` target. It starts on a healthy system, and ends by healing it. */
export interface SystemScenario {
  /** The name of its kind. */
  readonly system: string;
  /** The name of its store, if the system has several. */
  readonly part?: string;
  /** Only a fixed scenario has an id and a title. Fixtures of release 1.0.0 and before have only the title. */
  readonly id?: string;
  readonly name?: string;
  /** The properties that are checked; all when absent. */
  readonly only?: readonly string[];
  /** The size of the cluster, if it is not the driver's usual one. */
  readonly nodes?: number;
  /** Decides all timing and randomness of a simulation. Without it, each simulated run takes another. */
  readonly seed?: number;
  /** Played first, on a fresh system, because the failure may need them. */
  readonly earlier?: readonly EarlierScenario[];
  readonly steps: readonly Step[];
}

/** It has the system, the properties and the size of the scenario that follows it. */
export type EarlierScenario = Pick<SystemScenario, 'id' | 'name' | 'steps'>;

/** What a later scenario keeps of this one. */
export function asEarlier({ id, name, steps }: EarlierScenario): EarlierScenario {
  return { ...(id && { id }), ...(name && { name }), steps };
}

/** A scenario whose steps are to be changed is no fixed one any more. */
export function unnamed({ id: _id, name: _name, ...scenario }: SystemScenario): SystemScenario {
  return scenario;
}
