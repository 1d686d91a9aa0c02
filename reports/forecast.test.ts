import { expect, test } from 'vitest';
import type { Capability } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import { propertiesOf } from '../properties/catalog.ts';
import type { Suite } from '../properties/questions/index.ts';
import { fixedScenarioForecast } from './forecast.ts';

const usual = profiles['documented-3.4'];
const snapshots: readonly Capability[] = ['enableSnapshots', 'advance', 'failStore'];

function runOf(suite: Suite, capabilities: readonly Capability[], snapshotIntervalMs = usual.snapshotIntervalMs) {
  const profile = { ...usual, snapshotIntervalMs };
  const open = () => expect.fail('a forecast leaves the target alone');
  const adapter = { ...memoryAdapter(profile), capabilities: new Set(capabilities), open };
  return { adapter, profile, suites: [suite], properties: propertiesOf([suite]), timeLimitMs: undefined };
}

test('a virtual clock needs no forecast', async () => {
  expect(await fixedScenarioForecast(runOf('retention', [...snapshots, 'virtualTime']))).toEqual([]);
});

test('an interval that is too long is named', async () => {
  const [line] = await fixedScenarioForecast(runOf('retention', snapshots));
  expect(line).toMatch(/SN-2.*declare a shorter automated_cluster_snapshot_interval_seconds/);
});

test('the time follows from the intervals, and is held against the limit', async () => {
  const told = (ms: number) => fixedScenarioForecast({ ...runOf('retention', snapshots, ms), timeLimitMs: 1_200_000 });
  expect(await told(5000)).toEqual([expect.stringMatching(/about (\d+ seconds|\d minutes) .* intervals$/)]);
  expect(await told(240_000)).toEqual([expect.stringMatching(/about \d\d minutes .* exceeds the time limit/)]);
});

test('a running cluster is told the commands that it lacks, but no time', async () => {
  const run = runOf('quorum', ['createTable', 'load', 'query', 'advance', 'crashBackend']);
  const lines = await fixedScenarioForecast({ ...run, adapter: { ...run.adapter, topology: plainCluster(3) } });
  expect(lines).toEqual([expect.stringMatching(/DU-1.*: the target lacks restartBackend$/)]);
});
