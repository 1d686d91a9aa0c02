import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { profiles } from '../../../../model/profile.ts';
import { tempFolder } from '../../../testing/cleanup.ts';
import { postTo } from '../../../testing/controlPortFaults.ts';
import { type Listening, useTimedServer } from '../../../testing/servers.ts';
import { until } from '../../../testing/skippingClock.ts';
import { faultyTarget, type Interception } from '../../../testing/targets.ts';
import { rows } from '../../../testing/wrongSessions.ts';
import { connect } from '../../adapter.ts';
import type { LiveOptions } from '../adapter.ts';
import { sqlFaultKinds } from '../faults/sqlFaults.ts';
import { hookInjector } from '../hooks/hookInjector.ts';

const profile = profiles['starrocks-main'];
const { server, client } = useTimedServer('starrocks-main', { controlPort: 0 });
const memoryFolder = tempFolder();
const opened: { close(): Promise<void> }[] = [];
afterEach(async () => {
  for (const each of opened.splice(0).reverse()) await each.close();
});

const slots = 'tablet_sched_slot_num_per_path';
const delay = 'tablet_sched_repair_delay_factor_second';
const denied: Interception = { kind: 'error', errno: 5203, sqlState: '42000', message: 'Access denied' };
const long = { tags: 'long' };

async function begin(more: LiveOptions = {}, { host, port }: Listening = server) {
  const told: string[] = [];
  const live = { without: sqlFaultKinds, tell: (line: string) => void told.push(line), ...more };
  const adapter = await connect(`mysql://root@${host}:${port}/`, { profile, allowDestructive: true, live });
  opened.push(adapter);
  return { adapter, told, open: () => adapter.open(adapter.topology ?? expect.fail('no topology')) };
}

async function wayWith(intercept: (sql: string) => Interception) {
  const way = await faultyTarget(server, intercept);
  opened.push(way);
  return way;
}

async function state() {
  return [
    (await client.query('ADMIN SHOW FRONTEND CONFIG')).rows,
    (await client.query('SELECT BE_ID, NAME, VALUE FROM information_schema.be_configs')).rows,
    await client.column('SHOW DATABASES'),
  ];
}

const shown = async (name: string) => (await client.query(`ADMIN SHOW FRONTEND CONFIG LIKE '${name}'`)).rows[0]?.[2];

/** The id of the connection by which a run shows that it is alive. */
async function seatListed() {
  return (await client.query('SHOW PROCESSLIST')).rows.find(([, , name]) => name?.endsWith('_connected'))?.[0];
}

/** Stops the writes of a backend and shortens the delay, and gives the id of that backend. */
async function harm(): Promise<string> {
  const [id] = await client.column('SHOW BACKENDS');
  await client.query(`ADMIN SET FRONTEND CONFIG ("${delay}" = "1")`);
  await client.query(
    `UPDATE information_schema.be_configs SET VALUE = '0' WHERE BE_ID = ${id} AND NAME = 'tablet_max_versions'`,
  );
  return id ?? '';
}

/** The same, as a run leaves it that was killed long ago. */
async function harmAndNote(): Promise<string> {
  const id = await harm();
  for (const note of [`fe_${delay}_was_60_set_1`, `be${id}_tablet_max_versions_was_1000_set_0`])
    await client.query(`CREATE DATABASE tabletproof_undo_000000abcdef_${note}`);
  return id;
}

test('a run that has lost its connection is over at once, with all that its scenario had set', long, async () => {
  const before = await state();
  let isCut = false;
  const way = await wayWith((sql) => (isCut && sql.startsWith('USE') ? { kind: 'disconnect' } : 'pass'));
  const session = await (await begin({ isTuned: true, without: ['compact'] }, way)).open();
  await session.apply({ do: 'setConfig', name: 'schedule_slot_num_per_path', value: '3' }, []);
  await session.apply({ do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'TRUE' }, []);
  await session.apply({ do: 'failWrites', backend: 'b2', on: true }, []);
  isCut = true;
  await until(async () => (await seatListed()) === undefined, 5_000);
  const { told } = await begin();
  expect(told[0]).toMatch(/^put back what a killed run had changed: tablet_max_versions of backend \d+ from 0 to/);
  expect(told[0]).toContain(`${slots} from 3 to 8`);
  expect(await state()).toEqual(before);
});

test.each<[string, (sql: string) => Interception]>([
  ['by its connection', () => 'pass'],
  ['by its signs, where connections are not listed', (sql) => (sql === 'SHOW PROCESSLIST' ? denied : 'pass')],
])('a run that is alive is known %s, and keeps its changes', long, async (_how, intercept) => {
  await begin({ isTuned: true });
  const tuned = await state();
  const way = await wayWith(intercept);
  await begin({}, way);
  await expect(begin({ isTuned: true }, way)).rejects.toThrow('has changed the configuration and is alive');
  expect(await state()).toEqual(tuned);
});

test('a run whose connection was broken makes it again, and stays alive', long, async () => {
  await begin({ isTuned: true });
  const seat = (await seatListed()) ?? expect.fail('not listed');
  await client.query(`KILL ${seat}`);
  await until(async () => !(await client.column('SHOW PROCESSLIST')).includes(seat), 5_000);
  await begin();
  expect(await shown(delay)).toBe('1');
});

