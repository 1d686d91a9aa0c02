import { ordinalsIn } from '../util/ordinals.ts';
import { set } from '../util/vector.ts';
import { tabletWith, taskWith } from './change.ts';
import { removesReplica } from './decisions/health.ts';
import type { Diagnosis } from './decisions/healthFacts.ts';
import { isReadyForRepair } from './decisions/repairDelay.ts';
import { backendById, type Draft, tabletAt } from './draft.ts';
import { diagnosisOf, homeOf, isHinted } from './facts.ts';
import { dropIdleHints } from './hints.ts';
import { isStuck } from './shortcuts/stuckTasks.ts';
import { clearSuspicion } from './shortcuts/suspects.ts';
import type { State, Tablet } from './state.ts';
import { enqueue, putTask } from './tasks.ts';

/**
 * One round of the tablet checker (R06): every tablet that may be unhealthy is judged, and queued when it needs a task
 * and has none. Tablets outside `suspects` are known to be healthy, which is why a round need not look at them.
 */
export function checkTablets(draft: Draft): void {
  const waiting: number[] = [];
  for (const ordinal of ordinalsIn(draft.state.suspects)) {
    const tablet = tabletAt(draft, ordinal);
    if (tablet === undefined || !remainsSuspect(draft, tablet, waiting)) clearSuspicion(draft, ordinal);
  }
  if (draft.state.config.hintsEndIdle) dropIdleHints(draft, new Set(waiting));
}

/** Whether a round of the checker would change anything. */
export function hasToCheck({ suspects, hints, config }: State): boolean {
  return suspects.size > 0 || (hints.length > 0 && config.hintsEndIdle);
}

/** @param waiting takes in the partition when the tablet needs a task and has none yet */
function remainsSuspect(draft: Draft, tablet: Tablet, waiting: number[]): boolean {
  const diagnosis = diagnosisOf(draft, tablet);
  if (diagnosis === undefined) return false;
  if (!draft.rules.needsTask(diagnosis)) {
    setUnhealthySince(draft, tablet, -1);
    return tablet.replicas.some((replica) => backendById(draft.state, replica.backendId)?.alive !== true);
  }
  const sinceMs = tablet.unhealthySinceMs < 0 ? lastRoundMs(draft) : tablet.unhealthySinceMs;
  setUnhealthySince(draft, tablet, sinceMs);
  const isWaiting = !isQueued(draft, tablet);
  if (!isWaiting && hasSilentBackend(draft, tablet)) wakeIfOutdated(draft, tablet, diagnosis);
  if (isWaiting && draft.state.hints.length > 0) waiting.push(homeOf(draft.state, tablet)?.partition.id ?? -1);
  const isDue = isWaiting && draft.planted.checks(tablet.bucket) && isReady(draft, tablet, diagnosis, sinceMs);
  if (isDue && mayHaveSource(draft, tablet, diagnosis)) enqueue(draft, tablet, diagnosis);
  return true;
}

function hasSilentBackend({ state }: Draft, { replicas }: Tablet): boolean {
  return (
    state.config.backendDownToleranceMs > 0 &&
    replicas.some(({ backendId }) => backendById(state, backendId)?.alive === false)
  );
}

/** A task that is stuck is not tried until something changes. Time alone does that when a silent backend comes to count as dead. */
function wakeIfOutdated(draft: Draft, { ordinal }: Tablet, { status }: Diagnosis): void {
  const task = draft.state.pending.find((each) => each.ordinal === ordinal);
  if (task?.type !== 'REPAIR' || task.status === status || !isStuck(draft.state, task)) return;
  putTask(draft, taskWith(task, { stuckOn: undefined }));
  draft.changes += 1;
}

/** Releases queue nothing that no replica could be copied for; its version is not looked at yet (checker.md#what-is-checked). */
function mayHaveSource({ state }: Draft, { replicas }: Tablet, { status }: Diagnosis): boolean {
  if (state.config.queuesWithoutSource || removesReplica(status)) return true;
  return replicas.some(
    (replica) =>
      !replica.bad &&
      (replica.state === 'NORMAL' || replica.state === 'DECOMMISSION') &&
      backendById(state, replica.backendId)?.alive === true,
  );
}

function isQueued(draft: Draft, tablet: Tablet): boolean {
  if (!draft.state.scheduled.has(tablet.ordinal)) return false;
  const running = draft.state.running.some((task) => task.ordinal === tablet.ordinal);
  return draft.rules.hasTask(!running, running);
}

function lastRoundMs(draft: Draft): number {
  return draft.state.nowMs - draft.state.config.checkerIntervalMs;
}

/** Whether the start delay of a repair is over (health.md#repair-delay). */
function isReady(draft: Draft, tablet: Tablet, diagnosis: Diagnosis, sinceMs: number): boolean {
  const hinted = isHinted(draft, tablet);
  if (hinted && draft.rules.skipsDelay(draft.rules.hintedPriority(diagnosis.priority))) return true;
  const { nowMs, config } = draft.state;
  return isReadyForRepair(diagnosis.status, diagnosis.priority, nowMs - sinceMs, config.repairDelayMs);
}

/** Not something that a client sees, so the tablet is not marked as touched. */
function setUnhealthySince(draft: Draft, tablet: Tablet, sinceMs: number): void {
  if (tablet.unhealthySinceMs === sinceMs) return;
  draft.state.tablets = set<Tablet | undefined>(
    draft.state.tablets,
    tablet.ordinal,
    tabletWith(tablet, { unhealthySinceMs: sinceMs }),
  );
}
