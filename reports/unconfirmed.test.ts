import { expect, test } from 'vitest';
import { plainCluster } from '../model/plainCluster.ts';
import type { CampaignResult, Counterexample } from '../properties/campaign/index.ts';
import { reportFiles } from './folder.ts';
import { reportOf } from './report.ts';
import { verdictLine, warningsOf } from './summary.ts';

const scenario = { profile: 'documented-3.4', suite: 'replication', topology: plainCluster(3) } as const;
const once: Counterexample = {
  ...{ property: 'CK-5', clauses: [], kind: 'born without urgency', message: 'it is NORMAL' },
  evidence: { form: 'scenario', scenario: { ...scenario, commands: [], choices: [] }, trace: [] },
  ...{ foundCommands: 0, foundRun: 7, shrinkExecutions: 0, repetition: { runs: 5, failures: 0 }, unconfirmed: true },
};
const result: CampaignResult = {
  ...{ verdict: 'conforms', target: 'x', profile: 'documented-3.4', seed: 1, runs: 9, commands: 90 },
  ...{ properties: [], counterexamples: [], setAside: [once] },
};

test('an unconfirmed failure stands in the verdict, beside it, and in the report', () => {
  expect(verdictLine(result)).toMatch(/^conforms with 1 unconfirmed failure:/);
  expect(warningsOf(result)).toEqual([
    'unconfirmed: CK-5: born without urgency, seen in run 7 and not again in 5 repetitions (unconfirmed/CK-5-born-without-urgency.json): it is NORMAL',
  ]);
  expect(reportOf(result, true).unconfirmed).toEqual([
    { property: 'CK-5', kind: 'born without urgency', message: 'it is NORMAL', foundRun: 7, repetitions: 5 },
  ]);
});

test('its scenario can be replayed', () => {
  const fixture = reportFiles(result, true).get('unconfirmed/CK-5-born-without-urgency.json');
  expect(JSON.parse(fixture ?? '')).toMatchObject({ kind: 'tabletproof-fixture', properties: ['CK-5'], scenario });
});
