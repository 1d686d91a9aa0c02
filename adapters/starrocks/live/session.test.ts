import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { profileNamed } from '../../../model/profile.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { at } from '../../../model/util/vector.ts';
import type { AsyncAdapter, AsyncSession, Observation } from '../../adapter.ts';
import { type Listening, useTimedServer } from '../../testing/servers.ts';
import { until } from '../../testing/skippingClock.ts';
import { faultyTarget } from '../../testing/targets.ts';
import { rows } from '../../testing/wrongSessions.ts';
import { connect } from '../adapter.ts';
import { bucketOfKey } from '../statements/bucketKeys.ts';

const profile = profileNamed('documented-3.4') ?? expect.fail('no such profile');

const { client, server } = useTimedServer('starrocks-main', {
  settings: [
    { name: 'tablet_sched_checker_interval_seconds', value: '1' },
    { name: 'tablet_sched_repair_delay_factor_second', value: '0' },
    // Moves of what is not the kit's would look like its doing.
    { name: 'tablet_sched_disable_balance', value: 'true' },
  ],
});
const opened: { close(): Promise<void> }[] = [];

beforeEach(async () => {
  await client.query('CREATE DATABASE shop');
  await client.query('CREATE TABLE shop.orders (k INT, v VARCHAR(9)) DISTRIBUTED BY HASH(k) BUCKETS 2');
  await client.query("INSERT INTO shop.orders VALUES (1, 'a'), (2, 'b')");
});
afterEach(async () => {
  for (const each of opened.splice(0).reverse()) await each.close();
});

async function adapterAt({ host, port }: Listening, tell?: (line: string) => void): Promise<AsyncAdapter> {
  const live = tell === undefined ? {} : { tell };
  const adapter = await connect(`mysql://root@${host}:${port}/`, { profile, allowDestructive: true, live });
  opened.push(adapter);
  return adapter;
}

async function sessionOn(adapter: AsyncAdapter): Promise<AsyncSession> {
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  opened.push(session);
  return session;
}

const createTable: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 2 };
const load: Command = { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] };
const place = { table: 't1', partition: 'p1', bucket: 1 };

async function does(session: AsyncSession, ...commands: readonly Command[]): Promise<Outcome | undefined> {
  let last: Outcome | undefined;
  for (const command of commands) last = await session.apply(command, []);
  return last;
}

/** Names of the backends that have a replica of the tablet at that place. */
function holdersIn({ tablets, backends }: Observation): readonly string[] {
  const tablet = at(tablets, place.bucket);
  return backends.filter(({ id }) => tablet?.replicas.some((row) => row.BackendId === id)).map(({ name }) => name);
}

