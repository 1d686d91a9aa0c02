import { latestMoment } from '../../../../adapters/observing/timeZone.ts';
import type { TaskRow } from '../../../../model/views/replication.ts';

/**
 * What time it is on the scale of the task lists. Those show the time of whatever zone the FE lives in, so that no clock but
 * their own rows can be compared with them: it is at least as late as the latest row, and as much later as has passed since that
 * row was first seen.
 * @param monotonicMs a clock that never goes back
 */
export function createRowClock(monotonicMs: () => number): (tasks: readonly TaskRow[]) => number {
  let latestMs = 0;
  let seenAtMs = monotonicMs();
  return (tasks) => {
    const nowMs = latestMs + monotonicMs() - seenAtMs;
    const shownMs = tasks.reduce((latest, task) => Math.max(latest, latestMoment(task)), nowMs);
    if (shownMs > nowMs) {
      latestMs = shownMs;
      seenAtMs = monotonicMs();
    }
    return shownMs;
  };
}
