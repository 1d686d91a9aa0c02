/** How a kind of system contributes its steps, fixed scenarios and checks. `kinds.ts` lists the kinds. */
import type * as fc from 'fast-check';
import type { SchemaOf } from '../../model/util/schema.ts';
import type { SubjectName } from '../../properties/questions/index.ts';
import type { MachineFaults, SystemDriver } from './driver.ts';
import type { Fault } from './faults/fault.ts';
import type { Checker } from './history/checker.ts';
import type { Run } from './run.ts';

/** Plain JSON. Shrinking drops steps, so a step that does not apply in the current state must do nothing. */
export interface Step {
  readonly do: string;
}

/** A random scenario, with the size of its cluster if that is not the usual one. */
export interface DrawnScenario<S extends Step = Step> {
  readonly nodes?: number;
  readonly steps: readonly S[];
}

/** A property of the kit, in words that fit any system of a kind. */
export interface SystemProperty {
  readonly id: string;
  readonly title: string;
  readonly subjects: readonly SubjectName[];
}

/** A bug that fixed scenarios look for. Its properties pass only if one of them ended and showed the situation. */
export interface Bug<Driver, S extends Step> {
  /** Completes "this run would have caught that ...". */
  readonly title: string;
  readonly properties: readonly string[];
  /** What a checker must see. Completes "it was not seen that ...". */
  readonly situation: string;
  /** Further situations, from any scenario. Without them the properties pass, but the run does not claim this bug. */
  readonly proof?: readonly string[];
  /** A sound system may be unable to show the situation. Its scenarios run once, and decide only the claim. */
  readonly isOptional?: boolean;
  /** Optional members of the driver. Without one of them the scenarios do not run, and the properties are unknown. */
  readonly needs?: readonly (keyof Driver & string)[];
  /** Alternatives of at most six steps, tried in order until one shows the situation. */
  readonly scenarios: readonly { readonly name: string; readonly steps: readonly S[] }[];
}

/** Plays scenarios on one open system, one after the other. A system on which one has failed is closed. */
export interface Session<S extends Step> {
  /** Called before the first step of each scenario. */
  begin?(): Promise<void>;
  /** The step in words, with the names of its nodes. */
  describe?(step: S): string;
  apply(step: S): Promise<void>;
  /** Ends all faults, waits for health and makes the final checks. Called after opening and after each scenario. */
  heal(): Promise<void>;
}

/** What a member of a driver must be. `count` is a whole number from 1, `names` a list of distinct strings. */
export type MemberType = `${'function' | 'count' | 'string' | 'boolean' | 'names' | 'counts' | 'object'}${'' | '?'}`;

/** The members of a driver, beside the common ones and those that inject its faults. */
export type MemberTypes<Driver> = Readonly<
  Record<Exclude<keyof Driver, keyof SystemDriver | Exclude<keyof MachineFaults, 'syncDisks'>>, MemberType>
>;

/** Replicated stores, sharded stores or backup jobs. */
export interface Kind<Driver extends SystemDriver, S extends Step> {
  readonly name: string;
  /** The member by which its drivers are recognised. */
  readonly marker: keyof Driver & string;
  readonly members: MemberTypes<Driver>;
  readonly properties: readonly SystemProperty[];
  readonly stepSchema: SchemaOf<S>;
  /** What is wrong with a driver whose members have the right types. */
  problems?(driver: Driver): readonly string[];
  /** In the order in which they are looked for. A property that no bug names is shown as not applicable. */
  bugs(driver: Driver): readonly Bug<Driver, S>[];
  /** How many random scenarios run unless the user says so; 5 when absent. */
  readonly runs?: number;
  /** The most random steps in one of them; 10 when absent. */
  readonly maxSteps?: number;
  /** What shrinking tries in the place of a step that it cannot drop. */
  simpler?(step: S): readonly S[];
  /** The shared faults that its steps use. */
  readonly faults?: readonly Fault[];
  /** The members or nodes that a driver lacks to take a step of a fixture. */
  lacking?(step: S, driver: Driver): readonly string[];
  /** One random step that this driver can take. */
  steps?(driver: Driver): fc.Arbitrary<S>;
  /** In place of `steps`: whole random scenarios of about this length. */
  swarm?(driver: Driver, length: number): fc.Arbitrary<DrawnScenario<S>>;
  /** The step in words, such as "crash follower1". */
  describe(step: S): string;
  /** All verdicts come from these. They get the driver's values, and may ask which methods it has, but call none. */
  checkers?(promises: Driver): readonly Checker[];
  /** What no scenario tries on this driver, each with its reason or remedy. */
  notTried?(driver: Driver): readonly string[];
  attach(driver: Driver, run: Run): Session<S>;
}

/** A kind as the kit sees it. It gets only drivers and steps that were validated against it. */
export interface AnyKind extends Omit<Kind<SystemDriver, Step>, 'marker' | 'members' | 'stepSchema' | 'bugs'> {
  readonly marker: string;
  readonly members: Readonly<Record<string, MemberType>>;
  readonly stepSchema: SchemaOf<never>;
  bugs(driver: SystemDriver): readonly AnyBug[];
}

/** A bug of any kind. */
export type AnyBug = Omit<Bug<SystemDriver, Step>, 'needs'> & { readonly needs?: readonly string[] };

/** The case of a `system:` target. It starts on a healthy system, and ends by healing it. */
export interface SystemScenario {
  /** The name of its kind. */
  readonly system: string;
  /** Only a fixed scenario has one. */
  readonly name?: string;
  /** The properties that are checked; all when absent. */
  readonly only?: readonly string[];
  /** The size of the cluster, if it is not the driver's usual one. */
  readonly nodes?: number;
  /** Played first, on a fresh system, because the failure may need them. */
  readonly earlier?: readonly EarlierScenario[];
  readonly steps: readonly Step[];
}

/** It has the system, the properties and the size of the scenario that follows it. */
export type EarlierScenario = Pick<SystemScenario, 'name' | 'steps'>;
