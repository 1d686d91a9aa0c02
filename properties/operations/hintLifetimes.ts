import type { HintRow } from '../../model/views/replication.ts';
import { excuses, Limits, type Say, type Step, Tablets, Tasks, type Watcher } from '../questions/index.ts';
import { isListed, mayGiveHint, namedIn, needsRepair, newHints } from './hinted.ts';
import { watchLateUrgency } from './newTasks.ts';

/** Nobody reads the views of a running system for longer than this before a verdict. */
const LONGEST_READING_MS = 60_000;

/** A listed hint. */
interface Hint {
  /** When it says that it is over, in milliseconds of the target's clock. */
  readonly untilMs: number;
  /** A command counts as taking no time, so on a running target `untilMs` may be too early until the next look. */
  readonly isRough: boolean;
  readonly table: string;
  /** The partitions that were named when it was given. Its ids do not tell which of them it is about. */
  readonly partitions: readonly string[];
}

/** Judges how long each hint is listed (CK-6). */
export function watchLifetimes(): Watcher {
  let known = new Map<string, Hint>();
  let fullUntilMs = Number.NEGATIVE_INFINITY;
  const watchBirths = watchLateUrgency();
  return (step, say) => {
    watchBirths(step, say);
    const { before, after, command } = step;
    if (before.hints.length + after.hints.length === 0) return;
    if (command.do === 'repairTable' && step.outcome.kind === 'done') judgeGiven(step, say);
    const endsHints = command.do === 'cancelRepair' || command.do === 'changeLeader' || command.do === 'dropTable';
    for (const row of endsHints ? [] : before.hints) {
      const hint = known.get(Tasks.hintedPartition(row));
      if (hint !== undefined && !isListed(after, row)) judgeForgotten(step, say, hint);
    }
    known = hintsAfter(step, known);
    if (Limits.mayBeFull(step)) fullUntilMs = after.nowMs;
    judgeOld(step, say, known, fullUntilMs);
  };
}

function hintsAfter(step: Step, known: ReadonlyMap<string, Hint>): Map<string, Hint> {
  const hints = new Map<string, Hint>();
  for (const row of step.after.hints) {
    const partition = Tasks.hintedPartition(row);
    hints.set(partition, hintOf(step, row, known.get(partition)));
  }
  return hints;
}

function hintOf(step: Step, row: HintRow, known: Hint | undefined): Hint {
  const { command, after, isRunning } = step;
  // These commands may renew a hint, or replace one that ended a moment before.
  const givesHint = mayGiveHint(step);
  const isRough = isRunning === true && givesHint;
  const untilMs = after.nowMs + row.RemainingTimeMs;
  if (known === undefined)
    return { untilMs, isRough, table: command.do === 'repairTable' ? command.table : '', partitions: namedIn(step) };
  const isRenewed = known.isRough || (givesHint && !isRough);
  return { untilMs: isRenewed ? untilMs : known.untilMs, isRough, table: known.table, partitions: known.partitions };
}

/** A hint that was given just now; on a running system it has grown older while the views were read. */
function judgeGiven(step: Step, say: Say): void {
  const { hintLifetimeMs } = step.profile;
  for (const row of newHints(step)) {
    say.exercised();
    if (row.RemainingTimeMs < hintLifetimeMs - LONGEST_READING_MS || row.RemainingTimeMs > hintLifetimeMs)
      say.violated('another lifetime', `a new hint lasts ${row.RemainingTimeMs} ms instead of ${hintLifetimeMs} ms`);
  }
}

const mayBeDropped = excuses<[Step, Hint]>({
  'the profile lets the checker drop a hint that is idle': ({ profile, isRunning, before, after }) =>
    profile.hintsEndIdle && (isRunning === true || after.nowMs > before.nowMs),
  'the partition may need no repair': (step, { table, partitions }) =>
    step.isRunning === true &&
    (partitions.length === 0 || !partitions.every((partition) => needsRepair(step, table, partition))),
});

/** A hint that is gone before its time. On a running cluster that counts only where it does harm. */
function judgeForgotten(step: Step, say: Say, hint: Hint): void {
  const { after, isRunning } = step;
  const { untilMs, table, partitions } = hint;
  const isEarly = after.nowMs < untilMs;
  if (!isEarly || mayBeDropped(say, step, hint)) return;
  const early = `vanished ${(untilMs - after.nowMs) / 1000} s before its time`;
  if (isRunning !== true) return void say.violated('ends early', `a hint ${early}`);
  say.exercised();
  const withTask = new Set(after.scheduled);
  const unhealthy = partitions.flatMap((partition) => Tablets.unhealthyIn(after, table, partition));
  if (unhealthy.every(({ tabletId }) => withTask.has(tabletId)))
    say.violated('forgotten during the repair', `a hint for ${table} ${early}, while its repair was under way`);
  else say.violated('ends early', `a hint for ${table} ${early}, although a tablet still waits for its repair`);
}

/** A table's hints go together, and only at the end of a round of the checker (checker.md#lifetime-of-a-hint). */
function judgeOld(step: Step, say: Say, known: ReadonlyMap<string, Hint>, fullUntilMs: number): void {
  const { after, profile } = step;
  const slackMs = 2 * profile.checkerIntervalMs + profile.schedulerIntervalMs;
  const untilMsOf = (row: HintRow): number => known.get(Tasks.hintedPartition(row))?.untilMs ?? after.nowMs;
  for (const row of after.hints.filter((each) => after.nowMs > untilMsOf(each) + slackMs)) {
    const latest = Math.max(...after.hints.filter((other) => other.Table === row.Table).map(untilMsOf));
    if (after.nowMs <= latest + slackMs) {
      say.skipped?.('another hint of the table still holds');
      continue;
    }
    say.exercised();
    say.violated('outlives its time', `a hint is still listed ${(after.nowMs - latest) / 1000} s after its time`, {
      checkerMayWait: after.nowMs <= fullUntilMs + slackMs,
    });
  }
}
