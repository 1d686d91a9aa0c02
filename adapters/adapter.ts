import { laterKinds } from '../model/editions.ts';
import type { Profile, ProfileName } from '../model/profile.ts';
import type { Rules } from '../model/replication/rules.ts';
import type { Command, CommandKind, Medium, Outcome, Scenario, Topology } from '../model/scenario.ts';
import type { RestoreFileAnswer } from '../model/snapshot/restoreFile/file.ts';
import type { Vector } from '../model/vector.ts';
import type { HintRow, LoadRow, ReplicaStatusRow, SlotsRow, TaskRow } from '../model/views/replication.ts';
import type { SharedDataView } from '../model/views/sharedData.ts';

/**
 * What a target can do: the commands it takes; `laws` when it answers pure decisions; `choices` when it lets the
 * scenario decide what the specification leaves open; `virtualTime` when time passes only when it is told to;
 * `exclusive` when nobody but the kit uses or changes it while it is judged; `localFiles` when its machines have the files that a
 * scenario names, such as the JAR of a function.
 */
export type Capability = CommandKind | 'laws' | 'choices' | 'virtualTime' | 'exclusive' | 'localFiles';

/** What a target's reading of a cluster_snapshot.yaml comes to (Appendix of the snapshot document). */
export type ReadRestoreFile = (text: string, leaderHost: string | null) => RestoreFileAnswer;

/** The decisions behind the laws. */
export interface Laws extends Rules {
  readonly readRestoreFile: ReadRestoreFile;
}

/** The pure decisions that a target may expose, as law files and `chaos.law` name them. */
export const lawNames = [
  'quorumSize',
  'loadSucceeds',
  'updateVersions',
  'diagnose',
  'isDead',
  'compareTasks',
  'raisePriority',
  'timeoutMs',
  'clampSlots',
  'capacityCoefficient',
  'loadScore',
  'classifyLoad',
  'readRestoreFile',
] as const;
export type LawName = (typeof lawNames)[number];

export type LawArguments<Name extends LawName> = Parameters<Laws[Name]>;

/** One question to a pure decision of the target. */
export interface LawCall {
  readonly law: LawName;
  readonly args: readonly unknown[];
}

/** A storage path as SHOW PROC '/backends/<id>' shows it. */
export interface DiskView {
  readonly pathHash: string;
  readonly medium: Medium;
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly online: boolean;
}

/** A backend as SHOW PROC '/backends' shows it; `name` is the scenario's. */
export interface BackendView {
  readonly name: string;
  readonly id: string;
  readonly alive: boolean;
  readonly decommissioned: boolean;
  readonly freeBytes: number;
  readonly disks: readonly DiskView[];
  /** How many replicas of other tablets than the scenario's it has; absent where a cluster is the scenario's alone. */
  readonly foreignReplicas?: number;
}

/** A partition as SHOW PARTITIONS shows it; its tablets are `first` up to `first + buckets - 1`. */
export interface PartitionView {
  readonly name: string;
  readonly visibleVersion: number;
  readonly replicationNum: number;
  readonly first: number;
  readonly buckets: number;
}

/** A table as SHOW CREATE TABLE and SHOW PARTITIONS show it. */
export interface TableView {
  readonly name: string;
  readonly replicationNum: number;
  readonly writeQuorum: string;
  readonly medium: Medium;
  /** A schema change is under way. */
  readonly altering: boolean;
  readonly partitions: readonly PartitionView[];
}

/** A tablet as ADMIN SHOW REPLICA STATUS shows it. `missing` counts its MISSING rows. */
export interface TabletView {
  readonly index: number;
  readonly table: string;
  readonly partition: string;
  readonly bucket: number;
  readonly tabletId: string;
  readonly replicationNum: number;
  readonly visibleVersion: number;
  readonly replicas: readonly ReplicaStatusRow[];
  readonly missing: number;
}

