import { memoryAdapter } from '../../adapters/memory.ts';
import type { Mutant } from '../../adapters/mutants/mutant.ts';
import { incidentProperties } from '../../properties/incidents.ts';
import { runCampaign } from '../runCampaign.ts';
import { auditedFromOutside } from '../running/outsideAudit.ts';
import type { MutantResult, Planting } from './mutation.ts';

/** Searches for a failure of the mutant's core promise, if it names one. Without that failure the mutant is not caught. */
export async function withCorePromise(
  { profile, seed, runs, length }: Pick<Planting, 'profile' | 'seed' | 'runs' | 'length'>,
  mutant: Mutant,
  result: MutantResult,
): Promise<MutantResult> {
  const { corePromise } = mutant;
  if (corePromise === undefined) return result;
  const { counterexamples } = await runCampaign({
    adapter: auditedFromOutside(memoryAdapter(profile, mutant), profile, [corePromise]),
    properties: incidentProperties.filter(({ id }) => id === corePromise),
    suites: ['replication'],
    ...{ profile, seed, runs, length, timeLimitMs: undefined, shrinkExecutions: 0, bail: true },
  });
  const expected = [...result.expected, corePromise];
  if (counterexamples.length === 0) return { ...result, expected, caught: false };
  return { ...result, expected, by: [...result.by, corePromise] };
}
