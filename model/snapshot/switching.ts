import { done, refused } from '../replication/outcomes.ts';
import { POISON, planOff } from '../retention/retention.ts';
import type { Outcome } from '../scenario.ts';
import { measureOf, putManager, type SharedDataDraft, volumeNamed } from './draft.ts';
import { WRONG_INTERVAL } from './edition.ts';
import type { SnapshotInterval } from './interval.ts';
import { isUnfinished } from './jobRules.ts';
import { failJob, loseVolume, TURNED_OFF } from './jobs.ts';
import { doAtOnce } from './work.ts';

/** ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON (S02, S17, S20). */
export function enableSnapshots(
  draft: SharedDataDraft,
  named: string | undefined,
  interval?: SnapshotInterval,
): Outcome {
  const { rules, state } = draft;
  const { meta, profile } = state;
  const namedMs = interval === undefined ? undefined : rules.namedIntervalMs(interval);
  if (interval !== undefined && namedMs === undefined) return refused(WRONG_INTERVAL);
  const volume = rules.volumeForOn(named, meta.volumes, state.builtinVolume, profile) ?? '';
  const inForce = meta.manager.volume;
  const refusal = rules.onRefusal({
    isOn: inForce !== undefined,
    volume,
    volumeExists: volumeNamed(meta, volume) !== undefined,
  });
  if (refusal === undefined) {
    const own =
      profile.edition === undefined ? {} : { intervalMs: rules.intervalAfterOn(namedMs, meta.manager.intervalMs) };
    putManager(draft, { volume: draft.planted.volumeAfterOn(inForce, volume), onSinceMs: measureOf(state), ...own });
    return done;
  }
  const kept = draft.planted.volumeAfterRefusal(inForce, volume);
  if (kept !== inForce) putManager(draft, { volume: kept });
  return refused(refusal);
}

/** ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF: answers once everything that can be deleted is (S07). */
export function disableSnapshots(draft: SharedDataDraft): Outcome {
  const { rules, state } = draft;
  const refusal = rules.offRefusal(state.meta.manager.volume !== undefined);
  if (refusal !== undefined) return refused(refusal);
  if (rules.offEndsJob(state.profile)) endJob(draft);
  const { retryMs } = state;
  if (doAtOnce(draft, planOff(draft)) === 'poisoned') return refused(POISON);
  const incomplete = state.retryMs === retryMs ? undefined : draft.planted.refusalOfOff?.(draft);
  if (incomplete !== undefined) return refused(incomplete);
  if (draft.planted.offSwitchesOff()) putManager(draft, { volume: undefined });
  if (state.profile.jobAtOff === 'losesVolume') loseVolume(draft);
  return done;
}

/** What was left to do is done by OFF itself. */
function endJob(draft: SharedDataDraft): void {
  const { state } = draft;
  const job = state.meta.manager.jobs.find(isUnfinished);
  if (job !== undefined) failJob(draft, job.id, TURNED_OFF);
  state.work = [];
}