describe('a StarRocks that runs', () => {
  test('may answer SHOW PROC once without columns while a scenario begins', { tags: 'long' }, async () => {
    const malformed: { kind: 'ok' }[] = [];
    const proxy = await faultyTarget(server, (sql) => (sql.startsWith('SHOW PROC') && malformed.pop()) || 'pass');
    opened.push(proxy);
    const adapter = await adapterAt(proxy);
    malformed.push({ kind: 'ok' });
    const session = await sessionOn(adapter);

    expect(malformed).toEqual([]);
    expect(await does(session, createTable, load)).toMatchObject({ status: 'VISIBLE' });
  });

  test('is judged as it is, and says what that means', { tags: 'long' }, async () => {
    const told: string[] = [];
    const adapter = await adapterAt(server, (line) => told.push(line));
    expect(adapter.profile).toBe('starrocks-main');
    expect(adapter.inForce).toMatchObject({ checkerIntervalMs: 1_000, repairDelayMs: 0 });
    expect(adapter.topology?.backends.map(({ name }) => name)).toEqual(['b1', 'b2', 'b3', 'b4']);
    const others = ['virtualTime', 'exclusive', 'setConfig', 'dropBackend'] as const;
    expect(others.filter((each) => adapter.capabilities.has(each))).toEqual([]);
    expect(told.join('\n')).toContain('left alone: shop (2 tablets)');
    expect(told.join('\n')).toContain('nothing makes these faults: crashBackend');
  });

  test.each([
    [4096, [4, 2, 2, 1]],
    [2 ** 30, [64, 32, 22, 16]],
  ])(
    'gets unequal tablets of up to %i bytes as %j rows, and shows each load once',
    { tags: 'long' },
    async (rowBytes, counts) => {
      const session = await sessionOn(await adapterAt(server));
      await does(session, { ...createTable, buckets: 4, rowBytes, isSkewed: true }, load);
      const databases = (await client.query('SHOW DATABASES')).rows.flat();
      const home = databases.findLast((name) => /^tabletproof_[^_]+_\d+$/.test(name ?? ''));
      const buckets = (await client.query(`SELECT k FROM ${home}.t1`)).rows.map(([k]) => bucketOfKey(Number(k), 4));
      expect(counts.map((_, nth) => buckets.filter((bucket) => bucket === nth).length)).toEqual(counts);
      const once = { loads: ['l1'] };
      expect(await does(session, { do: 'query', table: 't1' })).toMatchObject({ contents: counts.map(() => once) });
      const [backend = ''] = holdersIn(await session.observe());
      expect(await does(session, { do: 'readReplica', ...place, backend })).toMatchObject({ contents: [once] });
    },
  );

  test('repairs in its own time, which is told from the start of the scenario', { tags: 'long' }, async () => {
    const session = await sessionOn(await adapterAt(server));
    expect(await does(session, createTable, load)).toEqual({ kind: 'loaded', status: 'VISIBLE' });
    // Which backends have a replica the target decides.
    const [bad = '', sound = ''] = holdersIn(await session.observe());
    const startMs = performance.now();
    const damage: Command = { do: 'setReplicaStatus', ...place, backend: bad, status: 'bad' };
    await does(session, damage, { do: 'advance', seconds: 60 });
    expect(performance.now() - startMs).toBeLessThan(50_000);
    const after: Observation = await session.observe();
    const [task] = after.ended;
    expect(after.ended.every(({ TabletId }) => after.indices.has(TabletId))).toBe(true);
    expect(task).toMatchObject({ Status: 'REPLICA_MISSING', State: 'FINISHED' });
    expect(task?.Create).toBeGreaterThan(-1_000);
    expect(task?.Create).toBeLessThan(after.nowMs);
    expect(await does(session, { do: 'readReplica', ...place, backend: sound })).toMatchObject({ kind: 'answered' });
  });

  test('tells the times of tasks by the clock, in whatever zone the target shows them', { tags: 'long' }, async () => {
    // StarRocks 4.1.0 shows them at +08:00 to every session.
    const eastern = await faultyTarget(server, (sql) =>
      sql.startsWith('SET time_zone') ? { instead: "SET time_zone = '+08:00'" } : 'pass',
    );
    opened.push(eastern);
    const session = await sessionOn(await adapterAt(eastern));
    await does(session, createTable, load);
    const [bad = ''] = holdersIn(await session.observe());
    await does(
      session,
      { do: 'setReplicaStatus', ...place, backend: bad, status: 'bad' },
      { do: 'advance', seconds: 60 },
    );
    const { ended, nowMs } = await session.observe();
    expect(ended.length).toBeGreaterThan(0);
    for (const { Create } of ended) {
      expect(Create).toBeGreaterThan(-1_000);
      expect(Create).toBeLessThan(nowMs);
    }
  });

  test('shows only its own tasks, whatever else the cluster repairs', { tags: 'long' }, async () => {
    const { columns, rows } = await client.query('ADMIN SHOW REPLICA STATUS FROM shop.orders');
    const [tablet, backend] = ['TabletId', 'BackendId'].map((name) => rows[0]?.[columns.indexOf(name)]);
    const history = "SHOW PROC '/cluster_balance/history_tablets'";
    const damage = `"tablet_id" = "${tablet}", "backend_id" = "${backend}", "status" = "bad"`;
    await client.query(`ADMIN SET REPLICA STATUS PROPERTIES(${damage})`);
    await until(async () => (await client.column(history)).includes(tablet ?? ''));
    const session = await sessionOn(await adapterAt(server));
    const shown = await does(session, createTable, { do: 'showProc', path: '/cluster_balance/history_tablets' });
    expect(shown).toMatchObject({ kind: 'listed', results: [{ rows: [] }] });
  });

  test('answers about the scenario’s database, whatever its name', { tags: 'long' }, async () => {
    const session = await sessionOn(await adapterAt(server));
    const outcome = await does(session, createTable, { do: 'showStatistic' });
    const names = outcome?.kind === 'listed' ? outcome.results[0]?.rows.map((row) => row[1]) : [];
    expect(names?.filter((name) => name === 'd1')).toHaveLength(1);
    expect(outcome).toMatchObject({ results: [{}, { columns: expect.arrayContaining(['UnhealthyTablets']) }] });
  });
});

