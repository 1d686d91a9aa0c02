import { Budget, interruption } from '../budget.ts';
import { isFirstShard } from '../jobs.ts';
import { type EndMs, endAfter, never } from '../pacing/timeLimit.ts';
import { search } from '../search.ts';
import type { CaseOptions } from './context.ts';
import { CaseDriver } from './driver.ts';
import { Measurements } from './measurements.ts';
import { obstacles } from './obstacles.ts';
import { type Ongoing, withOngoing } from './ongoing.ts';
import { CaseOracle } from './oracle.ts';
import { reservesFor } from './reserves.ts';
import { type CaseResult, emptyResult, pendingGoal } from './result.ts';
import type { CaseFailure, CaseTarget } from './target.ts';
import { caseWorkload, hasCountedCases } from './workload.ts';

/** Searches a target that has its own kind of case. `caseVerdict` says what the result means. The target stays open. */
export async function searchCases<Case, Run, F extends CaseFailure>(
  target: CaseTarget<Case, Run, F>,
  options: CaseOptions<Case, Run, F>,
): Promise<CaseResult<Case, F>> {
  const endMs = endAfter(options.timeLimitMs);
  for (;;) {
    const result = await searchOnce(target, options, endMs);
    const hasViolation = result.findings.some(({ status }) => status === 'violation');
    const mayBeginAgain = result.interrupted !== undefined && !hasViolation && !options.signal?.aborted;
    if (!mayBeginAgain || !(await target.planAgain?.())) return result;
  }
}

async function searchOnce<Case, Run, F extends CaseFailure>(
  target: CaseTarget<Case, Run, F>,
  given: CaseOptions<Case, Run, F>,
  endMs: EndMs,
): Promise<CaseResult<Case, F>> {
  const ongoing: Ongoing<Case, F> = new Map();
  const options: typeof given = {
    ...given,
    onMeasured: (soFar) => given.onMeasured?.(withOngoing(soFar, ongoing)),
    onProgress: (soFar, phase) => given.onProgress?.(withOngoing(soFar, ongoing), phase),
  };
  const notRun = isFirstShard(options.shard)
    ? obstacles.outOfTime
    : { obstacle: 'the first shard runs its fixed cases' };
  const goals = (target.goals ?? []).map((goal) => pendingGoal(goal, notRun));
  const result: CaseResult<Case, F> = { ...emptyResult(), goals };
  const measures = isFirstShard(options.shard) && !options.skipsGoals && !options.bail;
  const measurements = new Measurements(measures ? (target.goals ?? []) : []);
  const limits = {
    ...options,
    ...(options.isTimeUsual ? { endMs: never, usualEndMs: endMs } : { endMs }),
    hasCountedCases: () => hasCountedCases(options, result),
    isMeasuring: () => !measurements.isComplete && !result.bailed,
  };
  const budget = new Budget(limits, reservesFor(target, options, result), result);
  const context = { target, options, budget, result, measurements, ongoing };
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
