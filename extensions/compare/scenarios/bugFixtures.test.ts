import { expect, test } from 'vitest';
import type { Adapter } from '../../../adapters/adapter.ts';
import { inspectedAdapter, lockCycle, nullPointer, type Reporting, upon } from '../../../adapters/testing/inspected.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { recordBase } from '../bases.ts';
import { compareBuilds } from '../compare.ts';
import type { BugScenario } from '../index.ts';
import { Build } from '../traces/build.ts';
import { BugFixtures } from './bugFixtures.ts';

const profile = profiles['documented-3.4'];
const scenario = { profile: profile.name, suite: 'replication', topology: plainCluster(3), choices: [] };
const known: BugScenario = {
  id: 'known',
  scenario: { ...scenario, commands: [{ do: 'changeLeader' }] },
  failure: { property: 'EX-1', kind: nullPointer.kind },
};
const others = Array.from(
  { length: 20 },
  (): BugScenario => ({ id: 'other', scenario: { ...scenario, commands: [{ do: 'heal' }] } }),
);
const search = { fixedBugs: [...others, known], suites: ['replication'], runs: 1, length: 1 } as const;
const buggy = upon('changeLeader', nullPointer);

function build(report: Reporting = () => []): Adapter {
  const adapter = inspectedAdapter(report);
  const stepping = { ...(adapter.stepping ?? expect.unreachable()), seeds: () => ({ scenarios: [], ways: {} }) };
  return { ...adapter, stepping };
}

test('the fixture of a bug that the base lacks is a regression test, however few runs there are', {
  tags: 'long',
}, async () => {
  expect(await compareBuilds({ ...search, base: build(), target: build(buggy) })).toMatchObject({
    ...{ verdict: 'violates', runs: 22, replayed: 21 },
    changes: [{ symptoms: [{ run: 0, source: 'known' }] }],
  });
});

test('it is left out if the base has that bug, but not for another of the same property', {
  tags: 'long',
}, async () => {
  const replayedOn = async (report: Reporting) =>
    (await compareBuilds({ ...search, base: build(report), target: build(report) })).replayed;
  expect(await replayedOn(buggy)).toBe(20);
  expect(await replayedOn(upon('changeLeader', { ...nullPointer, kind: 'another' }))).toBe(21);
});

test('the search does not wait for all fixtures, and numbers only its own scenarios', async () => {
  const target = build(({ command }) => (command.do === 'heal' ? [] : [nullPointer]));
  expect(await compareBuilds({ ...search, base: build(), target, bail: true })).toMatchObject({
    replayed: 8,
    changes: [{ symptoms: [{ run: 1 }] }],
  });
});

test('a fixture that names a changed class comes first', async () => {
  const fixtures = new BugFixtures(new Build(build(), profile, []), search.fixedBugs);
  fixtures.prefer(['com/starrocks/leader/ReportHandler.java']);
  expect(fixtures.mayBeOld(`EX-1: ${nullPointer.kind}`)).toBe(true);
  expect((await fixtures.take())?.source).toBe('known');
  expect(fixtures.mayBeOld(`EX-1: ${nullPointer.kind}`)).toBe(false);
});

test('a new cycle brings the fixtures of deadlocks forward, so that bail ends with the violation', async () => {
  const deadlock = { ...lockCycle, check: 'deadlock' } as const;
  const fixedBugs = [...others, { ...known, failure: { property: 'LK-3', kind: deadlock.kind } }];
  const target = build(({ command }) => [command.do === 'changeLeader' ? deadlock : lockCycle]);
  const result = await compareBuilds({ ...search, fixedBugs, base: build(), target, bail: true });
  expect(result).toMatchObject({ verdict: 'violates', replayed: 2 });
});

test('a recording has them too', async () => {
  const base = await recordBase(build(), search);
  expect(await compareBuilds({ base, target: build(buggy) })).toMatchObject({ verdict: 'violates', runs: 22 });
});

test('the fixtures of earlier fixes to a changed class all run, however short the time', async () => {
  const withCode = (adapter: Adapter, digest: number): Adapter => {
    const code = async () => ({ methods: [], others: { 'a/Scheduler.java': digest } });
    return { ...adapter, stepping: { ...(adapter.stepping ?? expect.unreachable()), code } };
  };
  const ofChange = [...others.slice(0, 9), known].map((each) => ({ ...each, fixedClasses: ['Scheduler'] }));
  const builds = { base: withCode(build(), 1), target: withCode(build(buggy), 2) };
  const result = await compareBuilds({ ...search, ...builds, fixedBugs: [...others, ...ofChange], timeLimitMs: 0 });
  expect(result).toMatchObject({ verdict: 'violates', replayed: 10 });
});

test('the fixtures that reach a changed method run first, and the others only after the search', async () => {
  const order: string[] = [];
  const buildOf = (digest: number): Adapter => {
    const adapter = build();
    const lines = [{ number: 1, digest, targets: [], probe: 0, branches: [] }];
    const code = async () => ({ methods: [{ file: 'a/A.java', name: 'A.run', digest, lines }], others: {} });
    const seeds = () => ({ scenarios: [], ways: {}, fixtures: { 'A.run': [{ line: 1, ids: ['reaching'] }] } });
    return { ...adapter, stepping: { ...(adapter.stepping ?? expect.unreachable()), code, seeds } };
  };
  const fixedBugs = ['before', 'reaching', 'after'].map((id) => ({ id, scenario: known.scenario }));
  await compareBuilds({
    ...{ ...search, fixedBugs, runs: 2, base: buildOf(1), target: buildOf(2) },
    onExtra: (doing) => order.push(...(/^examining (.*)/.exec(doing)?.slice(1) ?? [])),
    onProgress: (runs) => order.push(`scenario ${runs}`),
  });
  expect(order).toEqual(['reaching', 'scenario 1', 'scenario 2', 'before', 'after']);
});