/** All that is not the kit's own. */
async function everythingElse(): Promise<unknown> {
  const databases = (await client.column('SHOW DATABASES')).filter((name) => !name?.startsWith('tabletproof_'));
  const rowsOf = async (sql: string) => (await client.query(sql)).rows;
  return {
    databases,
    orders: [await rowsOf('SELECT * FROM shop.orders ORDER BY k'), await rowsOf('SHOW CREATE TABLE shop.orders')],
    replicas: await rowsOf('ADMIN SHOW REPLICA STATUS FROM shop.orders'),
    config: await rowsOf('ADMIN SHOW FRONTEND CONFIG'),
    backends: (await rowsOf("SHOW PROC '/backends'")).map((row) => row.slice(0, 6)),
    users: await client.column('SELECT current_user()'),
  };
}

describe('what is not the kit’s', () => {
  test('is the same before and after, and nothing is left', { tags: 'long' }, async () => {
    const before = await everythingElse();
    const adapter = await adapterAt(server);
    const session = await sessionOn(adapter);
    await does(session, createTable, load, { do: 'alterReplicationNum', table: 't1', replicationNum: 1 });
    await does(session, { do: 'repairTable', table: 't1' }, { do: 'dropTable', table: 't1' });
    for (const each of opened.splice(0).reverse()) await each.close();
    expect(await everythingElse()).toEqual(before);
    expect((await client.column('SHOW DATABASES')).filter((name) => name?.startsWith('tabletproof_'))).toEqual([]);
  });

  test('cannot be named by a scenario', { tags: 'long' }, async () => {
    const session = await sessionOn(await adapterAt(server));
    await expect(does(session, { do: 'dropTable', table: 'shop.orders' })).rejects.toMatchObject({
      fault: 'unable',
      message: expect.stringContaining('only tables of its own database'),
    });
  });

  test('is not sent either: what reaches the whole cluster', { tags: 'long' }, async () => {
    const session = await sessionOn(await adapterAt(server));
    const reaching: readonly Command[] = [
      { do: 'dropBackend', backend: 'b1' },
      { do: 'decommissionBackend', backend: 'b1' },
      { do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'true' },
      { do: 'disableSnapshots' },
    ];
    for (const command of reaching) await expect(does(session, command)).rejects.toMatchObject({ fault: 'unable' });
  });
});

describe('a backend on the blocklist of the frontend', () => {
  test('may be why a load is refused, so that it stays open', { tags: 'long' }, async () => {
    let isBlocked = false;
    const target = await faultyTarget(server, (sql) => {
      if (!isBlocked) return 'pass';
      if (sql === 'SHOW BACKEND BLACKLIST') return rows(['BackendId'], [['10001']]);
      return sql.startsWith('INSERT')
        ? { kind: 'error', errno: 1064, sqlState: 'HY000', message: 'no backend' }
        : 'pass';
    });
    opened.push(target);
    const session = await sessionOn(await adapterAt(target));
    await does(session, createTable);
    isBlocked = true;
    expect(await does(session, load)).toEqual({
      kind: 'indefinite',
      message: 'no backend (SHOW BACKEND BLACKLIST lists 10001)',
    });
  });
});

describe('a connection that breaks', () => {
  test('is made again, and what it was to change may or may not have happened', { tags: 'long' }, async () => {
    let isBroken = false;
    const target = await faultyTarget(server, (sql) => {
      if (!isBroken || !sql.startsWith('INSERT')) return 'pass';
      isBroken = false;
      return { kind: 'disconnect' };
    });
    opened.push(target);
    const session = await sessionOn(await adapterAt(target));
    await does(session, createTable);
    isBroken = true;
    expect(await does(session, load)).toMatchObject({ kind: 'indefinite' });
    expect((await session.observe()).tables).toHaveLength(1);
    expect(await does(session, { ...load, load: 'l2' })).toMatchObject({ kind: 'loaded' });
  });
});
