/** The entry point `tabletproof/vitest`. */

import { isMainThread } from 'node:worker_threads';
import { campaignDefaults } from '../engine/index.ts';
import { declareConformance } from '../reports/vitest/conformance.ts';
import type { ConformanceSettings } from '../reports/vitest/options.ts';
import { tuneCompiler, tuneForShortRun } from './compiling.ts';
import { runCampaign } from './runCampaign.ts';

export { type ComparisonSettings, comparison } from '../extensions/compare/vitest/comparison.ts';
export type { ConformanceSettings } from '../reports/vitest/options.ts';

/**
 * Declares one test for each property that a system must have. They share one campaign, which runs when the first of them does and is
 * never retried. A test that fails tells the shortest scenario that was found, and where it is recorded for `tabletproof replay`.
 *
 * @param options what is judged and how thoroughly; the in-memory reference when absent.
 */
export function conformance(options: ConformanceSettings = {}): void {
  declareConformance(options, (campaign) => {
    // By default vitest gives each test file a process, in which compiling would take as long as the campaign itself.
    if (isMainThread) tuneCompiler();
    if (isMainThread && campaign.runs <= campaignDefaults.runs) tuneForShortRun();
    return runCampaign(campaign);
  });
}
