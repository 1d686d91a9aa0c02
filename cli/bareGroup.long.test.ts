/** A replica group without tables gets the same suite from `conformance()` and the library as from `certify`. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import group from '../examples/subjects/group.ts';
import { profiles } from '../model/profile.ts';
import { properties, propertiesOf } from '../properties/catalog.ts';
import { suites as allSuites, type Suite } from '../properties/questions/index.ts';
import { judge } from '../reports/vitest/judging.ts';
import { endingOf, whyNoVerdict } from '../reports/vitest/telling.ts';
import { runCampaign } from './library.ts';

const size = { seed: 1, runs: 5, length: 40, shrinkExecutions: 0 };
const refusal = 'a replica group without tables cannot be checked on replication';

function judged(suites?: readonly Suite[]) {
  const options = { adapter: group, ...size, ...(suites && { suites }), out: join(tempFolder(), 'report') };
  return judge(options, suites ?? allSuites, properties);
}

test('no test of conformance() fails for a sound group when no suite is chosen', async () => {
  const findings = await judged();
  expect(properties.filter(({ id }) => endingOf(id, findings).kind === 'fail').map(({ id }) => id)).toEqual([]);
  expect([findings.result.verdict, whyNoVerdict(findings.result, false)]).toEqual(['conforms', undefined]);
  expect(endingOf('WQ-13', findings).kind).not.toBe('skip');
});

test('conformance() refuses another suite', async () => {
  await expect(judged(['replication'])).rejects.toThrow(refusal);
});

test('the library refuses another suite', async () => {
  const profile = profiles['documented-3.4'];
  const suites = ['replication'] as const;
  const campaign = { adapter: group(profile), profile, suites, properties: propertiesOf(suites), ...size };
  await expect(runCampaign({ ...campaign, timeLimitMs: undefined })).rejects.toThrow(refusal);
});
