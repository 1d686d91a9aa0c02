import { describe, expect, it } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { drifting } from '../../adapters/testing/drifting.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../catalog.ts';
import { missingFor, type Suite } from '../judging/index.ts';
import { runCampaign } from './campaign.ts';
import type { CampaignResult } from './types.ts';

const profile = profiles['documented-3.4'];
const suites: readonly Suite[] = ['replication', 'operations', 'balancing'];

/** A second passes between a command and the looks around it more often than on any real system. */
const drift = { looks: 3, commands: 20 };

function judged(adapter: AsyncAdapter, runs: number, shrinkExecutions = 0): Promise<CampaignResult> {
  const properties = propertiesOf(suites).filter((property) => missingFor(property, adapter).length === 0);
  const drawing = { seed: 3, runs, length: 150, timeLimitMs: undefined };
  return runCampaign({ adapter, profile, suites, properties, shrinkExecutions, ...drawing });
}

describe('a target whose time passes by itself', () => {
  it('gives no false alarm', async () => {
    const { properties, counterexamples } = await judged(drifting(memoryAdapter(profile), drift), 15);
    expect(counterexamples).toEqual([]);
    expect(properties.length).toBeGreaterThan(90);
  });

  it('is convicted of a planted fault, with how often it showed again', async () => {
    const mutant = mutantNamed('unknown-quorum-becomes-majority') ?? expect.unreachable();
    const { properties, counterexamples } = await judged(drifting(memoryAdapter(profile, mutant), drift), 10, 20);
    expect(properties.find(({ id }) => id === 'WQ-14')?.verdict).toBe('fail');
    expect(counterexamples.find(({ property }) => property === 'WQ-14')?.repetition?.runs).toBe(3);
  });

  it('is convicted of what was seen once, with that number', async () => {
    // A lie is not judged when a round happens to fall into the same step.
    const adapter = lyingOnce(drifting(memoryAdapter(profile), { ...drift, commands: Number.MAX_SAFE_INTEGER }));
    const { verdict, properties, counterexamples } = await judged(adapter, 5);
    expect(counterexamples.map(({ repetition }) => repetition)).toContainEqual({ runs: 3, failures: 0 });
    expect(properties.find(({ id }) => id === 'WQ-6')).toMatchObject({
      verdict: 'fail',
      reason: expect.stringMatching(/^seen in 1 of 4 runs: /),
    });
    expect(verdict).toBe('violates');
  });
});

/** Says of one load that it failed, although it succeeded. */
function lyingOnce(adapter: AsyncAdapter): AsyncAdapter {
  let hasLied = false;
  return {
    ...adapter,
    // After a crash a refusal would be left open.
    capabilities: new Set([...adapter.capabilities].filter((capability) => capability !== 'crashBackend')),
    open: async (topology) => {
      const session = await adapter.open(topology);
      return {
        ...session,
        apply: async (command, choices) => {
          const outcome = await session.apply(command, choices);
          if (hasLied || command.do !== 'load' || outcome.kind !== 'loaded') return outcome;
          hasLied = true;
          return { kind: 'refused', message: 'no quorum' };
        },
      };
    },
  };
}
