import { expect, test } from 'vitest';
import type { ChangedMethod } from '../../../adapters/adapter.ts';
import { readSeedCorpus } from '../../../adapters/frontend/virtualTime/seedCorpus.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { profiles } from '../../../model/profile.ts';
import { walkOptionsOf } from '../../campaign/underway.ts';
import { type Guide, guidedScenarios, runNumbers } from './draw.ts';
import { seedsToward } from './seeds.ts';

const profile = profiles['starrocks-main'];
const options = walkOptionsOf({ adapter: memoryAdapter(profile), profile, suites: ['replication'], length: 60 });
const corpus = readSeedCorpus();

function changedAt(name: string, place: number): ChangedMethod {
  const lines = Array.from({ length: 20 }, (_, nth) => ({
    number: nth,
    digest: nth,
    targets: [],
    probe: nth,
    branches: [],
  }));
  return { method: { file: 'Some.java', name, digest: 0, lines }, lines: lines.slice(place, place + 1) };
}

function drawn(count: number, guide?: Guide) {
  const scenarios = guidedScenarios({ options }, 1, corpus, guide);
  return Array.from({ length: count }, () => scenarios.next().value);
}

test('the seed nearest to the changed line comes first, and one for an unknown line last', () => {
  const ways = { 'Some.method': [99, 2, 15].map((line, nth) => ({ line, scenario: nth, step: nth, rank: 0 })) };
  const order = (changed: ChangedMethod) => seedsToward({ ...corpus, ways }, [changed]).map(({ length }) => length);
  expect(order(changedAt('Some.method', 3))).toEqual([1, 2, 0]);
  expect(order(changedAt('Some.method', 14))).toEqual([2, 1, 0]);
  expect(order(changedAt('constructor', 3))).toEqual([]);
});

test('the first scenario is aimed at the changed method', () => {
  const [first] = drawn(1, {
    changed: [changedAt('SystemInfoService.decommissionBackend', 0)],
    otherFiles: [],
    prefixes: () => [],
  });
  expect(first?.scenario.commands.map((command) => command.do)).toContain('decommissionBackend');
});

test('variations repeat with the seed, and give no load a name twice', () => {
  const prefixes = drawn(6).map(({ scenario }) => ({ scenario, length: 20, weight: 1 }));
  const variations = () =>
    drawn(60, { changed: [], otherFiles: [], prefixes: () => prefixes }).filter(({ source }) => source === 'variation');
  expect(variations().length).toBeGreaterThan(10);
  expect(variations()).toEqual(variations());
  for (const { scenario } of variations()) {
    const names = scenario.commands.flatMap((each) => (each.do === 'load' || each.do === 'beginLoad' ? each.load : []));
    expect(names).toEqual([...new Set(names)]);
  }
});

test('what is replayed first takes no run from the search', () => {
  expect([...runNumbers({ runs: 2 }, Number.POSITIVE_INFINITY, 3)]).toEqual([1, 2, 3, 4, 5]);
});
