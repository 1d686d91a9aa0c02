import type { Sighting } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import { Cluster, type Say, type Step, Tablets, type Watcher, witnessing } from '../judging/index.ts';

/** Played backends report every second. The rest is for a busy machine. */
const RECOVERED_MS = 5_000;

type Recovery = Extract<Sighting, { version: number }>;

/** A replica that was bad by a report is good again when its backend reports it whole. */
export function recoveries(): Watcher {
  const sinceMs = new Map<Recovery, number>();
  return witnessing({
    event: (sighting, soFar, { after }) => {
      if (sighting.saw === 'recovered' && !soFar.marked.has(sighting.tabletId)) sinceMs.set(sighting, after.nowMs);
    },
    look: (_, step, say) => {
      for (const [recovery, ms] of sinceMs) if (isSettled(step, say, recovery, ms)) sinceMs.delete(recovery);
    },
  });
}

/** Judges a recovery as soon as that can be done. */
function isSettled(step: Step, say: Say, { tabletId, backendId, version }: Recovery, sinceMs: number): boolean {
  const { after } = step;
  const tablet = Cluster.tabletWithId(after, tabletId);
  const row = Tablets.rowOn(tablet, backendId);
  if (tablet === undefined || row?.Version !== version || mayStayBad(step, row)) return true;
  if (Tablets.isBad(row) && after.nowMs - sinceMs < RECOVERED_MS) return false;
  say.exercised();
  const replica = `the replica of ${Tablets.describe(tablet)} on ${Cluster.backendName(after, backendId)}`;
  if (Tablets.isBad(row)) say.violated('replica stays bad', `${replica} is whole again, but stays bad`);
  return true;
}

function mayStayBad({ command }: Step, row: ReplicaStatusRow): boolean {
  const isHarmed = ['loseReplica', 'failDisk', 'crashBackend', 'changeLeader', 'setReplicaStatus'].includes(command.do);
  return isHarmed || row.State !== 'NORMAL' || row.LastFailedVersion >= 0;
}
