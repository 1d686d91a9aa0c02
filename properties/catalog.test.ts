import { expect, test } from 'vitest';
import { type Behaviour, memoryAdapter } from '../adapters/memory.ts';
import { withFault } from '../adapters/mutants/mutant.ts';
import { runCampaign } from '../engine/index.ts';
import { testCampaign } from '../engine/testing/index.ts';
import { profiles } from '../model/profile.ts';
import { properties, propertiesOf, propertiesWithSafety } from './catalog.ts';
import { operationsProperties } from './operations/index.ts';
import { type BaseSuite, suites } from './questions/index.ts';
import { balancingProperties, replicationProperties, restoreProperties, snapshotProperties } from './suites.ts';

const bySuite = {
  replication: replicationProperties,
  operations: operationsProperties,
  balancing: balancingProperties,
  snapshot: snapshotProperties,
  restore: restoreProperties,
} satisfies Record<BaseSuite, unknown>;

const idsOf = (of: typeof properties): readonly string[] => of.map(({ id }) => id);

test.each(suites)(
  'every property of the suite %s comes from the folder of that suite, and nothing else does',
  (suite) => {
    expect(idsOf(bySuite[suite])).toEqual(idsOf(propertiesOf([suite])));
    expect(bySuite[suite].length).toBeGreaterThan(0);
  },
);

test('no two properties have one id', () => {
  expect(new Set(idsOf(properties)).size).toBe(properties.length);
});

test('safety is judged with every suite of its kind of cluster, and no more than safety', () => {
  const withOperations = idsOf(propertiesWithSafety(['operations']));
  expect(withOperations).toEqual(expect.arrayContaining([...idsOf(operationsProperties), 'WQ-3', 'SC-2', 'LB-8']));
  for (const id of ['WQ-1', 'SC-24', 'LB-19', 'SP-3']) expect(withOperations).not.toContain(id);
  expect(idsOf(propertiesWithSafety(['restore']))).toContain('SP-3');
  expect(idsOf(propertiesWithSafety(['restore']))).not.toContain('WQ-3');
});

test('a result lists the safety of another suite when it fails, and only then', { tags: 'long' }, async () => {
  const profile = profiles['documented-3.4'];
  const strangers = async (behaviour?: Behaviour): Promise<string[]> => {
    const result = await runCampaign(
      testCampaign({
        adapter: memoryAdapter(profile, behaviour),
        profile,
        suites: ['operations'],
        properties: propertiesWithSafety(['operations']).filter(({ id }) => ['WQ-3', 'SC-15'].includes(id)),
        runs: 10,
        length: 80,
      }),
    );
    return result.properties.map(({ id, verdict }) => `${id} ${verdict}`);
  };
  expect(await strangers()).toEqual([]);
  expect(await strangers({ rules: withFault({ quorumSize: () => 1 }) })).toEqual(['WQ-3 fail']);
});

test('every property says what it rests on', () => {
  expect(idsOf(properties.filter(({ basis }) => basis === undefined))).toEqual([]);
});
