/*
 * Incremental or full clone (R07, R08). The status of the tablet decides, which `decisions/health.ts` finds:
 *
 * - A replica lags: it gets the missing versions where it is, by an incremental clone.
 * - A replica is missing, bad, too far behind, or on a dead backend: a new one is made on another backend, by a full clone.
 * - There is a replica too many: it is removed, without any clone.
 *
 * A task does one of these things and ends. `start.ts` starts its clone, `running.ts` waits for it, `finish.ts` copies.
 */

import { taskWith } from '../replication/change.ts';
import { destinationsFor, endOf } from '../replication/choices/destinations.ts';
import { allLagging, laggingReplicas } from '../replication/choices/lagging.ts';
import { makesRoom } from '../replication/choices/redundant.ts';
import { healthyReplicas, sourcesFor } from '../replication/choices/sources.ts';
import { removesReplica } from '../replication/decisions/health.ts';
import { backendById, type Draft, pick } from '../replication/draft.ts';
import { homeOf } from '../replication/facts.ts';
import { keepReplicas, removeRedundant } from '../replication/redundancy.ts';
import { isHealthy, type Partition, type Replica, type Tablet, type Task } from '../replication/state.ts';
import { end, PATH_BUSY, retry } from '../replication/tasks.ts';
import { bytesToPlace } from '../replication/usage.ts';
import { isFree } from '../slots/slots.ts';
import { unreachable } from '../util/exhaustive.ts';
import { keptOf } from '../util/lists.ts';
import { startClone, startFullClone } from './start.ts';

/** Carries a waiting repair out, or leaves it in the queue with the reason. */
export function repair(draft: Draft, task: Task, tablet: Tablet, partition: Partition): void {
  const { status } = task;
  if (!removesReplica(status) && keepReplicas(draft, tablet)) return;
  switch (status) {
    case 'HEALTHY':
      end(draft, task, 'CANCELLED', 'tablet is healthy');
      return;
    case 'FORCE_REDUNDANT':
      // Where every backend holds a replica, one that was about to go is kept, and a lagging one repaired.
      if (makesRoom(draft, tablet)) removeRedundant(draft, task, tablet, partition);
      else if (!keepReplicas(draft, tablet)) repairInPlace(draft, task, tablet);
      return;
    case 'REDUNDANT':
    case 'COLOCATE_REDUNDANT':
      removeRedundant(draft, task, tablet, partition);
      return;
    case 'VERSION_INCOMPLETE':
    case 'NEED_FURTHER_REPAIR':
      repairInPlace(draft, task, tablet);
      return;
    case 'REPLICA_RELOCATING':
    case 'LOCATION_MISMATCH':
      relocate(draft, task, tablet, partition);
      return;
    case 'REPLICA_MISSING':
    case 'COLOCATE_MISMATCH':
    case 'DISK_MIGRATION':
      addReplica(draft, task, tablet, partition);
      return;
    default:
      unreachable(status);
  }
}

/** R07: a lagging replica gets the versions that it lacks, on its own backend. One task repairs one replica. */
function repairInPlace(draft: Draft, task: Task, tablet: Tablet): void {
  const lagging = laggingReplicas(draft, tablet, task.visibleVersion);
  const able = keptOf(lagging, (replica) => canGain(draft, tablet, task.visibleVersion, replica));
  if (lagging.length === 0) retry(draft, task, NOTHING_LAGS);
  else if (able.length > 0) cloneInto(draft, task, tablet, able);
  else if (needsRoomToPublish(draft, tablet)) makeRoom(draft, task, tablet);
  else retry(draft, task, NOTHING_NEWER);
}

const NOTHING_LAGS = 'unable to choose dest replica (maybe no incomplete replica)';
const NOTHING_NEWER = 'no healthy replica holds anything that the incomplete ones lack, wait for the next publication';

/** Of the lagging replicas with a free slot, the one that is furthest behind goes first. */
function cloneInto(draft: Draft, task: Task, tablet: Tablet, lagging: readonly Replica[]): void {
  const free = keptOf(lagging, (replica) => isFree(draft, endOf(replica), 'REPAIR'));
  const replica = pick(draft, draft.state.config.replicaBy === 'any' ? draft.rules.repairsFirst(free) : free);
  if (replica === undefined) {
    retry(draft, task, PATH_BUSY);
    return;
  }
  const wanted = versionToCopy(draft, task.visibleVersion, replica);
  const source = chosen(draft, sourcesFor(draft, tablet, wanted, replica.backendId));
  if (typeof source === 'string') retry(draft, task, source);
  else startClone(draft, task, tablet, endOf(source), endOf(replica), draft.rules.cloneKind(replica), replica.id);
}