/** Something that a backend has seen of one tablet, where the kit plays the backends. */
export type Sighting = { readonly tabletId: string; readonly backendId: string } & (
  | { readonly saw: 'holds' | 'read'; readonly version: number }
  | { readonly saw: 'cloneOrder'; readonly version: number; readonly sourceId: string }
  | { readonly saw: 'cloned' | 'dropped' }
);

/** What a client sees of the system at one moment. What did not change is the same object as before. */
export interface Observation {
  /** The target's clock in milliseconds since the scenario's start. */
  readonly nowMs: number;
  readonly backends: readonly BackendView[];
  readonly tables: readonly TableView[];
  /** By index; undefined once the table was dropped. */
  readonly tablets: Vector<TabletView | undefined>;
  /** The index of each tablet by its id; dropped ones may remain. */
  readonly indices: ReadonlyMap<string, number>;
  /** Indices of the tablets that may differ from the observation before. */
  readonly touched: readonly number[];
  readonly pending: readonly TaskRow[];
  readonly running: readonly TaskRow[];
  /** Ids of the tablets that have a task, as SHOW PROC '/cluster_balance/all_tablets' lists them. */
  readonly scheduled: readonly string[];
  /** Those of them whose task a running scheduler was working on, so that no list showed it. The kit works this out. */
  readonly inHand?: readonly string[];
  /** Rows of the history that the observation before did not have. */
  readonly ended: readonly TaskRow[];
  readonly slots: readonly SlotsRow[];
  /** Repair hints in force, as SHOW PROC '/cluster_balance/priority_repair' lists them. */
  readonly hints: readonly HintRow[];
  /** Load statistics by medium, as SHOW PROC '/cluster_balance/cluster_load_stat/<medium>' shows them. */
  readonly load: Readonly<Record<Medium, readonly LoadRow[]>>;
  /**
   * What the backends have seen since the observation before, in order, and until after the views were read. Absent unless they are the
   * kit's own.
   */
  readonly witnessed?: readonly Sighting[];
  /** What is seen of a shared-data cluster; everything above but the time is empty then. */
  readonly sharedData?: SharedDataView;
}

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
  /**
   * Says that exactly these commands will be applied, with one look before the first and after each, unless the session ends early.
   * The target may then carry out several before the first of them is judged.
   */
  foresee?(scenario: Scenario): void;
  /**
   * Asked after the last command. Rejects with an `UnreliableError` if what was observed turns out not to be what the target has.
   *
   * @param findings a name for each kind of failure that rests on it.
   */
  confirm?(findings: readonly string[]): Promise<void>;
  close(): Promise<void>;
}

/**
 * Stands for scenarios that share a running cluster and all that befalls it. They hold the same commands of {@link clusterKinds} in the same
 * order, and each of those is carried out once, when all have come to it. All are opened at once.
 */
export type Crowd = object;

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
}

export interface SyncAdapter extends Described {
  readonly mode: 'sync';
  open(topology: Topology, commands?: readonly Command[], crowd?: Crowd): SyncSession;
  law(call: LawCall): unknown;
}

export interface AsyncAdapter extends Described {
  readonly mode: 'async';
  /** Scenarios of a crowd may hold commands about the whole cluster. Elsewhere a crowd keeps to its tables. */
  readonly sharesFaults?: boolean;
  /** Each starts one more system like this one, or gives the one that it has started. They end with this one. */
  readonly spares?: readonly (() => Promise<AsyncAdapter>)[];
  /** @param commands those that will be applied, where they are known: a target may spare what they do not need */
  open(topology: Topology, commands?: readonly Command[], crowd?: Crowd): Promise<AsyncSession>;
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

/** Commands after which a lost answer leaves nothing open but their outcome. */
export const mayStayOpen: ReadonlySet<CommandKind> = new Set<CommandKind>([
  'load',
  'commitLoad',
  'query',
  'readReplica',
  'advance',
  'writeTable',
  'readTable',
]);

/** Commands that only show something: they decide nothing, and their outcome is what they showed. */
export const showKinds: readonly CommandKind[] = [
  'showReplicaStatus',
  'showReplicaDistribution',
  'showTablets',
  'showTablet',
  'showStatistic',
  'showProc',
];

/** Commands that a frontend hands on to backends. */
export const backendKinds: readonly CommandKind[] = ['load', 'beginLoad', 'commitLoad', 'query', 'readReplica'];

/** Commands that affect nothing but the tables of their own scenario. */
export const ownTableKinds: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'alterReplicationNum',
  'load',
  'query',
  'readReplica',
  'setReplicaStatus',
  'repairTable',
  'cancelRepair',
  ...showKinds,
  'advance',
];

