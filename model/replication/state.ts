import type { FaultSwitch } from '../commands/switches.ts';
import type { Profile } from '../profile.ts';
import type { Medium } from '../scenario.ts';
import type { OrdinalSet } from '../util/ordinals.ts';
import type { Vector } from '../util/vector.ts';
import type { ClusterLoad } from './decisions/clusterLoad.ts';
import type { ReplicaState, TabletStatus } from './decisions/healthFacts.ts';
import type { Labels, RequiredLocation } from './decisions/location.ts';
import type { Priority } from './decisions/priority.ts';
import type { WriteQuorum } from './decisions/quorum.ts';
import type { SlotPool } from './decisions/slots.ts';
import { isComplete, type ReplicaVersions } from './decisions/versions.ts';

/**
 * The state of a shared-nothing cluster. Two truths are kept apart: what the FE believes (replica records, versions,
 * liveness, tasks) and what is really there (running processes, rowsets on disks, data that was lost).
 */
export interface State extends StateShortcuts {
  /** What the cluster began with; its numbers hold until the configuration changes them. */
  readonly profile: Profile;
  /** What every decision goes by. */
  readonly config: Config;
  readonly nowMs: number;
  readonly backends: readonly Backend[];
  readonly databases: readonly Database[];
  readonly tables: readonly Table[];
  /** Every tablet that was ever created, by ordinal; undefined once its table was dropped. */
  readonly tablets: Vector<Tablet | undefined>;
  readonly loads: readonly LoadTransaction[];
  readonly pending: readonly Task[];
  readonly running: readonly Task[];
  readonly history: readonly Task[];
  /** Tablets that have a task: pending or running, never both. */
  readonly scheduled: ReadonlySet<number>;
  /** By backend the tablets of which it has a replica record. */
  readonly holdings: ReadonlyMap<number, OrdinalSet>;
  /** Clone slots by path, under the keys of `slotKey` (R29). */
  readonly slots: SlotPool;
  /** Slots of the same paths that only balance tasks use (R31). */
  readonly balanceSlots: SlotPool;
  /** The number of slots of a path that both go by. Another one in the configuration may take a round to come into force (R30). */
  readonly slotsPerPath: number;
  /** Bytes that replicas take, by path hash. */
  readonly usedBytes: ReadonlyMap<string, number>;
  /** Replicas by backend and the medium that their table asks for, under the keys of `countKey`. */
  readonly replicaCounts: ReadonlyMap<string, number>;
  /** The load statistics that decisions are based on, and when they were made (R25). */
  readonly statistics: Statistics;
  /** Repair hints, oldest first (R21). Only the leader has them. */
  readonly hints: readonly RepairHint[];
  /** By tablet the replica that a finished move has made superfluous (R23). Only the leader remembers. */
  readonly moved: ReadonlyMap<number, number>;
  /** Clones that the FE has given up and whose backend may still report. */
  readonly abandoned: readonly Task[];
  /** Backends that loads are not written to because one has failed with them, with when that was; until their processes run again. */
  readonly avoided: ReadonlyMap<number, number>;
  /** Replicas whose data is gone although the FE has a record of them. */
  readonly lost: readonly Placement[];
  /** Copies on backends that were down when their record was removed. */
  readonly garbage: readonly Placement[];
  readonly nextId: number;
}

/**
 * The profile in force: with the numbers that the configuration has changed since the start. Whatever can change is here, so
 * that nothing that decides may read `State.profile`.
 */
export interface Config extends Profile {
  readonly disableBalance: boolean;
  /** A replica goes to no other medium than its table's, unless it replaces a lost one. */
  readonly strictMedium: boolean;
  /** Items that the profile does not have, by name. */
  readonly others: ReadonlyMap<string, string>;
}

/** Load statistics as of a moment. */
export interface Statistics extends StatisticsShortcuts {
  readonly madeMs: number;
  readonly load: ClusterLoad;
  /** The backends that they describe, as those were then. */
  readonly backends?: readonly Backend[];
  /** Bytes that replicas took then, by path hash: what disks are known to hold. */
  readonly usedBytes: ReadonlyMap<string, number>;
}

