import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DisagreementError } from '../../adapters/adapter.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { inspectedAdapter } from '../../adapters/testing/inspected.ts';
import { runCampaign } from '../../engine/index.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { readFixture } from '../../fixtures/read.ts';
import { profiles } from '../../model/profile.ts';
import { incidentProperties } from '../../properties/incidents.ts';
import { writeReport } from '../folder.ts';
import { warningsOf } from '../summary.ts';
import { documentsWithoutSchema } from '../testing/publishedSchemas.ts';

test('a campaign that ends because its target differs from itself keeps the scenario and both answers', async () => {
  const scenario = testScenario([{ do: 'heal' }]);
  const answers = [{ about: 'kind', first: 'done', second: 'refused' }];
  const open = () => Promise.reject(new DisagreementError('two runs differ', { scenario, step: 1, answers }));
  const result = await runCampaign({
    ...{ adapter: { ...inspectedAdapter(() => []), open }, profile: profiles['documented-3.4'] },
    ...{ suites: ['replication'], properties: incidentProperties, seed: 1, runs: 1, length: 3 },
    ...{ shrinkExecutions: 0, timeLimitMs: undefined },
  });
  const folder = join(tempFolder(), 'report');
  // The second report must be able to replace the first.
  for (const _ of [1, 2]) writeReport(folder, result, true);
  const kept = JSON.parse(readFileSync(join(folder, 'unrepeatable/1/answers.json'), 'utf8'));

  expect(result.verdict).toBe('unknown');
  expect(warningsOf(result)).toContainEqual(expect.stringContaining('unrepeatable/1'));
  expect(readFixture(join(folder, 'unrepeatable/1/fixture.json')).scenario).toEqual(scenario);
  expect(kept).toEqual({ step: 1, command: { do: 'heal' }, answers });
  expect(documentsWithoutSchema(folder)).toEqual([]);
});
