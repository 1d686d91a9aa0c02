import type { DiskFault } from '../model/commands/unmodelled.ts';
import type { Profile, ProfileName } from '../model/profile.ts';
import type { Command, Outcome, Scenario, Topology } from '../model/scenario.ts';
import type { Capability } from './contract/capabilities.ts';
import type { Code, Hits, Method, SeedCorpus } from './contract/coverage.ts';
import type { Details } from './contract/details.ts';
import type { Surroundings } from './contract/guards.ts';
import type { Handover, HandoverRequest } from './contract/handover.ts';
import type { Inspection, TrailReader } from './contract/inspection.ts';
import type { Happening } from './contract/interleaving.ts';
import type { LawCall } from './contract/laws.ts';
import type { Observation } from './contract/observation.ts';
import type { Transcript } from './contract/transcript.ts';

export * from './contract/audit.ts';
export * from './contract/capabilities.ts';
export * from './contract/changedCode.ts';
export * from './contract/coverage.ts';
export * from './contract/details.ts';
export * from './contract/disagreement.ts';
export * from './contract/errors.ts';
export * from './contract/guards.ts';
export * from './contract/handover.ts';
export * from './contract/inspection.ts';
export * from './contract/interleaving.ts';
export * from './contract/inventory.ts';
export * from './contract/laws.ts';
export * from './contract/observation.ts';
export * from './contract/transcript.ts';

/** A target that answers at once. */
export interface SyncSession {
  apply(command: Command, choices: readonly number[]): Outcome;
  observe(): Observation;
}

/** A target behind a wire. Rejects with a `TargetError` when it breaks the conversation. */
export interface AsyncSession {
  /**
   * Waits, where time passes by itself, for a moment at which the command can be carried out so that what follows is its doing. Asked
   * before what is seen before the command is read.
   */
  prepare?(command: Command): Promise<void>;
  apply(command: Command, choices: readonly number[]): Promise<Outcome>;
  observe(): Promise<Observation>;
  /** Asked after `apply` has failed: what had happened by then among the commands that it has begun. */
  unfinished?(): readonly Happening[];
  /**
   * Says that exactly these commands will be applied, with one look before the first and after each, unless the session ends early.
   * The target may then carry out several before the first of them is judged.
   */
  foresee?(scenario: Scenario): void;
  /** What else there is to compare, where the kit plays the backends. Asked after each observation, or never. */
  details?(): Promise<Details>;
  /**
   * What the checks inside the target have found, where it has the capability `inspection`. Asked after the observation of each command,
   * or never; the scenario goes the same way in both cases.
   *
   * @param isLast no command follows, so the checks that cost too much for every command are due.
   */
  inspect?(isLast: boolean): Promise<Inspection>;
  /** Asked right before a change of the leader, to try an upgrade. Undefined if the metadata cannot be written or read apart from the leader. */
  handOver?(order: HandoverRequest): Promise<Handover | undefined>;
  /** A stepped system takes its free choices in another way from now on: one for each number from 1. */
  reschedule?(schedule: number): Promise<void>;
  /**
   * Asked after the last command. Rejects with an `UnreliableError` if what was observed turns out not to be what the target has.
   *
   * @param findings a name for each kind of failure that rests on it.
   */
  confirm?(findings: readonly string[]): Promise<void>;
  /** What has run of the target's code, where `Stepping.code` lists that. Asked after the last command. */
  hits?(): Promise<Hits | undefined>;
  /** Records from now on where the work that passes these methods could be held. Gives what reads that after the last command. */
  recordTrails?(methods: readonly string[]): Promise<TrailReader>;
  close(): Promise<void>;
}

/**
 * Stands for scenarios that share a running cluster and all that befalls it. They hold the same commands of `clusterKinds` in the same
 * order, and each of those is carried out once, when all have come to it. All are opened at once.
 */
export type Batch = object;

/**
 * What a real system offers that runs on a virtual clock. Unlike a model it takes some of that time for a command, learns of faults by
 * heartbeats and reports, and has work to do in every second that passes.
 */
export interface Stepping {
  /** How many scenarios it runs at a time. */
  readonly jobs: number;
  /** How long a fresh process takes to start. */
  readonly startMs: number;
  /** A campaign also holds its threads at random points. */
  readonly drawsPauses?: boolean;
  /** How many scenarios it has run a second time so far, with the same result. */
  repeated(): number;
  /** Its code, where it measures coverage. These further source files get probes first, in the process that runs now. */
  code?(files?: readonly string[]): Promise<Code>;
  /** What its code says about each of these methods, in their order. */
  surroundings?(methods: readonly Pick<Method, 'file' | 'name'>[]): Promise<readonly Surroundings[]>;
  /** The switches that this code reads. */
  readonly switches?: readonly ConfigSwitch[];
  /** The long intervals that the same code reads. */
  readonly intervals?: readonly ConfigInterval[];
  /** Scenarios that are known to reach the rare parts of that code. */
  seeds?(): SeedCorpus;
  /** Lends a process for one scenario, which has run none before, and tells the exceptions that it has logged meanwhile, and what it was sent. */
  afresh<T>(
    use: (open: AsyncAdapter['open']) => Promise<T>,
    isLarge?: boolean,
  ): Promise<{ result: T; exceptions: readonly string[]; transcript?: Transcript }>;
  /** Opens a cluster with too many tablets to observe. Its session shows none of them, and its details are a census. */
  openLarge?: AsyncAdapter['open'];
  /** Plays a scenario without ending its deadlock or freeing a leaked lock, and says what has stopped after a wait. It uses up a process. */
  blockedAfter?(scenario: Scenario, waitMs: number): Promise<readonly string[]>;
  /** Lends a process that has the system's own intervals and timeouts, in place of the kit's shorter ones. Absent if it has those already. */
  withDefaultTimings?(use: (adapter: AsyncAdapter) => Promise<void>): Promise<void>;
}

