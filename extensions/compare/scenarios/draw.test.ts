import { expect, test } from 'vitest';
import type { ChangedMethod } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { walkOptionsOf } from '../../../engine/campaign/walkOptions.ts';
import { isDerivable, patternOf, subjectsToCompare } from '../../../model/grammar/grammar.ts';
import { derives } from '../../../model/grammar/patterns.ts';
import { profiles } from '../../../model/profile.ts';
import { EVERY_STATEMENT } from '../../simulation/scenarios/everyStatement.ts';
import { readSeedCorpus } from '../../simulation/virtualTime/seedCorpus.ts';
import { type Guide, guidedScenarios } from './draw.ts';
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

test('variations repeat with the seed, and give no load a name twice', { tags: 'long' }, () => {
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

function statementsFrom(source: string, guide: Partial<Guide>): string[] {
  const capabilities = new Set([...options.capabilities, 'statement'] as const);
  const whole = { changed: [], otherFiles: [], prefixes: () => [], ...guide };
  const scenarios = guidedScenarios({ options: { ...options, capabilities } }, 1, corpus, whole);
  return Array.from({ length: 2 * subjectsToCompare.length }, () => scenarios.next().value)
    .flatMap((each) => (each.source === source ? each.scenario.commands : []))
    .flatMap((each) => (each.do === 'statement' ? each.sql : []));
}

test('every statement is sent while a changed method has not been entered, and only then', { tags: 'long' }, () => {
  const sent = statementsFrom(EVERY_STATEMENT, { hasUnentered: () => true });
  const patterns = subjectsToCompare.flatMap(({ statements }) => statements).map(patternOf);
  expect(patterns.filter((pattern) => !sent.some((sql) => derives(pattern, sql)))).toEqual([]);
  expect(sent).toEqual(expect.arrayContaining(['r', 'l', 'u'].map((table) => `TRUNCATE TABLE g_db.${table}`)));
  expect(statementsFrom(EVERY_STATEMENT, { hasUnentered: () => false })).toEqual([]);
});

test('a statement that has reached the change is sent in its other forms', { tags: 'long' }, () => {
  const commands = [{ do: 'statement', sql: 'TRUNCATE TABLE g_db.r' }] as const;
  const prefixes = drawn(1).map(({ scenario }) => ({ scenario: { ...scenario, commands }, length: 1, weight: 1 }));
  const sent = statementsFrom('variation', { prefixes: () => prefixes });
  expect(sent).toContain('TRUNCATE TABLE g_db.u');
  expect(sent.filter((sql) => !isDerivable(sql))).toEqual([]);
});

test('optional clauses are sent although all changed methods have run', () => {
  expect(statementsFrom('clauses', { hasUnentered: () => false })).toEqual(
    expect.arrayContaining([expect.stringContaining('DROP PARTITIONS WHERE'), 'ALTER TABLE g_db.b DROP ROLLUP s, q']),
  );
});
