import { expect, test } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { propertiesOf } from '../../../properties/catalog.ts';
import { runCampaign } from '../../runCampaign.ts';
import { seeded } from '../../scenarios/seeded.ts';
import { walk } from '../../scenarios/walk.ts';
import { sumOf } from '../../verdict/tally.ts';
import type { CampaignOptions, Checkpoint } from '../options.ts';
import { runJob } from '../work.ts';
import { metBy } from './circumstances.ts';
import { coverageFirst } from './coverageFirst.ts';
import { sampleFor } from './sample.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const drawing = { profile, suite: 'replication', length: 30, capabilities: reference.capabilities };
const options: CampaignOptions = {
  ...{ adapter: { ...reference, isSteered: true }, profile, suites: ['replication'] },
  properties: propertiesOf(['replication']).filter(({ id }) => id === 'DU-1'),
  ...{ seed: 3, runs: 35, length: drawing.length, timeLimitMs: undefined, shrinkExecutions: 0 },
};

function scenarioOf(topology: Scenario['topology'], commands: readonly Command[]): Scenario {
  return { profile: profile.name, suite: 'replication', topology, commands, choices: [] };
}

test('a command is named with the condition of the tablets and the fault that it meets', () => {
  const commands: readonly Command[] = [
    { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 },
    { do: 'crashBackend', backend: 'b1' },
    { do: 'advance', seconds: 60 },
    { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
  ];
  const met = ['load on dead', 'load while crashBackend', 'load under MAJORITY with 2 of 3'];
  expect([...metBy(reference, scenarioOf(plainCluster(3), commands))]).toEqual(expect.arrayContaining(met));
  const calm = metBy(reference, scenarioOf(plainCluster(3), commands.toSpliced(1, 1)));
  expect(met.filter((name) => calm.has(name))).toEqual([]);
});

test('with shared data it is named with the condition of the snapshots', () => {
  const { topology } = walk(drawing, seeded(1), 'snapshot');
  const commands: readonly Command[] = [
    { do: 'enableSnapshots' },
    { do: 'advance', seconds: 3600 },
    { do: 'breakStore', on: true },
    { do: 'disableSnapshots' },
  ];
  const met = ['disableSnapshots with a job FINISHED', 'disableSnapshots while breakStore'];
  expect([...metBy(reference, scenarioOf(topology, commands))]).toEqual(expect.arrayContaining(met));
  const calm = metBy(reference, scenarioOf(topology, commands.toSpliced(1, 2)));
  expect(met.filter((name) => calm.has(name))).toEqual([]);
});

test('chosen scenarios meet more than those that the seed gives first, and drills stay as they are', {
  tags: 'long',
}, () => {
  const sample = sampleFor(reference, drawing);
  const [blind, steered] = [undefined, (draw: () => Scenario) => sample.choose(draw)].map((choose) => {
    const chooser = coverageFirst(drawing, [], 3, profile, 60, choose);
    return Array.from({ length: 40 }, (_, nth) => chooser.scenarioOf(21 + nth));
  });
  const metIn = (scenarios: readonly Scenario[] = []): number =>
    scenarios.reduce((sum, each) => sum + metBy(reference, each).size, 0);
  expect(metIn(steered)).toBeGreaterThan(1.1 * metIn(blind));
  expect(steered?.[0]).toEqual(blind?.[0]);
});

test('the share is that of the target, and only a steered one has it', { tags: 'long' }, async () => {
  const reachOf = async (adapter: CampaignOptions['adapter']) =>
    (await runJob({ ...options, adapter }, { do: 'scenarios', first: 21, last: 50 })).reach;
  const faulty = memoryAdapter(profile, mutantNamed('any-failure-fails-the-load'));
  const [sound, broken] = [await reachOf(options.adapter), await reachOf({ ...faulty, isSteered: true })];
  expect(broken?.known).toBe(sound?.known);
  expect(broken?.missed.length).toBeGreaterThan(sound?.missed.length ?? Number.POSITIVE_INFINITY);
  expect(await reachOf(reference)).toBeUndefined();
});

test('a steered campaign gives the same bytes however its runs are shared out, and when it is resumed', {
  tags: 'long',
}, async () => {
  const checkpoints: Checkpoint[] = [];
  const alone = await runCampaign({ ...options, onCheckpoint: (checkpoint) => checkpoints.push(checkpoint) });
  const resumed: Checkpoint = JSON.parse(JSON.stringify(checkpoints[2]));
  expect(resumed.tally.reach?.missed.length).toBeGreaterThan(alone.reach?.missed.length ?? Number.POSITIVE_INFINITY);
  expect(JSON.stringify(await runCampaign({ ...options, resumed }))).toBe(JSON.stringify(alone));
  const apart = { ...options, adapter: { ...options.adapter } };
  const late = await runJob(apart, { do: 'scenarios', first: 26, last: 35 });
  const { commands, reach } = sumOf([late, resumed.tally]);
  expect({ commands, reach }).toEqual({ commands: alone.commands, reach: alone.reach });
});
