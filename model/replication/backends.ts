import { cancelClonesOf, forgetClones } from '../clones/running.ts';
import type { FaultSwitch, Obeys } from '../commands/switches.ts';
import type { Medium, OnReplica, Outcome, SetReplicaStatus, SwitchFault } from '../scenario.ts';
import { addPaths, removePaths } from '../slots/slots.ts';
import { memoizedLatest } from '../util/memo.ts';
import { noFaults, turned } from './backendFaults.ts';
import { backendWith, replicaWith } from './change.ts';
import { compacted } from './copies.ts';
import {
  backendById,
  backendNamed,
  copyOn,
  type Draft,
  putBackend,
  putReplica,
  putTablet,
  tabletAt,
  takeId,
  touchBackend,
  withCopy,
  withoutCopy,
} from './draft.ts';
import { homeOf } from './facts.ts';
import { giveHints } from './hints.ts';
import { ordinalAt } from './names.ts';
import { done, refused } from './outcomes.ts';
import {
  type Backend,
  type BackendFaults,
  type Disk,
  isAvailable,
  type Replica,
  type State,
  type Table,
  type Tablet,
} from './state.ts';

/** What switches do to reports and heartbeats. The reference lets no late report change anything. */
export type Obeyed = Obeys<'report' | 'heartbeat', { 'reports late': true }>;

/** What is new about a backend that joins the cluster. */
export interface NewBackend {
  readonly name: string;
  readonly host: string;
  readonly heartbeatPort: number;
  readonly disks: readonly { readonly medium: Medium; readonly totalBytes: number; readonly usedBytes?: number }[];
  /** Whether its process runs already; it does when nothing is said. */
  readonly running?: boolean;
}

/** A backend joins, empty. */
export function joinBackend(draft: Draft, joining: NewBackend): void {
  const id = takeId(draft);
  const disks: Disk[] = joining.disks.map((disk, nth) => ({
    path: `/data${nth + 1}`,
    pathHash: String(takeId(draft)),
    medium: disk.medium,
    totalBytes: disk.totalBytes,
    usedBytes: disk.usedBytes ?? 0,
    online: true,
  }));
  const { nowMs } = draft.state;
  const { running = true } = joining;
  const backend: Backend = {
    id,
    name: joining.name,
    host: joining.host,
    heartbeatPort: joining.heartbeatPort,
    running,
    alive: running,
    lastHeartbeatMs: nowMs,
    startedMs: nowMs,
    decommissioned: false,
    disks,
    faults: noFaults,
  };
  draft.state.backends = [...draft.state.backends, backend];
  addPaths(draft, backend, backend.disks);
  draft.changes += 1;
}

/** ALTER SYSTEM ADD BACKEND. */
export function addBackend(draft: Draft, joining: NewBackend): Outcome {
  const { host, heartbeatPort, name } = joining;
  if (
    draft.state.backends.some(
      (other) => other.name === name || (other.host === host && other.heartbeatPort === heartbeatPort),
    )
  ) {
    return refused(`Backend already exists with same host ${host} and port ${heartbeatPort}`);
  }
  joinBackend(draft, joining);
  // A new backend is a place for replicas that had none.
  return done;
}

/** ALTER SYSTEM DROP BACKEND: gone at once, with the slots of its paths and the clones from and to it. */
export function dropBackend(draft: Draft, name: string): Outcome {
  const backend = backendNamed(draft.state, name);
  if (backend === undefined) return refused(`Backend does not exist [${name}]`);
  touchBackend(draft, backend.id);
  draft.state.backends = draft.state.backends.filter((other) => other.id !== backend.id);
  cancelClonesOf(draft, backend.id);
  draft.state.abandoned = draft.state.abandoned.filter((task) => task.destination?.backendId !== backend.id);
  removePaths(draft, backend, backend.disks);
  draft.state.lost = draft.state.lost.filter((placement) => placement.backendId !== backend.id);
  return done;
}

/** ALTER SYSTEM DECOMMISSION BACKEND: it lives on and is a source, but no destination (interpretation 5). */
export function decommissionBackend(draft: Draft, name: string): Outcome {
  const backend = backendNamed(draft.state, name);
  if (backend === undefined) return refused(`Backend does not exist [${name}]`);
  const available = draft.state.backends.filter(isAvailable);
  const others = draft.rules.backendsLeft(available.length, available.includes(backend));
  if (others < 1) return refused('It will cause insufficient BE number: no other backend is available.');
  const needed = draft.state.tables.find((table) => mostReplicas(table) > others);
  if (needed !== undefined) {
    return refused(
      'It will cause insufficient BE number if these BEs are decommissioned because the table ' +
        `${needed.database}.${needed.name} requires ${mostReplicas(needed)} replicas.`,
    );
  }
  putBackend(draft, backendWith(backend, { decommissioned: true }));
  touchBackend(draft, backend.id);
  return done;
}

function mostReplicas(table: Table): number {
  return Math.max(...table.partitions.map(({ replicationNum }) => replicationNum));
}

