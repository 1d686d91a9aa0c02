/** The entry point `tabletproof/vitest`. */

import type { Adapter } from '../adapters/adapter.ts';
import { seedingCopies } from '../adapters/simulator/random/install.ts';
import { type ComparisonSettings, comparison as declareComparison } from '../extensions/compare/vitest/comparison.ts';
import type { Profile } from '../model/profile.ts';
import { declareConformance } from '../reports/vitest/conformance.ts';
import type { ConformanceSettings } from '../reports/vitest/options.ts';
import { runCampaign } from './runCampaign.ts';

export type { ComparisonSettings } from '../extensions/compare/vitest/comparison.ts';
export type { ConformanceSettings } from '../reports/vitest/options.ts';

/** A test file imports its adapter next, and has done so when it declares its tests. */
const imports = seedingCopies();

/**
 * Declares one test for each property that a system must have. They share one campaign, which runs when the first of them does and is
 * never retried. A test that fails tells the shortest scenario that was found, and where it is recorded for `tabletproof replay`.
 *
 * @param options what is judged and how thoroughly; the in-memory reference when absent.
 */
export function conformance(options: ConformanceSettings = {}): void {
  imports[Symbol.dispose]();
  const { adapter } = options;
  declareConformance(typeof adapter === 'function' ? { ...options, adapter: seeding(adapter) } : options, runCampaign);
}

/** The function may import the adapter only when it is called. */
function seeding(make: (profile: Profile) => Adapter | Promise<Adapter>): typeof make {
  return async (profile) => {
    using _ = seedingCopies();
    return await make(profile);
  };
}

/** Declares two tests that share one comparison. Both fail when there is no verdict. */
export function comparison(settings: ComparisonSettings): void {
  imports[Symbol.dispose]();
  declareComparison(settings);
}
