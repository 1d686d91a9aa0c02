import type { Story } from '../../../model/history/story.ts';
import type { ClusterSnapshotJobRow } from '../../../model/views/snapshot.ts';
import type { SharedDataStep } from '../property.ts';

/** Times are shown in whole seconds. */
const ROUNDING_MS = 1_000;

/** The kit sets its clock by a running target's, and reads it beside the views. On a busy machine each has been a second or two off. */
const READING_MS = 5_000;

/** What the target's wall clock has shown at least when the step began, and at most when it ended. */
export function rangeOf({ before, after, isRunning }: SharedDataStep): readonly [fromMs: number, toMs: number] {
  const errorMs = isRunning === true ? READING_MS : 0;
  return [before.clockMs - errorMs, after.clockMs + errorMs];
}

/**
 * Whether the wall clock is set in the step, or has not caught up since it was set back. Whoever avoids names that were used
 * before gives jobs later times meanwhile, and the clock must pass those as well.
 */
export function isUnsteady({ command, before, beforeMs, story: { clock } }: SharedDataStep): boolean {
  if (command.do === 'stepClock') return true;
  if (clock === undefined) return false;
  return beforeMs < clock.behindUntilMs || before.clockMs <= clock.misdatedUpToMs + ROUNDING_MS;
}

/** Whether the job may have got one of its times while the clock was unsteady. */
export function isMisdated({ clock }: Story, { CREATED_TIME: created }: ClusterSnapshotJobRow): boolean {
  return clock !== undefined && created !== null && created <= clock.misdatedUpToMs;
}

/** Enters a step in which the clock is unsteady. */
export function enterUnsteady(story: Story, { command, outcome, after, afterMs }: SharedDataStep): void {
  const { behindUntilMs = afterMs, misdatedUpToMs = Number.NEGATIVE_INFINITY } = story.clock ?? {};
  const isSet = command.do === 'stepClock' && outcome.kind !== 'refused';
  const untilMs = isSet ? Math.max(afterMs, behindUntilMs) - command.seconds * 1000 : behindUntilMs;
  // Setting it forward keeps all times in order.
  const wasBehind = story.clockBackMs > 0;
  const times = wasBehind ? after.jobs.map((row) => row.CREATED_TIME ?? misdatedUpToMs) : [];
  story.clock = { behindUntilMs: untilMs, misdatedUpToMs: Math.max(misdatedUpToMs, ...times) };
}