test('a run whose machine has vanished is over, although its connection is still listed', long, async () => {
  await harmAndNote();
  const seat = 'tabletproof_000000abcdef_0_connected';
  await client.query(`CREATE DATABASE ${seat}`);
  const silentFor = (seconds: string) =>
    wayWith((sql) => (sql === 'SHOW PROCESSLIST' ? rows(['Db', 'Time'], [[seat, seconds]]) : 'pass'));
  await begin({}, await silentFor('1'));
  expect(await shown(delay)).toBe('1');
  await begin({}, await silentFor('500'));
  expect(await shown(delay)).toBe('60');
});

test('what cannot be put back keeps nothing else from it, and stays noted for the next run', long, async () => {
  const before = await state();
  const id = await harmAndNote();
  const way = await wayWith((sql) => (sql.startsWith('UPDATE') ? denied : 'pass'));
  await expect(begin({}, way)).rejects.toThrow(`SET VALUE = '1000' WHERE BE_ID = ${id}`);
  expect(await shown(delay)).toBe('60');
  await begin();
  expect(await state()).toEqual(before);
});

test('neither a program that fails nor a broken file keeps anything from being put back', long, async () => {
  const before = await state();
  await harmAndNote();
  const fail = () => Promise.reject(new Error('no such container'));
  await expect(begin({ faults: { commands: new Set(), inject: fail, heal: fail } })).rejects.toThrow('container');
  expect(await state()).toEqual(before);
  await harmAndNote();
  const file = join(memoryFolder, `tuned-${server.host}-${server.port}.json`);
  writeFileSync(file, '{"process": 1}');
  await expect(begin({ memoryFolder })).rejects.toThrow('repair or remove the file');
  expect(await state()).toEqual(before);
  rmSync(file);
});

/** Programs for faults, on a machine that knows of no other run. */
function programs() {
  const post = (path: string) => ['curl', '-sS', '-X', 'POST', `http://127.0.0.1:${server.controlPort}/${path}`];
  const faults = {
    crashBackend: { run: post('crash_backend/{backend.id}'), heal: post('restart_backend/{backend.id}') },
    failWrites: { run: post('fail_writes/{backend.id}/on'), heal: post('fail_writes/{backend.id}/off') },
    failDisk: { run: ['false'], heal: ['false'] },
  };
  const place = { folder: tempFolder(), target: 'cluster' };
  return hookInjector({ kind: 'tabletproof-faults', faults }, process.env, place);
}

test('what the programs of a killed run have made is ended from another machine, and not before', long, async () => {
  let isCut = false;
  const way = await wayWith((sql) => (isCut && sql.startsWith('USE') ? { kind: 'disconnect' } : 'pass'));
  const session = await (await begin({ isTuned: true, faults: programs() }, way)).open();
  await client.query('CREATE DATABASE d');
  await client.query(
    'CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1 PROPERTIES ("replication_num" = "4", "write_quorum" = "ALL")',
  );
  const load = 'INSERT INTO d.t VALUES (1)';
  expect((await begin({ faults: programs() })).told.join()).not.toContain('killed run');
  await opened.pop()?.close();
  await session.apply({ do: 'failWrites', backend: 'b2', on: true }, []);
  isCut = true;
  await until(async () => (await seatListed()) === undefined);
  expect((await begin()).told.join()).toContain('a killed run may have left faults in force');
  await client.refusal(load);
  await postTo(server, `crash_backend/${(await client.column('SHOW BACKENDS')).at(-1)}`);
  const { told } = await begin({ faults: programs() });
  expect(told[0]).toBe('ended on every backend what a killed run may have left: crashBackend, failWrites');
  await client.query(load);
  expect((await begin()).told.join()).not.toContain('killed run');
});

test('what version 0.1.0 has left in the state folder is put back', { tags: 'long' }, async () => {
  const before = await state();
  const backendId = await harm();
  const prefix = `tabletproof_${Math.floor(Date.now() / 1000).toString(36)}abcdef_`;
  await client.query(`CREATE DATABASE ${prefix}1`);
  const { pid: process } = spawnSync('true');
  const files = {
    tuned: { process, items: [{ name: delay, before: '60', set: '1', previous: '60' }] },
    backends: { process, changes: [{ backendId, name: 'tablet_max_versions', before: '1000', set: '0' }] },
    runs: [{ process, prefix }],
  };
  for (const [kind, content] of Object.entries(files))
    writeFileSync(join(memoryFolder, `${kind}-${server.host}-${server.port}.json`), JSON.stringify(content));
  expect((await begin({ memoryFolder })).told[0]).toContain(`from 0 to 1000, ${delay} from 1 to 60`);
  await opened.pop()?.close();
  expect([await state(), readdirSync(memoryFolder)]).toEqual([before, []]);
});

test('a target that refuses in the middle of tuning is as it was before', long, async () => {
  const before = await state();
  const way = await wayWith((sql) => (sql.includes(`("${delay}" = "1")`) ? denied : 'pass'));
  await expect(begin({ isTuned: true }, way)).rejects.toThrow('the target refused');
  expect(await state()).toEqual(before);
});

test.each<[LiveOptions, number]>([
  [{ memoryFolder }, 1],
  [{}, 0],
])('a value that scenarios set again and again is noted once, or never without a memory', long, async (more, count) => {
  const sent: string[] = [];
  const { open } = await begin({ mayConfigure: true, onAnswer: (sql) => void sent.push(sql), ...more });
  for (const _round of [1, 2]) {
    const session = await open();
    await session.apply({ do: 'setConfig', name: slots, value: '3' }, []);
    await session.close();
  }
  expect(sent.filter((sql) => sql.includes('tabletproof_undo_'))).toHaveLength(count);
});
