/** How much of a time limit the search leaves for replaying, shrinking and confirming what it finds. */
import type { Reserves } from '../budget.ts';
import type { CaseOptions } from './context.ts';
import type { CaseResult, FindingStatus } from './result.ts';
import type { CaseTarget } from './target.ts';

/** The largest shares of a time limit that are kept for shrinking, by the gravest finding so far, and for confirming. */
const shares = { nothing: 0.1, note: 0.2, violation: 0.55, closing: 0.05 };
/** A longer limit keeps no more than this one does. */
const LONGEST_MS = 1_800_000;
const AFTER_BAIL_MS = 30_000;
/** How long one finding of a brief search is shrunk. */
export const BRIEF_SHRINK_MS = 60_000;
const REPLAY_AFTER_BAIL_MS = 45_000;

type Timing = Pick<CaseTarget<never, never>, 'rerunMs' | 'attempts'>;
type Limits = Pick<CaseOptions<never, never>, 'timeLimitMs' | 'afterViolationMs' | 'shrinkExecutions'>;

/** A target that knows how long its runs take gets no more than its findings need, and so none before the first. */
export function reservesFor(
  target: Timing,
  { timeLimitMs, afterViolationMs, shrinkExecutions }: Limits,
  { findings }: CaseResult,
): Reserves {
  const count = (status: FindingStatus): number => findings.filter((each) => each.status === status).length;
  const reserve = (share: number, runsPerFinding: number): number => {
    const mostMs = share * Math.min(afterViolationMs ?? timeLimitMs ?? 0, LONGEST_MS);
    if (target.rerunMs === undefined) return mostMs;
    return Math.min(mostMs, (count('violation') + count('note')) * runsPerFinding * target.rerunMs());
  };
  const gravest = () => (count('violation') > 0 ? 'violation' : count('note') > 0 ? 'note' : 'nothing');
  return {
    shrinkingMs: () => reserve(shares[gravest()], shrinkExecutions + 1),
    closingMs: () => reserve(shares.closing, 1),
    afterBailMs: AFTER_BAIL_MS,
  };
}

/** How long after a bail a violation may still be replayed. A slow target gets the time for all of its attempts. */
export function replayAfterBailMs(target: Timing): number {
  return Math.max(REPLAY_AFTER_BAIL_MS, 1.5 * (target.attempts ?? 1) * (target.rerunMs?.() ?? 0));
}
