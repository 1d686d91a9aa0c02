import { expect, test } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { mutantNamed } from '../adapters/mutants/catalog.ts';
import { type CampaignOptions, judgedOf, runCampaign, runJob, unshrunk } from '../engine/index.ts';
import { profiles } from '../model/profile.ts';
import { propertiesOf } from '../properties/catalog.ts';

const profile = profiles['documented-3.4'];
const campaign: CampaignOptions = {
  adapter: memoryAdapter(profile, mutantNamed('history-gives-up-undeleted-jobs')),
  properties: propertiesOf(['snapshot']).filter(({ id }) => id === 'SN-10'),
  suites: ['snapshot'],
  ...{ profile, seed: 1, runs: 22, length: 100, coverageFirst: false },
  ...{ timeLimitMs: undefined, shrinkExecutions: 5, conventions: true },
};

test('a finding says which source has made its scenario, also after shrinking', { tags: 'long' }, async () => {
  const { counterexamples } = await runCampaign(campaign);
  expect(counterexamples).toContainEqual(expect.objectContaining({ foundRun: 22, foundSource: 'outage-drill' }));
});

test('the tally of a job has the source', { tags: 'long' }, async () => {
  const { found } = await runJob(campaign, { do: 'scenarios', first: 22, last: 22 });
  expect(found.map((each) => unshrunk(each, judgedOf(campaign)).foundSource)).toEqual(['outage-drill']);
});
