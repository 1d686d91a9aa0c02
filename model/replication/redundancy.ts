import { isCommitted } from '../writeQuorum/counting.ts';
import { loadsWritingTo } from '../writeQuorum/loads.ts';
import { replicaWith } from './change.ts';
import { redundantReplicas, type Wanted } from './choices/redundant.ts';
import { type Draft, pick, putReplica, tabletAt } from './draft.ts';
import type { Replica, Tablet, Task } from './state.ts';
import { end, forgetMoved, removeReplica, wait } from './tasks.ts';

/**
 * Removes one redundant replica (R11), but not while a load that wrote to it is unfinished. One that only takes the place of
 * its successor goes at once: the load may wait for just that one.
 */
export function removeRedundant(draft: Draft, task: Task, tablet: Tablet, wanted: Wanted): void {
  let removed = 0;
  const removals = draft.rules.removals(tablet.replicas.length, wanted.replicationNum);
  const forced = task.status === 'FORCE_REDUNDANT';
  for (let round = 0; round < removals; round += 1) {
    const current = tabletAt(draft, tablet.ordinal);
    const replica = current && pick(draft, redundantReplicas(draft, current, wanted, forced).replicas);
    if (current === undefined || replica === undefined) break;
    const goesAtOnce = forced && draft.planted.forcesAtOnce(draft.state.loads.some(isCommitted));
    if (!goesAtOnce && waitsForLoads(draft, current, replica)) {
      wait(draft, task, 'wait for earlier loads to be finished', task.stuckOn);
      return;
    }
    removeReplica(draft, current, replica.id);
    if (draft.state.moved.has(tablet.ordinal)) forgetMoved(draft, tablet.ordinal);
    removed += 1;
  }
  if (removed === 0) wait(draft, task, 'unable to delete any redundant replica', task.stuckOn);
  else if (!(forced && draft.planted.keepsTaskAfterRemoval?.(draft, task))) {
    end(draft, task, 'FINISHED', 'redundant replica is deleted');
  }
}

/**
 * A replica to which loads are being written is marked first and goes when those have ended that had begun by then; later
 * ones do not keep it (scheduler.md#waiting-for-loads).
 */
function waitsForLoads(draft: Draft, tablet: Tablet, replica: Replica): boolean {
  const writing = loadsWritingTo(draft, tablet.ordinal, replica.id);
  const watermark = replica.watermark < 0 ? draft.state.nextId : replica.watermark;
  if (!writing.some(({ id }) => draft.rules.waitsForLoad(id, watermark))) return false;
  if (replica.watermark < 0 && replica.state === 'NORMAL') {
    putReplica(draft, tablet, replicaWith(replica, { state: 'DECOMMISSION', watermark }));
  }
  return true;
}

/** The tablet has no replica too many any more: one that was about to go stays. */
export function keepReplicas(draft: Draft, tablet: Tablet): boolean {
  const marked = tablet.replicas.find(({ state }) => state === 'DECOMMISSION');
  if (marked === undefined) return false;
  putReplica(draft, tablet, replicaWith(marked, { state: 'NORMAL', watermark: -1 }));
  return true;
}
