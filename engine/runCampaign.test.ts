import { setTimeout } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { mutantNamed } from '../adapters/mutants/catalog.ts';
import { asAsync } from '../adapters/testing/doubles.ts';
import { profiles } from '../model/profile.ts';
import { propertiesOf } from '../properties/catalog.ts';
import type { CampaignOptions } from './campaign/options.ts';
import { runCampaign } from './runCampaign.ts';
import { testCampaign } from './testing/index.ts';

const profile = profiles['documented-3.4'];
function options(more: Partial<CampaignOptions> = {}): CampaignOptions {
  return testCampaign({
    adapter: memoryAdapter(profile),
    seed: 7,
    runs: 120,
    length: 150,
    shrinkExecutions: 400,
    ...more,
  });
}

function mutantAdapter(name: string): CampaignOptions['adapter'] {
  const mutant = mutantNamed(name) ?? expect.unreachable();
  return memoryAdapter(profile, mutant, `memory:${name}`);
}

describe('campaign', () => {
  it('certifies the reference, and no MUST stays vacuous', { tags: 'long' }, async () => {
    const result = await runCampaign(options());
    expect(result.properties.filter((property) => property.verdict !== 'pass')).toEqual([]);
    expect(result.verdict).toBe('conforms');
  });

  it('gives the same result for the same seed', { tags: 'long' }, async () => {
    const once = await runCampaign(options({ runs: 3 }));
    const twice = await runCampaign(options({ runs: 3 }));
    expect(JSON.stringify(twice)).toBe(JSON.stringify(once));
  });

  it('finds the canary and shrinks it', { tags: 'long' }, async () => {
    const properties = propertiesOf(['replication']).filter(({ id }) => id === 'SC-15');
    const adapter = mutantAdapter('clean-up-removes-all');
    const result = await runCampaign(options({ adapter, properties, runs: 15 }));
    expect(result.verdict).toBe('violates');
    const found = result.counterexamples.find((counterexample) => counterexample.property === 'SC-15');
    const evidence = found?.evidence ?? expect.unreachable();
    expect(evidence.form === 'scenario' && evidence.scenario.commands.length).toBeLessThanOrEqual(4);
  });

  it('calls a property vacuous that never had anything to judge, and certifies nothing then', {
    tags: 'long',
  }, async () => {
    const result = await runCampaign(options({ runs: 1, length: 1 }));
    expect(result.properties.find((property) => property.id === 'CL-5')?.verdict).toBe('vacuous');
    expect(result.verdict).toBe('unknown');
  });

  it('calls a property unknown that the target is not able to show', { tags: 'long' }, async () => {
    const able = memoryAdapter(profile);
    const capabilities = new Set([...able.capabilities].filter((capability) => capability !== 'laws'));
    const result = await runCampaign(options({ adapter: { ...able, capabilities }, runs: 5 }));
    const law = result.properties.find((property) => property.id === 'WQ-1');
    expect(law).toMatchObject({ verdict: 'unknown', reason: 'the target cannot do: laws' });
    expect(result.verdict).toBe('unknown');
  });

  it('draws nothing about shared data on a target without snapshots, and calls its properties unknown', async () => {
    const able = memoryAdapter(profile);
    const capabilities = new Set([...able.capabilities].filter((capability) => capability !== 'enableSnapshots'));
    const suites = ['snapshot', 'restore'] as const;
    const properties = propertiesOf(suites).filter(({ form }) => form !== 'law');
    const result = await runCampaign(options({ adapter: { ...able, capabilities }, suites, properties }));
    expect(result.runs).toBe(0);
    expect(result.properties.find((property) => property.id === 'SN-2')).toMatchObject({
      verdict: 'unknown',
      reason: 'the target cannot do: enableSnapshots',
    });
  });

  it('says what a target cannot do where only that gives a property anything to judge', { tags: 'long' }, async () => {
    const able = memoryAdapter(profile);
    const faults: readonly string[] = ['failStore', 'breakStore'];
    const capabilities = new Set([...able.capabilities].filter((capability) => !faults.includes(capability)));
    const suites = ['snapshot'] as const;
    const judged = { suites, properties: propertiesOf(suites), runs: 1, length: 2 };
    const verdictOn = async (adapter: CampaignOptions['adapter']) =>
      (await runCampaign(options({ ...judged, adapter }))).properties.find(({ id }) => id === 'SP-6');
    expect(await verdictOn(able)).toMatchObject({ verdict: 'pass' });
    expect(await verdictOn({ ...able, capabilities })).toMatchObject({ verdict: 'unknown', unable: faults });
  });

  it('tells of every counterexample at once', { tags: 'long' }, async () => {
    const told: string[] = [];
    const adapter = mutantAdapter('unknown-quorum-becomes-majority');
    const onCounterexample = ({ property }: { property: string }): number => told.push(property);
    const result = await runCampaign(options({ adapter, runs: 6, onCounterexample }));
    expect(new Set(told)).toEqual(new Set(result.counterexamples.map((counterexample) => counterexample.property)));
    expect(told.length).toBeGreaterThan(result.counterexamples.length);
    expect(told).toContain('WQ-14');
  });

  it('has closed every session when it ends, also one that the time limit has cut off', async () => {
    const inner = memoryAdapter(profile);
    let sessions = 0;
    const adapter = asAsync(inner, (session) => {
      sessions += 1;
      return {
        apply: async (command, choices) => {
          await setTimeout(2);
          return session.apply(command, choices);
        },
        close: async () => {
          sessions -= 1;
        },
      };
    });
    const properties = propertiesOf(['replication']).filter(({ form }) => form !== 'law');
    const result = await runCampaign(options({ adapter, properties, timeLimitMs: 100, shrinkExecutions: 0 }));
    expect(result.commands).toBeGreaterThan(0);
    expect(sessions).toBe(0);
  });
});