/** An operator's wish that tablets of a partition be repaired first. */
export interface RepairHint {
  readonly tableId: number;
  readonly partitionId: number;
  readonly untilMs: number;
}

/** A tablet on a backend. */
export interface Placement {
  readonly ordinal: number;
  readonly backendId: number;
}

export interface Disk {
  readonly path: string;
  readonly pathHash: string;
  readonly medium: Medium;
  readonly totalBytes: number;
  /** Bytes that something other than tablets occupies. */
  readonly usedBytes: number;
  /** Truth and belief: a failed disk takes nothing and has lost what it held. */
  readonly online: boolean;
}

/** Which switches are on for a backend: a flag for each. `isOn` and `suffers` read them. */
export type BackendFaults = Readonly<Record<FaultSwitch, boolean>>;

export interface Backend {
  readonly id: number;
  readonly name: string;
  readonly host: string;
  readonly heartbeatPort: number;
  /** Truth: the process runs. */
  readonly running: boolean;
  /** Belief: the last heartbeat was answered. */
  readonly alive: boolean;
  readonly lastHeartbeatMs: number;
  readonly startedMs: number;
  readonly decommissioned: boolean;
  /** Its location label; no command sets one so far. */
  readonly location?: Labels | undefined;
  readonly disks: readonly Disk[];
  readonly faults: BackendFaults;
}

export interface Database {
  readonly id: number;
  readonly name: string;
}

export interface Table {
  readonly id: number;
  readonly database: string;
  readonly name: string;
  readonly replicationNum: number;
  readonly writeQuorum: WriteQuorum;
  readonly medium: Medium;
  /** A schema change is under way. */
  readonly altering: boolean;
  /** The location labels that its replicas are to have; no command sets any so far. */
  readonly requiredLocation?: RequiredLocation | undefined;
  readonly partitions: readonly Partition[];
}

export interface Partition {
  readonly id: number;
  readonly indexId: number;
  readonly name: string;
  readonly replicationNum: number;
  readonly visibleVersion: number;
  /** Version of the newest committed load; equals `visibleVersion` when nothing waits to be published. */
  readonly committedVersion: number;
  readonly firstTablet: number;
  readonly buckets: number;
}

/** What the FE records of a replica. */
export interface Replica extends ReplicaVersions {
  readonly id: number;
  readonly backendId: number;
  readonly pathHash: string;
  readonly state: ReplicaState;
  readonly bad: boolean;
  readonly setBadForce: boolean;
  /** Until when it is to be repaired before any replica of its tablet is removed; -1 when it is not. */
  readonly furtherRepairUntilMs: number;
  /** Of a replica about to go: loads that began before this id may still be writing to it; -1 otherwise. */
  readonly watermark: number;
  /** An incremental clone has found that versions it needs are gone. */
  readonly tooFarBehind: boolean;
}

/** Consecutive versions stored together, with the identities of the loads that wrote them. */
export interface Rowset {
  readonly first: number;
  readonly last: number;
  readonly loads: readonly string[];
}

/** What a backend's disk really holds of a tablet. `version`: up to here nothing is missing. */
export interface Copy {
  readonly backendId: number;
  readonly version: number;
  readonly rowsets: readonly Rowset[];
}

export interface Tablet {
  readonly id: number;
  readonly ordinal: number;
  readonly tableId: number;
  readonly partition: number;
  readonly bucket: number;
  readonly medium: Medium;
  /** What one version weighs on a disk. */
  readonly rowBytes: number;
  readonly replicas: readonly Replica[];
  readonly copies: readonly Copy[];
  /** When the checker last could have seen it healthy; -1 while it is healthy. */
  readonly unhealthySinceMs: number;
}

/** What a load has stored so far in one tablet: the ids of the replicas that reported success. */
export interface TabletWrite {
  readonly ordinal: number;
  readonly written: readonly number[];
}

/** A load in flight. */
export interface LoadTransaction {
  readonly id: number;
  readonly label: string;
  readonly tableId: number;
  readonly partitions: readonly number[];
  readonly writes: readonly TabletWrite[];
  /** Versions it will make visible, by position in `partitions`; empty until it is committed. */
  readonly versions: readonly number[];
  /** When it was prepared; absent for a load that commits in one phase. */
  readonly preparedMs?: number;
}

