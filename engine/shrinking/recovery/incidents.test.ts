import { expect, test } from 'vitest';
import { type Adapter, GoneError } from '../../../adapters/adapter.ts';
import { inspectedAdapter, type Moment, nullPointer, upon } from '../../../adapters/testing/inspected.ts';
import { changeLeader } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { measureHarm } from './measure.ts';

const profile = profiles['documented-3.4'];
const table: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 };
const statement: Command = { do: 'statement', sql: 'CREATE ROLE g_reader' };
const once = inspectedAdapter(upon('createTable', nullPointer));

function harmOf(adapter: Adapter, property: string, ...more: Command[]) {
  const scenario = { profile: profile.name, suite: 'replication', topology: plainCluster(3), choices: [] };
  return measureHarm(adapter, { ...scenario, commands: [table, ...more] }, profile, {
    property,
    kind: nullPointer.kind,
  });
}

function refusing(kind: Command['do'], when: (earlier: Moment['earlier']) => boolean): Adapter {
  return inspectedAdapter(
    () => [],
    ({ command, earlier }) => (command.do === kind && when(earlier) ? { kind: 'refused', message: 'no' } : undefined),
  );
}

test('an exception has healed only if it has stopped', async () => {
  expect(await harmOf(once, 'EX-1', statement)).toMatchObject({ level: 'healed' });
  expect(await harmOf(inspectedAdapter(upon('advance', nullPointer)), 'EX-1')).toMatchObject({
    level: 'stuck',
    symptoms: [expect.stringContaining(nullPointer.kind)],
  });
});

test('after a command that the model lacks, it has healed only if the cluster settles without it', async () => {
  const truncate: Command = { do: 'unmodelled', action: 'truncate', table: 't1' };
  const adapters = [once, inspectedAdapter(upon('unmodelled', nullPointer)), refusing('unmodelled', () => true)];
  const harms = await Promise.all(adapters.map((adapter) => harmOf(adapter, 'EX-1', truncate)));
  expect(harms.map((harm) => harm?.level)).toEqual(['healed', 'stuck', undefined]);
});

test.each(['LK-1', 'LK-3'])('%s is stuck, although the kit frees the locks', async (property) => {
  expect(await harmOf(once, property)).toMatchObject({ level: 'stuck', waitedSeconds: 0 });
});

test('what waits behind a lock is measured where the target can keep it', async () => {
  const stepping = once.stepping ?? expect.unreachable();
  const harmWith = (blockedAfter: () => Promise<readonly string[]>) =>
    harmOf({ ...once, stepping: { ...stepping, blockedAfter } }, 'LK-3');
  expect(await harmWith(async () => ['all wait'])).toEqual({
    level: 'stuck',
    waitedSeconds: 1200,
    symptoms: ['all wait'],
  });
  expect((await harmWith(async () => []))?.symptoms).toEqual([expect.stringContaining('nothing waits')]);
  expect((await harmWith(() => Promise.reject(new GoneError('gone'))))?.symptoms).toEqual([
    expect.stringContaining('not measured'),
  ]);
});

test('a wrong copy is measured after a start from that copy', async () => {
  const afterOneSecond = refusing('query', (earlier) => earlier.indexOf(changeLeader) === 2);
  expect(await harmOf(afterOneSecond, 'JR-2')).toMatchObject({ level: 'stuck', startedFrom: 'image' });
  expect(await harmOf(afterOneSecond, 'JR-1')).toMatchObject({ level: 'latent', startedFrom: 'journal' });
});

test.each([
  ['changeLeader', 'stuck'],
  ['createTable', undefined],
])('a frontend that exits at %s gives a wrong copy the harm %s', async (kind, level) => {
  const exiting = inspectedAdapter(
    () => [],
    ({ command }) => {
      if (command.do === kind) throw new GoneError('gone');
      return undefined;
    },
  );
  expect((await harmOf(exiting, 'JR-1'))?.level).toBe(level);
});

test('an answer that the restart has changed is quoted', async () => {
  expect(
    await harmOf(
      refusing('statement', (earlier) => earlier.includes(changeLeader)),
      'JR-1',
      statement,
    ),
  ).toMatchObject({
    level: 'stuck',
    symptoms: ["SHOW GRANTS FOR ROLE g_reader answers 'ERROR no' and no longer answers 'OK'"],
  });
});

test('rows that a materialized view may hide are not called lost', async () => {
  const empty = inspectedAdapter(
    () => [],
    ({ command }) =>
      command.do === 'query' || command.do === 'readReplica' ? { kind: 'answered', contents: [] } : undefined,
  );
  const load: Command = { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] };
  const view: Command = { do: 'statement', sql: 'CREATE MATERIALIZED VIEW g_db.m AS SELECT p, k, v FROM d1.t1' };
  expect(await harmOf(empty, 'JR-1', load)).toMatchObject({ level: 'lost for good' });
  expect(await harmOf(empty, 'JR-1', load, view)).toMatchObject({ level: 'stuck' });
});