/** Whether a healthy replica has something that this one lacks. If it lacks only unpublished loads, a clone is in vain. */
function canGain(draft: Draft, tablet: Tablet, visibleVersion: number, lagging: Replica): boolean {
  if (draft.state.config.repairsUpTo === 'visible') return true;
  return healthyReplicas(draft, tablet, versionToCopy(draft, visibleVersion, lagging)).length > 0;
}

/** What the source of a repair has to hold. Releases ask for the visible version only (clones.md#incremental-and-full-clones). */
function versionToCopy({ rules, state }: Draft, visibleVersion: number, lagging: Replica): number {
  return state.config.repairsUpTo === 'visible' ? visibleVersion : rules.versionToCopy(visibleVersion, lagging);
}

/** R08: a living backend gets an empty replica, which then copies everything. */
function addReplica(draft: Draft, task: Task, tablet: Tablet, partition: Partition): void {
  const path = chosen(draft, destinationsFor(draft, tablet, task.status, bytesToPlace(tablet, partition)));
  if (typeof path === 'string') {
    repairWithoutDestination(draft, task, tablet, partition, path);
    return;
  }
  const { backendId, pathHash } = path;
  const source = chosen(draft, sourcesFor(draft, tablet, task.visibleVersion, backendId));
  if (typeof source !== 'string') {
    startFullClone(draft, task, tablet, partition, endOf(source), { backendId, pathHash });
    return;
  }
  draft.planted.withoutSource?.(draft, path);
  retry(draft, task, source);
}

/** No backend can take a new replica. Repair a lagging one, else drop a lost one, else retry (interpretation 8). */
function repairWithoutDestination(
  draft: Draft,
  task: Task,
  tablet: Tablet,
  { visibleVersion }: Partition,
  reason: string,
): void {
  if (laggingReplicas(draft, tablet, visibleVersion).length > 0 && draft.planted.catchesUpInstead()) {
    repairInPlace(draft, task, tablet);
  } else if (draft.state.config.forceRedundantBy === 'backend' && canMakeRoom(draft, tablet, visibleVersion)) {
    makeRoom(draft, task, tablet);
  } else {
    retry(draft, task, reason);
  }
}

/** A replica has to leave its backend. If a replica that stays lags, that one catches up first (interpretation 9). */
function relocate(draft: Draft, task: Task, tablet: Tablet, partition: Partition): void {
  const isWaitedFor = allLagging(draft, tablet, task.visibleVersion).some(
    ({ backendId }) => backendById(draft.state, backendId)?.decommissioned === false,
  );
  if (isWaitedFor && draft.planted.catchesUpFirst()) repairInPlace(draft, task, tablet);
  else addReplica(draft, task, tablet, partition);
}

/** A load cannot be published, because too few replicas are left for its quorum. A lost one has to be rebuilt first. */
function needsRoomToPublish(draft: Draft, tablet: Tablet): boolean {
  const { state, rules } = draft;
  const home = homeOf(state, tablet);
  if (home === undefined || state.config.forceRedundantBy !== 'backend') return false;
  const { replicationNum, visibleVersion } = home.partition;
  const left = tablet.replicas.filter(
    ({ bad, tooFarBehind, backendId }) => !bad && !tooFarBehind && backendById(state, backendId) !== undefined,
  );
  return (
    left.length < rules.quorumSize(replicationNum, home.table.writeQuorum) && canMakeRoom(draft, tablet, visibleVersion)
  );
}

/** Removes a lost replica, so that a later task can make a new one on the same backend. */
function makeRoom(draft: Draft, task: Task, tablet: Tablet): void {
  const wanted = { replicationNum: tablet.replicas.length, visibleVersion: task.visibleVersion };
  removeRedundant(draft, taskWith(task, { status: 'FORCE_REDUNDANT' }), tablet, wanted);
}

/** A lost replica is on a backend that would take a new one, and a complete replica is there to copy from. */
function canMakeRoom(draft: Draft, tablet: Tablet, visibleVersion: number): boolean {
  const isComplete = (replica: Replica): boolean =>
    isHealthy(replica, backendById(draft.state, replica.backendId), visibleVersion);
  return makesRoom(draft, tablet) && tablet.replicas.some(isComplete);
}

/** One of those that will do, or why there is none. */
function chosen<T>(draft: Draft, found: readonly T[] | string): T | string {
  return typeof found === 'string' ? found : (pick(draft, found) ?? PATH_BUSY);
}