export type TaskState = 'PENDING' | 'RUNNING' | 'FINISHED' | 'CANCELLED' | 'TIMEOUT' | 'UNEXPECTED';
export type CloneKind = 'incremental' | 'full';

/** What a move evens out, in the words of releases (statements.md#lists-of-tasks). */
export type BalanceKind =
  | 'INTER_NODE_LOAD_SCORE'
  | 'INTER_NODE_DISK_USAGE'
  | 'INTER_NODE_TABLET_DISTRIBUTION'
  | 'INTRA_NODE_DISK_USAGE'
  | 'INTRA_NODE_TABLET_DISTRIBUTION';

/** One end of a clone. */
export interface CloneEnd {
  readonly backendId: number;
  readonly pathHash: string;
}

/** A scheduling task, which is about one tablet (R28). Times are -1 while they have not come. */
export interface Task extends TaskShortcuts {
  readonly id: number;
  readonly ordinal: number;
  readonly tabletId: number;
  readonly type: 'REPAIR' | 'BALANCE';
  readonly status: TabletStatus;
  readonly state: TaskState;
  readonly originalPriority: Priority;
  readonly priority: Priority;
  readonly source: CloneEnd | undefined;
  readonly destination: CloneEnd | undefined;
  /** The end whose slot it holds while it waits, where slots are taken in turn. */
  readonly held?: CloneEnd | undefined;
  readonly clone: CloneKind | undefined;
  readonly replicaId: number;
  readonly medium: Medium;
  /** What a balance task is to even out; undefined for repairs. */
  readonly balance: BalanceKind | undefined;
  readonly timeoutMs: number;
  readonly createdMs: number;
  readonly lastScheduledMs: number;
  readonly lastVisitedMs: number;
  readonly lastAdjustedMs: number;
  readonly finishedMs: number;
  /** What a finished clone has brought; -1 until then. */
  readonly copiedBytes?: number;
  readonly failedScheduling: number;
  readonly failedRunning: number;
  readonly visibleVersion: number;
  readonly committedVersion: number;
  readonly message: string;
  /** Truth: the backend has lost the task and will never report. */
  readonly forgotten: boolean;
}

/** Whether a backend can be given new replicas. */
export function isAvailable(backend: Backend): boolean {
  return backend.alive && !backend.decommissioned;
}

/** Whether a replica has everything up to a version and can be asked for it. A RECOVER replica is an empty one in place of lost data. */
export function isHealthy(replica: Replica, backend: Backend | undefined, version: number): boolean {
  return backend?.alive === true && !replica.bad && replica.state !== 'RECOVER' && isComplete(replica, version);
}

// The rest is kept for speed. `shortcuts/` uses it to skip work whose result is known.

interface StateShortcuts {
  /** Tablets that may be unhealthy; all others are known to be healthy. */
  readonly suspects: OrdinalSet;
}

interface StatisticsShortcuts {
  /** What moves were last looked for in. While all of it is the same, nobody looks again. */
  readonly seen: BalanceInputs | undefined;
}

interface TaskShortcuts {
  /** What the task was last tried in. While all of it is the same, it is not tried again. */
  readonly stuckOn: Surroundings | undefined;
}

/** Everything on which the choice of moves depends. */
export interface BalanceInputs {
  readonly backends: readonly Backend[];
  readonly tables: readonly Table[];
  readonly usedBytes: ReadonlyMap<string, number>;
  readonly replicaCounts: ReadonlyMap<string, number>;
  readonly scheduled: ReadonlySet<number>;
  readonly suspects: OrdinalSet;
  readonly config: Config;
}

/** What decides whether a waiting task can be scheduled. */
export interface Surroundings {
  readonly tablet: Tablet;
  readonly table: Table;
  readonly backends: readonly Backend[];
  readonly slots: SlotPool;
  readonly balanceSlots: SlotPool;
  readonly usedBytes: ReadonlyMap<string, number>;
}
