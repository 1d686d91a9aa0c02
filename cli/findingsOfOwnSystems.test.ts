/** Systems that differ from the reference in ways that the documentation allows, or whose bugs need a particular cluster. */

import { expect, test } from 'vitest';
import type { Adapter, Observation, SyncSession } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { mutantNamed } from '../adapters/mutants/catalog.ts';
import { overriding } from '../adapters/testing/doubles.ts';
import { type CampaignOptions, campaignDefaults, newJudge, runCampaign, runSync } from '../engine/index.ts';
import { testScenario } from '../engine/testing/index.ts';
import { crash, createTable, fault, load, query, wait } from '../model/commands/script.ts';
import { plainCluster, plainDisk } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Scenario, Topology } from '../model/scenario.ts';
import { propertiesOf } from '../properties/catalog.ts';
import type { Suite } from '../properties/questions/index.ts';
import { keptIn, keptTitle } from '../reports/outline/promises.ts';
import { subjectTitle } from '../reports/outline/subjectTitle.ts';
import { storyText } from '../reports/story/plainText.ts';
import { planted, told } from '../reports/testing/planted.ts';
import { endingOf } from '../reports/vitest/telling.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);

function checked(adapter: Adapter, suite: Suite, id: string, scenario: Scenario) {
  const options: CampaignOptions = {
    ...{ adapter, profile, suites: [suite], seed: 1, runs: 0, length: 1, shrinkExecutions: 0, timeLimitMs: undefined },
    properties: propertiesOf([suite]).filter((property) => property.id === id),
    earlier: [{ property: id, scenario }],
  };
  return runCampaign(options);
}

test('scores that average the shares of the backends pass beside a disk that holds more than its size', () => {
  const averaged = (rows: Observation['load']['HDD']) => {
    const mean = rows.reduce((sum, { UsedPercent }) => sum + UsedPercent, 0) / rows.length;
    return rows.map((row) => ({ ...row, Score: mean === 0 ? 0 : row.UsedPercent / mean + row.ReplicaNum }));
  };
  const adapter = overriding(reference, (session) => ({
    observe: () => {
      const seen = session.observe();
      return { ...seen, load: { ...seen.load, HDD: averaged(seen.load.HDD) } };
    },
  }));
  const sizes = [1e6, 2 ** 40, 2 ** 36];
  const backends = sizes.map((totalBytes, nth) => ({ name: `b${nth + 1}`, disks: [{ ...plainDisk, totalBytes }] }));
  const commands = [createTable({ rowBytes: 10 * 2 ** 30 }), load(), wait(60_000)];
  const judge = newJudge(
    propertiesOf(['balancing']).filter(({ id }) => id === 'LB-6'),
    profile,
  );
  runSync(adapter, testScenario(commands, { topology: { backends } }), judge);
  expect(judge.failures).toEqual([]);
  expect(judge.exercised[0]).toBeGreaterThan(0);
});

test('a replica with a new id is shown as such, with what to do', async () => {
  const [story] = told(await planted('lagging-replica-replaced')).stories;
  expect(story && storyText(story)).toMatch(/its ReplicaId has changed.*keep its ReplicaId.*NewReplicaId true/s);
});

test('a legal placement is never the first difference', async () => {
  const lagging = memoryAdapter(profile, mutantNamed('lagging-replica-read'));
  const elsewhere = overriding(lagging, (session) => ({
    apply: (command) => session.apply(command, command.do === 'createTable' ? Array(64).fill(2) : []),
  }));
  const faults = ['b1', 'b2', 'b3', 'b4', 'b5'].flatMap((backend, nth) => [
    fault('failWrites', backend),
    load(`l${nth + 1}`),
    query,
    fault('failWrites', backend, false),
  ]);
  const scenario = testScenario([createTable({ buckets: 12 }), ...faults], { topology: plainCluster(5) });
  const [story] = told(await checked(elsewhere, 'replication', 'DU-1', scenario)).stories;
  expect(story?.counterexample.property).toBe('DU-1');
  expect(story?.course?.parting?.step).not.toBe(1);
});

test('a promise that was kept with a note claims nothing that the note denies', async () => {
  const terse = overriding(reference, (session) => ({
    apply: (command, choices) => {
      const outcome = session.apply(command, choices);
      return outcome.kind === 'refused' ? { kind: 'refused', message: 'failed' } : outcome;
    },
  }));
  const commands = [createTable(), crash('b1'), crash('b2'), load()];
  const result = await checked(terse, 'replication', 'WQ-13', testScenario(commands, { topology: plainCluster(3) }));
  expect(keptIn(result).map(keptTitle)).toEqual([
    'a write fails if fewer replicas than the quorum can store it, apart from the note "tablet not named"',
  ]);
  expect(endingOf('WQ-13', told(result)).kind).toBe('note');
  expect(subjectTitle('retention', result)).toBe('snapshot retention');
});

test('moves onto another medium are found without any random scenario', { tags: 'long' }, async () => {
  // It shows the media that it was given, and treats all of them as one.
  const open = (topology: Topology): SyncSession => {
    const session = reference.open(plainCluster(topology.backends.length));
    const asked = new Map(topology.backends.map(({ name, disks }) => [name, disks[0]?.medium]));
    return {
      apply: (command, choices) => {
        if (command.do !== 'createTable') return session.apply(command, choices);
        asked.set(command.table, command.medium);
        return session.apply({ ...command, medium: 'HDD' }, choices);
      },
      observe: () => {
        const seen = session.observe();
        const mediumOf = (name: string) => ({ medium: asked.get(name) ?? 'HDD' });
        return {
          ...seen,
          tables: seen.tables.map((table) => ({ ...table, ...mediumOf(table.name) })),
          backends: seen.backends.map((backend) => ({
            ...backend,
            disks: backend.disks.map((disk) => ({ ...disk, ...mediumOf(backend.name) })),
          })),
        };
      },
    };
  };
  const adapter = { ...reference, open };
  const size = { seed: 1, runs: 1, length: 1, coverageFirst: false, shrinkExecutions: 0, timeLimitMs: undefined };
  const properties = propertiesOf(['balancing']).filter(({ id }) => id === 'LB-10' || id === 'LB-15');
  const { counterexamples } = await runCampaign({ adapter, profile, suites: ['balancing'], properties, ...size });
  expect(counterexamples).toContainEqual(expect.objectContaining({ property: 'LB-15', kind: 'medium changed' }));
});

test('a default run finds a move from SSD to HDD while an SSD has room', { tags: 'long' }, async () => {
  const suites = ['balancing'] as const;
  const properties = propertiesOf(suites).filter(({ id }) => id === 'LB-15');
  const campaign = { ...campaignDefaults, profile, suites, properties, shrinkExecutions: 0, timeLimitMs: undefined };
  const faulty = memoryAdapter(profile, mutantNamed('moves-end-on-hdd') ?? expect.unreachable());
  const { counterexamples } = await runCampaign({ ...campaign, adapter: faulty, bail: true });
  expect(counterexamples[0]).toMatchObject({
    kind: 'medium changed',
    message: expect.stringMatching(/ends on HDD, but \w+ has room on SSD/),
  });
  // The sound twin gets the same scenarios, as far as the bug has needed them.
  const sound = await runCampaign({ ...campaign, adapter: reference, runs: (counterexamples[0]?.foundRun ?? 0) + 1 });
  expect(sound.properties).toMatchObject([{ id: 'LB-15', verdict: 'pass' }]);
});