/** Commands that affect every scenario on a cluster. */
export const clusterKinds: readonly CommandKind[] = [
  'crashBackend',
  'restartBackend',
  'addBackend',
  'dropBackend',
  'decommissionBackend',
  'cancelDecommission',
  'failWrites',
  'failClones',
  'stallClones',
  'stallPublish',
  'repeatReports',
  'failDisk',
  'replaceDisk',
  'fillDisk',
  'changeLeader',
  'setConfig',
  'heal',
];

/** Statements about the volumes, objects and rows of a cluster with shared data. */
export const catalogKinds: readonly CommandKind[] = [
  'createVolume',
  'alterVolume',
  'dropVolume',
  'setDefaultVolume',
  'describeVolume',
  'createObject',
  'dropObject',
  'recoverTable',
  'writeTable',
  'readTable',
];

/** Every command that a scenario may hold by the default profile. Those of later editions are `laterKinds`. */
export const commandKinds: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'load',
  'beginLoad',
  'commitLoad',
  'abortLoad',
  'query',
  'crashBackend',
  'restartBackend',
  'addBackend',
  'dropBackend',
  'decommissionBackend',
  'loseReplica',
  'compact',
  'setReplicaStatus',
  'failWrites',
  'failClones',
  'stallClones',
  'stallPublish',
  'repeatReports',
  'alterReplicationNum',
  'repairTable',
  'cancelRepair',
  'beginSchemaChange',
  'endSchemaChange',
  'cancelDecommission',
  'failDisk',
  'replaceDisk',
  'fillDisk',
  'changeLeader',
  'readReplica',
  ...showKinds,
  'setConfig',
  'advance',
  'heal',
  'enableSnapshots',
  'disableSnapshots',
  'createSnapshot',
  ...catalogKinds,
  'holdPublish',
  'vacuum',
  'eraseRecycleBin',
  'checkpoint',
  'failStore',
  'breakStore',
  'damageSnapshot',
  'copyVolume',
  'crashFrontend',
  'restartFrontend',
  'stepClock',
  'restore',
];

/** Everything that a target may be able to do; the reference can. */
export const allCapabilities: readonly Capability[] = [
  ...commandKinds,
  ...laterKinds,
  'laws',
  'choices',
  'virtualTime',
  'exclusive',
  'localFiles',
];

/** Why a conversation with a target ended without an answer that can be judged. */
export type TargetFault = 'unreachable' | 'refusedLogin' | 'disconnected' | 'timeout' | 'nonsense' | 'unable';

/** A target that cannot be reached, stopped answering, or answered what no client can understand. */
export class TargetError extends Error {
  readonly fault: TargetFault;

  constructor(fault: TargetFault, message: string, cause?: unknown) {
    super(message, { cause });
    this.name = 'TargetError';
    this.fault = fault;
  }
}

/** The views of a running cluster kept changing while they were read. That ends the scenario; the next one has other tables. */
export class UnrestError extends TargetError {
  constructor(message: string) {
    super('timeout', message);
  }
}

/** The target has ended for good, so that nobody need wait for it. */
export class GoneError extends TargetError {
  constructor(message: string) {
    super('unable', message);
  }
}

/** What was observed in a scenario is not what the target has, so nothing counts that was found in it. */
export class UnreliableError extends TargetError {
  constructor(message: string) {
    super('nonsense', message);
  }
}
