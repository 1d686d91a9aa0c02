import type { ReplicaVersions } from './decisions/versions.ts';
import type { Backend, Disk, Partition, Replica, State, Tablet, Task } from './state.ts';

/**
 * Copies with some fields changed, for the values that a step copies all the time. They name every field, because that
 * is many times faster than spreading an object of this size.
 */

export type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

/** The task with other values in some fields. */
export function taskWith(task: Task, change: Partial<Task>): Task {
  return Object.assign(openTask(task), change);
}

/** A copy of the task whose fields may be replaced: faster still, for what happens to every task in every round. */
export function openTask(task: Task): Mutable<Task> {
  return {
    id: task.id,
    ordinal: task.ordinal,
    tabletId: task.tabletId,
    type: task.type,
    status: task.status,
    state: task.state,
    originalPriority: task.originalPriority,
    priority: task.priority,
    source: task.source,
    destination: task.destination,
    held: task.held,
    clone: task.clone,
    replicaId: task.replicaId,
    medium: task.medium,
    balance: task.balance,
    timeoutMs: task.timeoutMs,
    createdMs: task.createdMs,
    lastScheduledMs: task.lastScheduledMs,
    lastVisitedMs: task.lastVisitedMs,
    lastAdjustedMs: task.lastAdjustedMs,
    finishedMs: task.finishedMs,
    copiedBytes: task.copiedBytes ?? -1,
    failedScheduling: task.failedScheduling,
    failedRunning: task.failedRunning,
    visibleVersion: task.visibleVersion,
    committedVersion: task.committedVersion,
    message: task.message,
    forgotten: task.forgotten,
    stuckOn: task.stuckOn,
  };
}

/** The record of a replica that nobody has touched yet. */
export function newReplica(
  { id, backendId, pathHash }: Pick<Replica, 'id' | 'backendId' | 'pathHash'>,
  { version, lastFailedVersion, lastSuccessVersion }: ReplicaVersions,
  state: Replica['state'],
): Replica {
  return {
    id,
    backendId,
    pathHash,
    version,
    lastFailedVersion,
    lastSuccessVersion,
    state,
    bad: false,
    setBadForce: false,
    furtherRepairUntilMs: -1,
    watermark: -1,
    tooFarBehind: false,
  };
}

/** The replica with other values in some fields. */
export function replicaWith(replica: Replica, change: Partial<Replica>): Replica {
  return Object.assign(withVersions(replica, replica), change);
}

/** The replica with these versions. */
export function withVersions(replica: Replica, versions: ReplicaVersions): Replica {
  return {
    id: replica.id,
    backendId: replica.backendId,
    pathHash: replica.pathHash,
    version: versions.version,
    lastFailedVersion: versions.lastFailedVersion,
    lastSuccessVersion: versions.lastSuccessVersion,
    state: replica.state,
    bad: replica.bad,
    setBadForce: replica.setBadForce,
    furtherRepairUntilMs: replica.furtherRepairUntilMs,
    watermark: replica.watermark,
    tooFarBehind: replica.tooFarBehind,
  };
}

/** The tablet with other values in some fields. */
export function tabletWith(
  tablet: Tablet,
  change: Partial<Pick<Tablet, 'rowBytes' | 'replicas' | 'copies' | 'unhealthySinceMs'>>,
): Tablet {
  return {
    id: tablet.id,
    ordinal: tablet.ordinal,
    tableId: tablet.tableId,
    partition: tablet.partition,
    bucket: tablet.bucket,
    medium: tablet.medium,
    rowBytes: change.rowBytes ?? tablet.rowBytes,
    replicas: change.replicas ?? tablet.replicas,
    copies: change.copies ?? tablet.copies,
    unhealthySinceMs: change.unhealthySinceMs ?? tablet.unhealthySinceMs,
  };
}

/** The backend with other values in some fields. */
export function backendWith(backend: Backend, change: Partial<Backend>): Backend {
  const copy: Backend = {
    id: backend.id,
    name: backend.name,
    host: backend.host,
    heartbeatPort: backend.heartbeatPort,
    running: backend.running,
    alive: backend.alive,
    lastHeartbeatMs: backend.lastHeartbeatMs,
    startedMs: backend.startedMs,
    decommissioned: backend.decommissioned,
    location: backend.location,
    disks: backend.disks,
    faults: backend.faults,
  };
  return Object.assign(copy, change);
}

/** A copy of the state whose fields may be replaced. */
export function openState(state: State): Mutable<State> {
  return {
    profile: state.profile,
    nowMs: state.nowMs,
    config: state.config,
    backends: state.backends,
    databases: state.databases,
    tables: state.tables,
    tablets: state.tablets,
    loads: state.loads,
    pending: state.pending,
    running: state.running,
    history: state.history,
    scheduled: state.scheduled,
    suspects: state.suspects,
    holdings: state.holdings,
    slots: state.slots,
    balanceSlots: state.balanceSlots,
    slotsPerPath: state.slotsPerPath,
    usedBytes: state.usedBytes,
    replicaCounts: state.replicaCounts,
    statistics: state.statistics,
    hints: state.hints,
    moved: state.moved,
    abandoned: state.abandoned,
    avoided: state.avoided,
    lost: state.lost,
    garbage: state.garbage,
    nextId: state.nextId,
  };
}

/** The partition with other values in some fields. */
export function partitionWith(partition: Partition, change: Partial<Partition>): Partition {
  const { id, indexId, name, replicationNum, visibleVersion, committedVersion, firstTablet, buckets } = partition;
  return Object.assign(
    { id, indexId, name, replicationNum, visibleVersion, committedVersion, firstTablet, buckets },
    change,
  );
}

/** The disk with other values in some fields. */
export function diskWith({ path, pathHash, medium, totalBytes, usedBytes, online }: Disk, change: Partial<Disk>): Disk {
  return Object.assign({ path, pathHash, medium, totalBytes, usedBytes, online }, change);
}
