import { describe, expect, it } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { drifting } from '../../adapters/testing/drifting.ts';
import { isWhole } from '../../adapters/testing/effort.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { missingFor, type Suite } from '../../properties/questions/index.ts';
import { runCampaign } from '../runCampaign.ts';
import type { CampaignResult } from '../verdict/types.ts';

const profile = profiles['documented-3.4'];
const suites: readonly Suite[] = ['replication', 'operations', 'balancing'];

/** A second passes between a command and the looks around it more often than on any real system. */
const drift = { looks: 3, commands: 20 };

function judged(
  adapter: AsyncAdapter,
  runs: number,
  shrinkExecutions = 0,
  all = propertiesOf(suites),
): Promise<CampaignResult> {
  const properties = all.filter((property) => missingFor(property, adapter).length === 0);
  const drawing = { seed: 3, runs, length: 150, timeLimitMs: undefined };
  return runCampaign({ adapter, profile, suites, properties, shrinkExecutions, ...drawing });
}

describe('a target whose time passes by itself', () => {
  it('gives no false alarm', async () => {
    const { properties, counterexamples } = await judged(drifting(memoryAdapter(profile), drift), 15);
    expect(counterexamples).toEqual([]);
    expect(properties.length).toBeGreaterThan(90);
  });

  it.runIf(isWhole)('gives none either where commands take many seconds, as on a busy machine', async () => {
    const busy = drifting(memoryAdapter(profile), { looks: 2, commands: 5, mostSeconds: 8 });
    expect((await judged(busy, 15)).counterexamples).toEqual([]);
  });

  it('is convicted of a planted fault, with how often it showed again', async () => {
    const aboutQuorums = propertiesOf(suites).filter(({ id }) => id === 'WQ-14');
    const mutant = mutantNamed('unknown-quorum-becomes-majority') ?? expect.unreachable();
    const { properties, counterexamples } = await judged(
      drifting(memoryAdapter(profile, mutant), drift),
      10,
      20,
      aboutQuorums,
    );
    expect(properties.find(({ id }) => id === 'WQ-14')?.verdict).toBe('fail');
    expect(counterexamples.find(({ property }) => property === 'WQ-14')?.repetition?.runs).toBe(3);
  });
});