/** CANCEL DECOMMISSION BACKEND: it may be given replicas again; nothing happens to a backend that is not decommissioned. */
export function cancelDecommission(draft: Draft, name: string): Outcome {
  const backend = backendNamed(draft.state, name);
  if (backend === undefined) return refused(`Backend does not exist [${name}]`);
  if (!backend.decommissioned || !draft.planted.cancelsDecommission()) return done;
  putBackend(draft, backendWith(backend, { decommissioned: false }));
  touchBackend(draft, backend.id);
  return done;
}

/** Backends that are empty after a decommission leave the cluster, unless they are configured to stay. */
export function dismissEmptied(draft: Draft): void {
  for (const backend of draft.state.backends) {
    if (backend.decommissioned && isEmptied(draft, backend)) dropBackend(draft, backend.name);
  }
}

/** Whether some decommissioned backend can leave. */
export function canDismiss(draft: Draft): boolean {
  return draft.state.backends.some((backend) => backend.decommissioned && isEmptied(draft, backend));
}

function isEmptied(draft: Draft, { id }: Backend): boolean {
  const tablets = draft.state.holdings.get(id)?.size ?? 0;
  return draft.rules.leaves(tablets, draft.state.config.dropsDecommissioned);
}

/** The process ends; its disks keep what they hold. The FE learns of it at the next heartbeat. */
export function crashBackend(draft: Draft, name: string): Outcome {
  const backend = backendNamed(draft.state, name);
  if (backend === undefined || !backend.running) return refused(`backend '${name}' does not run`);
  const { nowMs, config } = draft.state;
  const lastHeartbeatMs = Math.floor(nowMs / config.heartbeatIntervalMs) * config.heartbeatIntervalMs;
  putBackend(draft, backendWith(backend, { running: false, lastHeartbeatMs }));
  forgetClones(draft, backend.id);
  return done;
}

/** The process runs again, with the disks that it had. */
export function restartBackend(draft: Draft, name: string): Outcome {
  const backend = backendNamed(draft.state, name);
  if (backend === undefined || backend.running) return refused(`backend '${name}' is not stopped`);
  putBackend(draft, backendWith(backend, { running: true, startedMs: draft.state.nowMs }));
  if (draft.state.avoided.has(backend.id)) {
    draft.state.avoided = new Map([...draft.state.avoided].filter(([id]) => id !== backend.id));
  }
  clearGarbage(draft, backend.id);
  draft.planted.afterRestart?.(draft, backend);
  return done;
}

/** Begins or ends one fault of a backend. */
export function switchFault(draft: Draft, { do: kind, backend, on }: SwitchFault<FaultSwitch>): Outcome {
  return setFaults(draft, backend, turned([kind], on));
}

/** Switches faults of a backend. */
export function setFaults(draft: Draft, name: string, faults: Partial<BackendFaults>): Outcome {
  const backend = backendNamed(draft.state, name);
  if (backend === undefined) return refused(`Backend does not exist [${name}]`);
  putBackend(draft, backendWith(backend, { faults: { ...backend.faults, ...faults } }));
  return done;
}

/** Ends every fault. */
export function heal(draft: Draft): Outcome {
  for (const backend of draft.state.backends) if (!backend.running) restartBackend(draft, backend.name);
  return endFaults(draft);
}

/** Ends every fault of backends; processes that have ended stay so. */
export function endFaults(draft: Draft): Outcome {
  for (const backend of draft.state.backends) setFaults(draft, backend.name, noFaults);
  return done;
}

/** Truth: the data of a replica vanishes from its disk. */
export function loseReplica(draft: Draft, command: OnReplica<'loseReplica'>): Outcome {
  const found = copyAt(draft, command);
  if (typeof found === 'string') return refused(found);
  const { tablet, backend } = found;
  putTablet(draft, withoutCopy(tablet, backend.id));
  draft.state.lost = [...draft.state.lost, { ordinal: tablet.ordinal, backendId: backend.id }];
  return done;
}

/** Truth: a stopped backend loses the newest version of a replica. The reference then gives up the whole copy. */
export function loseVersion(draft: Draft, command: OnReplica<'loseVersion'>): Outcome {
  const found = copyAt(draft, command);
  if (typeof found === 'string') return refused(found);
  const { tablet, backend } = found;
  if ((copyOn(tablet, backend.id)?.version ?? 0) <= 1) return refused(`'${backend.name}' has no version to lose`);
  putTablet(draft, withoutCopy(tablet, backend.id));
  if (draft.planted.noticesLostVersion())
    draft.state.lost = [...draft.state.lost, { ordinal: tablet.ordinal, backendId: backend.id }];
  return done;
}

/** Truth: a backend merges the versions of a replica into one rowset. */
export function compact(draft: Draft, command: OnReplica<'compact'>): Outcome {
  const found = copyAt(draft, command);
  if (typeof found === 'string') return refused(found);
  const copy = copyOn(found.tablet, found.backend.id);
  const visibleVersion = homeOf(draft.state, found.tablet)?.partition.visibleVersion ?? 0;
  if (copy !== undefined) putTablet(draft, withCopy(found.tablet, compacted(copy, visibleVersion)));
  return done;
}

