import type { Sighting } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import { about, Cluster, Faults, type Say, type Step, Tablets, type Watcher, witnessing } from '../questions/index.ts';

/**
 * In real time played backends report every second, and the rest is for a busy machine. A stepped leader asks each in turn, after 5 s;
 * one of 3.4 does not ask, and is told every 10 s.
 */
const reportedMs = { running: 5_000, stepped: 11_000 };

type Recovery = Extract<Sighting, { version: number }>;

/** A replica that was bad by a report is good again when its backend reports it whole. */
export function recoveries(): Watcher {
  const sinceMs = new Map<Recovery, number>();
  return witnessing({
    event: (sighting, soFar, step) => {
      if (sighting.saw === 'recovered' && !soFar.marked.has(sighting.tabletId))
        sinceMs.set(sighting, unhinderedMs(step));
    },
    look: (_, step, say) => {
      for (const [recovery, ms] of sinceMs) if (isSettled(step, say, recovery, ms)) sinceMs.delete(recovery);
    },
  });
}

/** A late report that is under way still tells of the damage, and the interval begins when it has arrived. */
function unhinderedMs({ after, ledger }: Step): number {
  const delayedMs = Faults.areReportsLate(ledger) ? after.nowMs : ledger.residue?.delayedMs;
  return delayedMs === undefined ? after.nowMs : Math.max(after.nowMs, delayedMs + Faults.LATE_REPORT_MS);
}

/** Judges a recovery as soon as that can be done. */
function isSettled(step: Step, say: Say, { tabletId, backendId, version }: Recovery, sinceMs: number): boolean {
  const { after, isRunning } = step;
  const tablet = Cluster.tabletWithId(after, tabletId);
  const row = Tablets.rowOn(tablet, backendId);
  if (tablet === undefined || row?.Version !== version || mayStayBad(step, row)) return true;
  const dueMs = sinceMs + (isRunning === true ? reportedMs.running : reportedMs.stepped);
  if (Tablets.isBad(row) && after.nowMs < dueMs) return false;
  say.exercised();
  const replica = `the replica of ${Tablets.describe(tablet)} on ${Cluster.backendName(after, backendId)}`;
  if (Tablets.isBad(row))
    about(say, { tablet: tabletId, backend: backendId }).violated(
      'replica stays bad',
      `${replica} is whole again, but stays bad`,
    );
  return true;
}

function mayStayBad({ command, after }: Step, row: ReplicaStatusRow): boolean {
  const isHarmed = ['loseReplica', 'failDisk', 'crashBackend', 'changeLeader', 'setReplicaStatus'].includes(command.do);
  // Nobody hears from a backend that has left the cluster.
  const isUnheard = command.do === 'delayReports' || Cluster.backendWithId(after, row.BackendId) === undefined;
  return isHarmed || isUnheard || row.State !== 'NORMAL' || row.LastFailedVersion >= 0;
}
