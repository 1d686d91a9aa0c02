import { Budget, interruption, type Reserves } from '../budget.ts';
import { isFirstShard } from '../jobs.ts';
import { endAfter } from '../pacing/timeLimit.ts';
import { search } from '../search.ts';
import type { CaseOptions } from './context.ts';
import { CaseDriver } from './driver.ts';
import { CaseOracle } from './oracle.ts';
import { type CaseResult, emptyResult, type FindingStatus } from './result.ts';
import type { CaseFailure, CaseTarget } from './target.ts';
import { caseWorkload } from './workload.ts';

/** The shares of a time limit that are kept for shrinking, by the gravest finding so far, and for confirming. */
const shares = { nothing: 0.1, note: 0.2, violation: 0.55, closing: 0.05 };
/** A longer limit keeps no more than this one does. */
const LONGEST_MS = 1_800_000;
const AFTER_BAIL_MS = 30_000;

/** Searches a target that has its own kind of case. `caseVerdict` says what the result means. The target stays open. */
export async function searchCases<Case, Run, F extends CaseFailure>(
  target: CaseTarget<Case, Run, F>,
  options: CaseOptions<Case, Run, F>,
): Promise<CaseResult<Case, F>> {
  const notRun = isFirstShard(options.shard)
    ? 'the run ended first (see --time)'
    : 'the first shard runs its fixed cases';
  const goals = (target.goals ?? []).map(({ cases: _, ...goal }) => ({ ...goal, obstacle: goal.obstacle ?? notRun }));
  const result: CaseResult<Case, F> = { ...emptyResult(), goals };
  const limits = { ...options, endMs: endAfter(options.timeLimitMs) };
  const budget = new Budget(limits, reservesFor(result, options.timeLimitMs), result);
  const context = { target, options, budget, result };
  const oracle = new CaseOracle(context);
  const onProgress = (): void => options.onProgress?.(result, 'search');
  const driver = new CaseDriver(context, oracle);
  await search({ workload: caseWorkload(context), driver, oracle, budget, onProgress });
  // Even a target that has broken off may have seen a failure since its last run.
  const finish = async (): Promise<void> => {
    const interrupted = await interruption(async () => target.finish?.());
    result.interrupted ??= interrupted;
    oracle.checkStrayRuns();
  };
  const before = [...result.findings];
  await finish();
  if (result.findings.some((each) => !before.includes(each))) await driver.confirm().then(finish);
  return result;
}

function reservesFor({ findings }: CaseResult, timeLimitMs = 0): Reserves {
  const ms = Math.min(timeLimitMs, LONGEST_MS);
  const has = (status: FindingStatus): boolean => findings.some((each) => each.status === status);
  return {
    shrinkingMs: () => ms * (has('violation') ? shares.violation : has('note') ? shares.note : shares.nothing),
    closingMs: () => ms * shares.closing,
    afterBailMs: AFTER_BAIL_MS,
  };
}
