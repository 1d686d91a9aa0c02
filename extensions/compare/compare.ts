import { TargetError } from '../../adapters/adapter.ts';
import { search } from '../../engine/search/index.ts';
import { Comparison } from './search/comparison.ts';
import { comparisonDriver } from './search/driver.ts';
import { resultOf } from './search/result.ts';
import { comparisonWorkload } from './search/workload.ts';
import type { ComparisonOptions, ComparisonResult } from './types.ts';

/**
 * Runs the same scenarios on two builds, and tells what the target does differently. The adapters stay open.
 * @throws TargetError if a build has no virtual clock. One that breaks off later gives a result with a `reason`.
 */
export async function compareBuilds(options: ComparisonOptions): Promise<ComparisonResult> {
  const comparison = new Comparison(options);
  const [{ budget }, driver] = [comparison, comparisonDriver(comparison)];
  options.onStart?.((reason) => resultOf(comparison, new TargetError('unable', reason)));
  await budget.guard(() => comparison.prepare());
  await search({ workload: comparisonWorkload(comparison), driver, oracle: comparison, budget });
  return resultOf(comparison, budget.error instanceof TargetError ? budget.error : undefined);
}
