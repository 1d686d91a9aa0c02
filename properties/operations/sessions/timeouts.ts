import type { Profile } from '../../../model/profile.ts';
import { time } from '../../../model/views/columns.ts';
import type { Say } from '../../questions/index.ts';
import { type Shown, wholeNumber } from '../results.ts';
import { eachAnswer, type SessionCheck } from './answer.ts';

const DAY_SECONDS = 86_400;

/** Times are local, so that they jump by an hour twice a year; and a busy scheduler may be some minutes late. */
const SLACK_MS = 70 * 60_000;

/** Whether a list of tasks shows a clone that is long past its timeout (R11, R14). */
export const timeoutChecks: readonly SessionCheck[] = [
  eachAnswer('SC-9', 'tasks', (_answer, rows, say, profile) => {
    for (const row of rows) if (row.cell('State') === 'RUNNING') judgeClone(row, say, profile);
  }),
];

/**
 * The cell `Timeout` in milliseconds. The documents print seconds and releases milliseconds (statements.md#lists-of-tasks), and copied rows
 * do not say whose they are. So it is taken for seconds, which is longer, unless no clone would be given so many.
 */
export function shownTimeoutMs(shown: number, { timeoutUnit, cloneTimeoutMaxMs, cloneTimeoutMinMs }: Profile): number {
  const isOfRelease =
    timeoutUnit === 'millisecond' && (shown * 1000 > cloneTimeoutMaxMs || shown === cloneTimeoutMinMs);
  return isOfRelease || shown > DAY_SECONDS ? shown : shown * 1000;
}

/** The row was made no earlier than the scheduler's last visit. */
function judgeClone(row: Shown, say: Say, profile: Profile): void {
  const [startedMs, visitedMs] = ['LstSched', 'LstVisit'].map((name) => time.decode(row.cell(name))?.value);
  const timeout = wholeNumber(row.cell('Timeout')) ?? 0;
  if (startedMs == null || visitedMs == null || timeout <= 0) return;
  say.exercised();
  const [ranMs, timeoutMs] = [visitedMs - startedMs, shownTimeoutMs(timeout, profile)];
  if (ranMs <= timeoutMs + SLACK_MS) return;
  const clone = `the clone of tablet ${row.cell('TabletId')}`;
  say.violated('never times out', `${clone} runs for ${ranMs / 1000} s with a timeout of ${timeoutMs / 1000} s`);
}