/** ADMIN SET REPLICA STATUS; an unknown tablet or backend is no error (statements.md#admin-set-replica-status). */
export function setReplicaStatus(draft: Draft, command: SetReplicaStatus): Outcome {
  const status = command.status.toLowerCase();
  if (status !== 'bad' && status !== 'ok') return refused(`Invalid replica status value '${command.status}'`);
  const ordinal = ordinalAt(draft.state, command);
  const tablet = ordinal === undefined ? undefined : tabletAt(draft, ordinal);
  const backend = backendNamed(draft.state, command.backend);
  const replica = tablet?.replicas.find((other) => other.backendId === backend?.id);
  const bad = draft.rules.isBadAfter(status, replica);
  if (tablet === undefined || replica === undefined || replica.bad === bad) return done;
  putReplica(draft, tablet, replicaWith(replica, { bad, setBadForce: bad }));
  const partition = homeOf(draft.state, tablet)?.partition;
  if (partition !== undefined && draft.state.config.statusGivesHint) giveHints(draft, tablet.tableId, [partition.id]);
  return done;
}

/** How many heartbeats in a row a backend has not answered whose process has ended, the one that is due included. */
export function missedHeartbeats({ nowMs, config }: State, { running, lastHeartbeatMs }: Backend): number {
  return running ? 0 : Math.ceil((nowMs - lastHeartbeatMs) / config.heartbeatIntervalMs);
}

/** A heartbeat and the reports that come with it: the FE learns who lives and what was lost. */
export function heartbeat(draft: Draft): void {
  for (const backend of draft.state.backends) {
    if (backend.running === backend.alive) continue;
    // A backend that does not answer may still do so next time.
    if (backend.alive && missedHeartbeats(draft.state, backend) <= draft.state.config.heartbeatRetryTimes) continue;
    const lastHeartbeatMs = backend.running ? draft.state.nowMs : backend.lastHeartbeatMs;
    putBackend(draft, backendWith(backend, { alive: backend.running, lastHeartbeatMs }));
    touchBackend(draft, backend.id);
  }
  for (const { ordinal, backendId } of draft.state.lost) reportLost(draft, ordinal, backendId);
}

/** Whether the next heartbeat will tell the FE anything new. */
export function hasNews(draft: Draft): boolean {
  if (draft.state.lost.some(({ ordinal, backendId }) => unreported(draft, ordinal, backendId) !== undefined))
    return true;
  return hasUnnoticed(draft.state.backends);
}

const hasUnnoticed = memoizedLatest((backends: readonly Backend[]) =>
  backends.some(({ running, alive }) => running !== alive),
);

function reportLost(draft: Draft, ordinal: number, backendId: number): void {
  const tablet = tabletAt(draft, ordinal);
  const replica = unreported(draft, ordinal, backendId);
  if (tablet !== undefined && replica !== undefined) putReplica(draft, tablet, replicaWith(replica, { bad: true }));
}

/** A replica whose data is gone, whose backend can say so, and of which the FE still thinks well. */
function unreported(draft: Draft, ordinal: number, backendId: number): Replica | undefined {
  const backend = backendById(draft.state, backendId);
  const tablet = tabletAt(draft, ordinal);
  if (backend?.running !== true || !draft.planted.noticesLoss(backend, tablet)) return undefined;
  return tablet?.replicas.find((other) => other.backendId === backendId && !other.bad);
}

function clearGarbage(draft: Draft, backendId: number): void {
  for (const { ordinal, backendId: at } of draft.state.garbage) {
    const tablet = tabletAt(draft, ordinal);
    if (at === backendId && tablet !== undefined && !hasReplica(tablet, backendId)) {
      putTablet(draft, withoutCopy(tablet, backendId));
    }
  }
  draft.state.garbage = draft.state.garbage.filter((placement) => placement.backendId !== backendId);
}

function hasReplica(tablet: Tablet, backendId: number): boolean {
  return tablet.replicas.some((replica: Replica) => replica.backendId === backendId);
}

function copyAt(
  draft: Draft,
  command: OnReplica<'loseReplica' | 'loseVersion' | 'compact'>,
): { readonly tablet: Tablet; readonly backend: Backend } | string {
  const ordinal = ordinalAt(draft.state, command);
  const tablet = ordinal === undefined ? undefined : tabletAt(draft, ordinal);
  const backend = backendNamed(draft.state, command.backend);
  if (tablet === undefined || backend === undefined || !hasReplica(tablet, backend.id)) {
    return `no replica of ${command.table}.${command.partition}[${command.bucket}] on '${command.backend}'`;
  }
  const mustRun = command.do !== 'loseVersion';
  if (backend.running && !mustRun) return `backend '${command.backend}' is not stopped`;
  if (backend.running !== mustRun || copyOn(tablet, backend.id) === undefined)
    return `'${command.backend}' has no such data`;
  return { tablet, backend };
}
