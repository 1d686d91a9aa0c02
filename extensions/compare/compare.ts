import { TargetError } from '../../adapters/adapter.ts';
import { search } from '../../engine/search/index.ts';
import { awaitUntil, endAfter } from '../../engine/search/pacing/timeLimit.ts';
import { Comparison } from './search/comparison.ts';
import { comparisonDriver } from './search/driver.ts';
import { resultAtLimit, resultOf } from './search/result.ts';
import { comparisonWorkload } from './search/workload.ts';
import type { ComparisonOptions, ComparisonResult } from './types.ts';

/**
 * Runs the same scenarios on two builds, and tells what the target does differently. The adapters stay open.
 * @throws TargetError if a build has no virtual clock. One that breaks off later gives a result with a `reason`.
 */
export async function compareBuilds(options: ComparisonOptions): Promise<ComparisonResult> {
  const comparison = new Comparison(options);
  options.onStart?.((reason) => resultOf(comparison, new TargetError('unable', reason)));
  const result = await awaitUntil(endAfter(options.hardLimitMs), searched(comparison));
  return result ?? resultAtLimit(comparison);
}

async function searched(comparison: Comparison): Promise<ComparisonResult> {
  const { budget } = comparison;
  const driver = comparisonDriver(comparison);
  await budget.guard(() => comparison.prepare());
  await search({ workload: comparisonWorkload(comparison), driver, oracle: comparison, budget });
  return resultOf(comparison, budget.error instanceof TargetError ? budget.error : undefined);
}
