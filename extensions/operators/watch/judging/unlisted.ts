import type { ClusterSnapshotJobRow } from '../../../../model/views/snapshot.ts';
import type { Unlisted } from '../../../../model/views/unlisted.ts';
import type { Say } from '../../../../properties/questions/index.ts';

/** The property that is judged by what nobody lists. */
export const unlistedProperty = 'SN-8';

/** How long a snapshot may be finished before it is listed, or after it was listed for the last time. */
const HAND_OVER_MS = 30_000;

/**
 * A snapshot that is finished is listed while automated snapshots are ON, and deleted once they are OFF (S07, S08). One that is finished
 * and not listed for long was made although they were OFF.
 */
export function judgeUnlisted(jobs: readonly ClusterSnapshotJobRow[], { nowMs, since }: Unlisted, say: Say): void {
  if (jobs.some(({ STATE }) => STATE === 'FINISHED')) say.exercised();
  for (const [name, sinceMs] of since) {
    const waitedMs = nowMs - sinceMs;
    if (waitedMs <= HAND_OVER_MS) continue;
    const seconds = Math.round(waitedMs / 1000);
    say.violated('finished though OFF', `${name} has been finished for ${seconds} s, but no view lists it`);
  }
}
