import { expect, test, vi } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { type CampaignOptions, type Pool, runCampaign, runJob } from '../../engine/index.ts';
import { profiles } from '../../model/profile.ts';
import { properties } from '../../properties/catalog.ts';
import { withGenerator } from './generatorThread.ts';
import { isSplittable, splitPool } from './splitPool.ts';

const profile = profiles['documented-3.4'];
const adapter = memoryAdapter(profile, mutantNamed('any-failure-fails-the-load'));
const campaign: CampaignOptions = {
  adapter,
  profile,
  suites: ['replication', 'snapshot'],
  properties: properties.filter(({ id }) => /^(WQ|SN)-/.test(id)),
  ...{ seed: 3, runs: 35, length: 100, coverageFirst: false, timeLimitMs: undefined, shrinkExecutions: 30 },
};
const steered = { ...campaign, runs: 50, length: 15, coverageFirst: true, adapter: { ...adapter, isSteered: true } };

test('a campaign that is split gives the same bytes, and only shared data goes to the second thread', async () => {
  const hasSharedData = new Set<boolean>();
  const open: typeof adapter.open = (topology) => {
    hasSharedData.add(topology.sharedData !== undefined);
    return adapter.open(topology);
  };
  const here: Pool['run'] = (job) => runJob(campaign, job);
  const there: Pool['run'] = (job) =>
    runJob(job.do === 'shrink' ? campaign : { ...campaign, adapter: { ...adapter, open } }, job);
  const split = await runCampaign({ ...campaign, pool: splitPool(campaign, here, there) });
  expect(split.verdict).toBe('violates');
  expect(JSON.stringify(split)).toBe(JSON.stringify(await runCampaign(campaign)));
  expect([...hasSharedData]).toEqual([true]);
});

test.each<Partial<CampaignOptions>>([
  { bail: true },
  { timeLimitMs: 1 },
  { shard: { index: 1, count: 2 } },
  { suites: ['snapshot'] },
])('a campaign is not split with %j', (more) =>
  expect([campaign, { ...campaign, ...more }].map(isSplittable)).toEqual([true, false]),
);

test('scenarios from a second thread give the same bytes', async () => {
  const result = await withGenerator(steered, async (options) => {
    const asked = vi.spyOn(options.generator ?? expect.unreachable(), 'scenarioOf');
    return runCampaign(options).finally(() => expect(asked).toHaveBeenCalledTimes(30));
  });
  expect(JSON.stringify(result)).toBe(JSON.stringify(await runCampaign(steered)));
});

test('a campaign may end before the second thread has generated anything', async () => {
  expect(await withGenerator(steered, async ({ generator }) => generator !== undefined)).toBe(true);
});

test('a target that refuses commands by a function has its scenarios generated here', async () => {
  const refusing = { ...steered, adapter: { ...steered.adapter, refusalOf: () => undefined } };
  expect(await withGenerator(refusing, async ({ generator }) => generator)).toBeUndefined();
});
