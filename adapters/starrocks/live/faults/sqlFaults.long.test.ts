import { afterEach, expect, test } from 'vitest';
import { profiles } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';
import { at } from '../../../../model/util/vector.ts';
import type { AsyncAdapter, AsyncSession } from '../../../adapter.ts';
import { tempFolder } from '../../../testing/cleanup.ts';
import { controlPortFaults } from '../../../testing/controlPortFaults.ts';
import { type Listening, useTimedServer } from '../../../testing/servers.ts';
import { until } from '../../../testing/skippingClock.ts';
import { faultyTarget, type Interception } from '../../../testing/targets.ts';
import { rows } from '../../../testing/wrongSessions.ts';
import { connect } from '../../adapter.ts';
import type { LiveOptions } from '../adapter.ts';
import { sqlFaultKinds } from './sqlFaults.ts';

const profile = profiles['starrocks-main'];
const settings = [{ name: 'heartbeat_timeout_second', value: '1' }];
const { server, client } = useTimedServer('starrocks-main', { controlPort: 0, settings });
const memoryFolder = tempFolder();
const opened: { close(): Promise<void> }[] = [];
afterEach(async () => {
  for (const each of opened.splice(0).reverse()) await each.close();
});

async function connected(more: LiveOptions = {}, { host, port }: Listening = server) {
  const told: string[] = [];
  const live = { isTuned: true, memoryFolder, tell: (line: string) => void told.push(line), ...more };
  const adapter = await connect(`mysql://root@${host}:${port}/`, { profile, allowDestructive: true, live });
  opened.push(adapter);
  return { adapter, told: told.join('\n'), kinds: sqlFaultKinds.filter((kind) => adapter.capabilities.has(kind)) };
}

async function scenarioOn(adapter: AsyncAdapter) {
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  const does = (command: Command) => session.apply(command, []);
  await does({ do: 'createTable', table: 't1', replicationNum: 4, partitions: ['p1'], buckets: 1, writeQuorum: 'ALL' });
  return {
    session,
    does,
    load: async (load: string) => (await does({ do: 'load', load, table: 't1', partitions: ['p1'] })).kind,
  };
}

const changed = async () =>
  (await client.query('SELECT NAME, VALUE FROM information_schema.be_configs WHERE VALUE != `DEFAULT`')).rows;
const soundIn = async (session: AsyncSession) =>
  at((await session.observe()).tablets, 0)?.replicas.filter(({ Status }) => Status === 'OK');
const replica = { table: 't1', partition: 'p1', bucket: 0, backend: 'b2' };

test('writes fail, replicas are compacted and lost without any program, and nothing stays changed', async () => {
  const { adapter, told } = await connected();
  expect(told).toContain('made by SQL, and were seen to bite: failWrites, loseReplica, compact');
  const { session, does, load } = await scenarioOn(adapter);
  await does({ do: 'failWrites', backend: 'b2', on: true });
  expect(await load('l1')).toBe('refused');
  await does({ do: 'heal' });
  expect([await load('l2'), await load('l3')]).toEqual(['loaded', 'loaded']);
  expect(await does({ do: 'compact', ...replica })).toEqual({ kind: 'done' });
  expect(
    await client.column(
      'SELECT DISTINCT NUM_ROWSET FROM information_schema.be_tablets WHERE MAX_VERSION = 3 ORDER BY 1',
    ),
  ).toEqual(['1', '3']);
  expect(await does({ do: 'loseReplica', ...replica })).toEqual({ kind: 'done' });
  expect(await does({ do: 'loseReplica', ...replica })).toMatchObject({ kind: 'refused' });
  await until(async () => (await soundIn(session))?.length === 3);
  await opened.pop()?.close();
  expect(await changed()).toEqual([]);
});

test('a program takes precedence, and writes go on failing after a restart', async () => {
  const programs = controlPortFaults(server);
  expect((await connected({ faults: programs })).told).toContain('seen to bite: loseReplica, compact');
  await opened.pop()?.close();
  const crashes = { ...programs, commands: new Set(['crashBackend', 'restartBackend'] as const) };
  const { does, load } = await scenarioOn((await connected({ faults: crashes })).adapter);
  await does({ do: 'failWrites', backend: 'b2', on: true });
  await does({ do: 'crashBackend', backend: 'b2' });
  await does({ do: 'restartBackend', backend: 'b2' });
  expect(await load('l1')).toBe('refused');
  await does({ do: 'crashBackend', backend: 'b2' });
  await does({ do: 'heal' });
  expect(await load('l2')).toBe('loaded');
});

test('a crash waits until the frontend has given up a lost replica, which the restart would bring back', async () => {
  const crashes = { ...controlPortFaults(server), commands: new Set(['crashBackend', 'restartBackend'] as const) };
  const { session, does } = await scenarioOn((await connected({ faults: crashes })).adapter);
  await session.prepare?.({ do: 'loseReplica', ...replica });
  await does({ do: 'loseReplica', ...replica });
  await session.prepare?.({ do: 'crashBackend', backend: 'b2' });
  expect(await soundIn(session)).toHaveLength(3);
});

test('where the frontend asks for reports, its interval is shortened and none of a backend', async () => {
  const seconds = async () => (await client.row("ADMIN SHOW FRONTEND CONFIG LIKE 'tablet_collect_interval%'")).Value;
  expect((await connected({ isTuned: false, mayConfigure: true })).kinds).toContain('loseReplica');
  expect([await seconds(), await changed()]).toEqual(['2', []]);
  await opened.pop()?.close();
  expect(await seconds()).toBe('60');
});

test('none is made beside the tables of others, or when it is left out', async () => {
  expect((await connected({ without: ['loseReplica', 'failWrites'] })).kinds).toEqual(['compact']);
  await opened.pop()?.close();
  await client.query('CREATE DATABASE shop');
  opened.push({ close: async () => void (await client.query('DROP DATABASE shop FORCE')) });
  await client.query('CREATE TABLE shop.orders (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1');
  expect((await connected()).kinds).toEqual([]);
  expect(await changed()).toEqual([]);
});

const denied: Interception = { kind: 'error', errno: 5203, sqlState: '42000', message: 'Access denied' };

test.each<[RegExp, Interception, readonly string[], string]>([
  [
    /be_configs/,
    'hang',
    [],
    'no failWrites, loseReplica, compact by SQL: the backends do not show their configuration',
  ],
  [
    /^UPDATE/,
    denied,
    ['loseReplica', 'compact'],
    'no failWrites by SQL: the target refused what the kit needs (5203: Access denied)',
  ],
  [
    /^ADMIN EXECUTE/,
    rows(['result'], [['OK']]),
    ['failWrites'],
    'no loseReplica by SQL: the backend still has the tablet',
  ],
])('where %s does not work the run goes on without, and says so', async (statement, answer, left, line) => {
  const target = await faultyTarget(server, (sql) => (statement.test(sql) ? answer : 'pass'));
  opened.push(target);
  const { kinds, told } = await connected({}, target);
  expect(told).toContain(line);
  expect(kinds).toEqual(left);
});
