import { expect, test } from 'vitest';
import { type Capability, ownTableKinds } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { profiles } from '../../model/profile.ts';
import { properties as catalog } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';

const profile = profiles['documented-3.4'];
const totalBytes = 2 ** 37;
const onlyCrashes: readonly Capability[] = [
  ...ownTableKinds,
  'crashBackend',
  'restartBackend',
  'heal',
  'exclusive',
  'virtualTime',
];

async function verdictsOn(ids: readonly string[], usedShare: number, mutant?: string) {
  const planted = mutant === undefined ? undefined : (mutantNamed(mutant) ?? expect.fail('no such mutant'));
  const topology = {
    backends: [1, 2, 3, 4].map((nth) => ({
      name: `b${nth}`,
      // No two real disks are used alike.
      disks: [{ medium: 'HDD', totalBytes, usedBytes: Math.round(usedShare * totalBytes) + 123_457 * nth } as const],
    })),
  };
  const adapter = { ...memoryAdapter(profile, planted), topology, capabilities: new Set(onlyCrashes) };
  const properties = catalog.filter(({ id }) => ids.includes(id));
  const drawing = { seed: 1, runs: 12, length: 80, timeLimitMs: undefined, shrinkExecutions: 0 };
  return (await runCampaign({ adapter, profile, suites: ['replication', 'balancing'], properties, ...drawing }))
    .properties;
}

test('loads and scores are judged on disks that are 80 % full', async () => {
  const judged = await verdictsOn(['WQ-12', 'WQ-20', 'LB-6'], 0.8);
  expect(judged.map(({ verdict }) => verdict)).toEqual(['pass', 'pass', 'pass']);
  expect(await verdictsOn(['LB-6'], 0.2, 'load-ratio-inverted')).toMatchObject([{ verdict: 'fail' }]);
});

test('disks that are too full are named as the reason', async () => {
  const [{ reason } = {}] = await verdictsOn(['WQ-12'], 0.93);
  expect(reason).toContain('free some space');
});

test('what takes a fault that the cluster lacks names that fault', async () => {
  const judged = await verdictsOn(['WQ-16', 'WQ-21'], 0.2);
  expect(judged.map(({ unable }) => unable)).toEqual([['stallPublish'], ['stallPublish']]);
});
