import { expect, test } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { mutantNamed } from '../adapters/mutants/catalog.ts';
import { judgeFor } from '../engine/testing/index.ts';
import { plainCluster, plainDisk } from '../model/plainCluster.ts';
import { type Profile, profiles } from '../model/profile.ts';
import type { Command, Outcome } from '../model/scenario.ts';

/** As `--tune` leaves a frontend, whose scenarios last less than a minute. */
const tuned: Profile = {
  ...profiles['documented-3.4'],
  checkerIntervalMs: 1_000,
  heartbeatIntervalMs: 1_000,
  repairDelayMs: 1_000,
  backendDownToleranceMs: 12_000,
};

/** What a property says of a system that is looked at as a running one is. */
function kindsIn(id: string, commands: readonly Command[], fault = ''): readonly string[] {
  const session = memoryAdapter({ ...tuned, statisticsIntervalMs: 2_000 }, mutantNamed(fault)).open(plainCluster(3));
  const judge = judgeFor(id, tuned);
  let before = session.observe();
  for (const command of commands) {
    const outcome = session.apply(command, []);
    const after = session.observe();
    if (command.do === 'advance') judge.pass(before, after);
    else judge.feed(command, outcome, before, after);
    before = after;
  }
  expect(judge.exercised[0]).toBeGreaterThan(0);
  return judge.failures.map(({ kind }) => kind);
}

const seconds = (count: number): Command[] => Array.from({ length: count }, () => ({ do: 'advance', seconds: 1 }));
const load = (label: string): Command => ({ do: 'load', load: label, table: 't1', partitions: ['p1'] });
const table: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 };

test('a replica that stays behind during an outage shows within half a minute', () => {
  const commands: readonly Command[] = [
    table,
    { do: 'addBackend', backend: 'b4' },
    { do: 'fillDisk', backend: 'b4', disk: 0, usedBytes: plainDisk.totalBytes },
    { do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ONE' },
    { do: 'crashBackend', backend: 'b3' },
    ...seconds(15),
    { do: 'failWrites', backend: 'b1', on: true },
    load('l1'),
    { do: 'failWrites', backend: 'b1', on: false },
    ...seconds(30),
  ];
  expect(kindsIn('SC-31', commands)).toEqual([]);
  expect(kindsIn('SC-31', commands, 'lagging-replica-waits-for-dead-backend')).toEqual([
    'lagging replica not repaired',
  ]);
});

test('statistics that leave other files out show as soon as they have been renewed a few times', () => {
  const commands: readonly Command[] = [
    table,
    { do: 'fillDisk', backend: 'b1', disk: 0, usedBytes: plainDisk.totalBytes / 2 },
    ...['l1', 'l2', 'l3', 'l4', 'l5'].flatMap((label) => [load(label), ...seconds(3)]),
  ];
  expect(kindsIn('LB-23', commands)).toEqual([]);
  expect(kindsIn('LB-23', commands, 'other-files-not-counted')).toEqual(['room that is not there']);
});

/** What a property says of a command that takes so many seconds, and may be answered otherwise than by the reference. */
function kindsOfSlow(
  id: string,
  earlier: readonly Command[],
  last: Command,
  took: number,
  answer?: Outcome,
  judgedBy = tuned,
) {
  const session = memoryAdapter(tuned).open(plainCluster(3));
  const judge = judgeFor(id, judgedBy);
  let before = session.observe();
  judge.pass(before, before);
  for (const command of [...earlier, last]) {
    const outcome = session.apply(command, []);
    if (command === last) session.apply({ do: 'advance', seconds: took }, []);
    const after = session.observe();
    judge.feed(command, command === last ? (answer ?? outcome) : outcome, before, after);
    before = after;
  }
  return judge.failures.map(({ kind }) => kind);
}

test('a backend that is repaired while its restart is still being answered was not dead', () => {
  const outage: readonly Command[] = [
    table,
    { do: 'crashBackend', backend: 'b3' },
    ...seconds(5),
    load('l1'),
    { do: 'advance', seconds: 200 },
  ];
  expect(kindsOfSlow('SC-31', outage, { do: 'restartBackend', backend: 'b3' }, 100)).toEqual([]);
});

test('one replica on a full disk may refuse a load that has its quorum elsewhere', () => {
  const fill: Command = { do: 'fillDisk', backend: 'b1', disk: 0, usedBytes: plainDisk.totalBytes };
  const refusal: Outcome = { kind: 'refused', message: 'disk 1 on backend 2 exceed limit usage' };
  expect(kindsOfSlow('WQ-12', [table, fill], load('l1'), 1, refusal)).toEqual([]);
  expect(kindsOfSlow('WQ-12', [table], load('l1'), 1, refusal)).toEqual(['refused with quorum']);
});

test('a commit may fail with a primary replica whose crash was noticed only after the write', () => {
  const crash: Command = { do: 'crashBackend', backend: 'b3' };
  const begin: Command = { do: 'beginLoad', load: 'l1', table: 't1', partitions: ['p1'] };
  const refusal: Outcome = { kind: 'refused', message: 'Connection refused' };
  const kindsAfter = (earlier: readonly Command[], loadsThrough: Profile['loadsThrough'] = 'primaryReplica') =>
    kindsOfSlow('WQ-12', [table, crash, ...earlier], { do: 'commitLoad', load: 'l1' }, 1, refusal, {
      ...tuned,
      loadsThrough,
    });
  expect(kindsAfter([begin, ...seconds(6)])).toEqual([]);
  expect(kindsAfter([...seconds(6), begin])).toEqual(['refused with quorum']);
  expect(kindsAfter([begin, ...seconds(6)], 'eachReplica')).toEqual(['refused with quorum']);
  expect(kindsAfter([begin, ...seconds(6), { do: 'prepareLoad', load: 'l1' }])).toEqual(['refused with quorum']);
});

test.each([
  ['10.77.0.13: no associated load channel', []],
  ['[E111]Fail to connect Socket{id=5 addr=10.77.0.16:8060}', []],
  ['no associated load channel', ['tablet not named']],
])('a refusal may name the backend by its address: %s', (message, kinds) => {
  const faults = ['b1', 'b2'].map((backend): Command => ({ do: 'failWrites', backend, on: true }));
  expect(kindsOfSlow('WQ-13', [table, ...faults], load('l1'), 1, { kind: 'refused', message })).toEqual(kinds);
});
