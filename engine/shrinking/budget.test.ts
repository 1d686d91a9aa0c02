import { expect, test } from 'vitest';
import type { AsyncAdapter, Capability } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';
import { budgetFor } from './budget.ts';

const profile = profiles['documented-3.4'];
const topology = plainCluster(4);
const commands: readonly Command[] = [
  { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 },
  { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
  { do: 'query', table: 't1' },
];

function scenarioOf(more: Partial<Scenario>): Scenario {
  return { profile: profile.name, suite: 'replication', topology, commands, choices: [], ...more };
}

function economyFor(start: Scenario, more: readonly Capability[] = [], property = 'WQ-3') {
  const adapter: AsyncAdapter = {
    mode: 'async',
    target: 'somewhere',
    profile: profile.name,
    topology: start.topology,
    capabilities: new Set<Capability>(['createTable', 'load', 'query', 'crashBackend', ...more]),
    open: () => expect.fail('nothing is run'),
    law: () => expect.fail('nothing is asked'),
    close: async () => undefined,
  };
  const failure = { property, kind: 'lost', message: '', index: 1 };
  const reference = memoryAdapter(profile, {}, 'memory');
  return budgetFor(
    start,
    { failure, scenario: start, run: 1 },
    { adapter, reference, profile, properties, executions: 9 },
  );
}

test('only what could show the failure on that cluster is tried on a system that takes its time', () => {
  const { most, isPromising } = economyFor(scenarioOf({}));
  expect(most).toBeGreaterThan(1);
  expect(isPromising(scenarioOf({ commands: commands.slice(0, 2) }))).toBe(true);
  expect(isPromising(scenarioOf({ commands: commands.slice(0, 1) }))).toBe(false);
  expect(isPromising(scenarioOf({ commands: [...commands, { do: 'dropBackend', backend: 'b1' }] }))).toBe(false);
  expect(isPromising(scenarioOf({ topology: { backends: topology.backends.slice(1) } }))).toBe(false);
});

test('in virtual time everything is tried that the target can do, and nothing else', () => {
  const { isPromising } = economyFor(scenarioOf({}), ['virtualTime']);
  expect(isPromising(scenarioOf({ commands: commands.slice(0, 1) }))).toBe(true);
  expect(isPromising(scenarioOf({ commands: [...commands, { do: 'failDisk', backend: 'b1', disk: 0 }] }))).toBe(false);
});

test('what disturbs others is tried alone', () => {
  const faulty = scenarioOf({ commands: [...commands, { do: 'crashBackend', backend: 'b1' }] });
  expect(economyFor(faulty).most).toBe(1);
});

test('where snapshots are of the whole cluster nothing is tried side by side, and no restore but those that were done', () => {
  const sharedData = { volumes: [{ name: 'v1', location: 's3://b/v1' }], frontends: ['fe1'], computeNodes: ['cn1'] };
  const restore = { do: 'restore', source: { from: 'meta' } } as const;
  const snapshot: readonly Command[] = [{ do: 'enableSnapshots' }, { do: 'advance', seconds: 1_900 }];
  const start = scenarioOf({ topology: { backends: [], sharedData }, commands: [...snapshot, restore, restore] });
  const { most, isPromising } = economyFor(start, ['enableSnapshots', 'advance', 'restore'], 'RS-1');
  expect(most).toBe(1);
  expect(isPromising({ ...start, commands: [...snapshot, restore] })).toBe(true);
  const killed = { ...restore, killedAfter: 3 };
  expect(isPromising({ ...start, commands: [...snapshot, killed, restore] })).toBe(false);
});

test('in virtual time nothing is spared', () => {
  const { most, isPromising } = economyFor(scenarioOf({}), ['virtualTime']);
  expect([most, isPromising(scenarioOf({ commands: [] }))]).toEqual([1, true]);
});

test('no fault is tried beside other candidates', () => {
  const faulty = scenarioOf({ commands: [...commands, { do: 'crashBackend', backend: 'b1' }] });
  expect(economyFor(scenarioOf({})).isPromising(faulty)).toBe(false);
  expect(economyFor(faulty).isPromising(faulty)).toBe(true);
});
