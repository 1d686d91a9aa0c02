import type { Observation } from '../../adapters/adapter.ts';
import {
  about,
  Cluster,
  Faults,
  Loads,
  type Step,
  settleBoundMs,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

/**
 * Watches repairs whose tablets have become healthy while they waited (SC-7). With nothing else to do, a scheduler has as long to end
 * them as any repair may take. A real frontend is left out: it also repairs for reasons that the replicas do not show.
 */
export function watchNeedlessRepairs(): Watcher {
  let sinceMs = 0;
  return (step, say) => {
    const { before, after } = step;
    const task = after.pending[0];
    if (task === undefined || step.isReal === true || !isIdle(step) || !Tasks.isOpenIn(before, task))
      sinceMs = after.nowMs;
    else if (after.nowMs - sinceMs >= settleBoundMs(step))
      about(say, task).violated(
        'never ends',
        `tablet ${task.TabletId} has been healthy for ${(after.nowMs - sinceMs) / 1000} s, but its repair still waits`,
      );
  };
}

function isIdle(step: Step): boolean {
  const { before, after } = step;
  if (after.ended.length > 0 || !Faults.areAbsent(step) || Loads.areUnfinished(step)) return false;
  return hasOnlyNeedlessRepairs(step, before) && hasOnlyNeedlessRepairs(step, after);
}

function hasOnlyNeedlessRepairs(step: Step, seen: Observation): boolean {
  return (
    seen.running.length === 0 &&
    seen.pending.every(({ Type, TabletId }) => {
      const tablet = Type === 'REPAIR' ? Cluster.tabletWithId(seen, TabletId) : undefined;
      return tablet !== undefined && Tablets.isHealthy(tablet, seen) && !Cluster.isAltering(step, tablet.table);
    })
  );
}