/** A boolean item of the configuration that can be set while the system runs. */
export interface ConfigSwitch {
  readonly name: string;
  /** When a scenario begins. */
  readonly isOn: boolean;
  /** The methods that read it, as `package/Class.method`. */
  readonly readers: readonly string[];
}

/** An item of the configuration that makes some periodic work too rare for a scenario. */
export interface ConfigInterval extends Pick<ConfigSwitch, 'name' | 'readers'> {
  /** The value that stands for a few seconds. */
  readonly short: number;
}

/** Whether the new leader of a stepped system starts from an image, and not from its journal: it does in every odd second. */
export function startsFromImage(nowMs: number): boolean {
  return Math.floor(nowMs / 1000) % 2 === 1;
}

interface Described {
  /** As it is named in reports; carries no secret. */
  readonly target: string;
  readonly profile: ProfileName;
  readonly capabilities: ReadonlySet<Capability>;
  /** Why it would not carry out a command although it has that capability, such as `holds a user, which ...`; undefined when it would. */
  readonly refusalOf?: (command: Command) => string | undefined;
  /** The cluster that is there, where none is made for a scenario; scenarios are drawn for exactly this one then. */
  readonly topology?: Topology;
  /** It can also be given any other backends than those, which takes some seconds. */
  readonly takesAnyTopology?: boolean;
  /** What it promises with the numbers that its configuration has in force, where it tells them; they count then. */
  readonly inForce?: Profile;
  /** What it is likely to do, whatever it promises: by this scenarios are chosen that show much, and nothing is judged. */
  readonly behaviour?: Profile;
  /** It is the reference or a sound variant, so that a finding against it is not tried on those first. */
  readonly isSound?: boolean;
  /** Its clock is virtual and its steps cost far more than the reference's, so it pays to choose each scenario among several. */
  readonly isSteered?: boolean;
  /** Its runs are calls within this process, on a virtual clock, so that shrinking can afford many of them. */
  readonly isInProcess?: boolean;
  /** It gets the scenarios of a stepped system, although it is none. */
  readonly isDense?: boolean;
  /** It runs in real time, and a campaign begins with a few scenarios that check the core promises as a client sees them. */
  readonly isAuditedFromOutside?: boolean;
  /** The user has asked for these. All its scenarios have them, and are checked as a client sees them. */
  readonly diskFaults?: readonly DiskFault[];
  /** It obeys `isSkewed` of `createTable`, so that some of its scenarios get tablets of unequal sizes. */
  readonly takesSkew?: boolean;
  /** It is one replica group without tables, which can show no tasks, and so has only the subject `quorum`. */
  readonly isBareGroup?: boolean;
  /** The kit runs its timers, so it follows the `timing` of commands: they can overlap. Only the user's own systems say either. */
  readonly followsTiming?: boolean;
  /** Present where it is a real system on a virtual clock. */
  readonly stepping?: Stepping;
  /** Says when the run must be over, as `performance.now()` counts. A call that is stuck by then ends with a `TargetError`. */
  readonly endBy?: (endMs: number) => void;
}

export interface SyncAdapter extends Described {
  readonly mode: 'sync';
  open(topology: Topology, commands?: readonly Command[], batch?: Batch, seed?: number): SyncSession;
  law(call: LawCall): unknown;
  /** Runs one scenario, and rejects with a `Breakdown` if the user's code loops for ever in it or leaves a rejection unhandled. */
  guard?(run: () => void): Promise<void>;
}

export interface AsyncAdapter extends Described {
  readonly mode: 'async';
  /** Scenarios of a batch may hold commands about the whole cluster. Elsewhere a batch keeps to its tables. */
  readonly sharesFaults?: boolean;
  /** Faults that it cannot keep to the tablets of one scenario, so that no member of a batch has them. */
  readonly unsharedKinds?: readonly Command['do'][];
  /** Each starts one more system like this one, or gives the one that it has started. They end with this one. */
  readonly spares?: readonly (() => Promise<AsyncAdapter>)[];
  /**
   * @param commands those that will be applied, where they are known: a target may spare what they do not need
   * @param seed that of the scenario, for a target whose random numbers the kit draws
   */
  open(topology: Topology, commands?: readonly Command[], batch?: Batch, seed?: number): Promise<AsyncSession>;
  law(call: LawCall): Promise<unknown>;
  close(): Promise<void>;
}

/** How the kit reaches the system that it judges. */
export type Adapter = SyncAdapter | AsyncAdapter;

/** What says which commands a target takes. */
export type Abilities = Pick<Adapter, 'capabilities' | 'refusalOf'>;

/** Whether a target carries a command out. No scenario that the kit makes for it holds any other. */
export function carriesOut({ capabilities, refusalOf }: Abilities, command: Command): boolean {
  return capabilities.has(command.do) && refusalOf?.(command) === undefined;
}
