import { describe, expect, test } from 'vitest';
import { useServer } from '../../adapters/testing/servers.ts';

const columns = '(k INT) DUPLICATE KEY(k) DISTRIBUTED BY HASH(k) BUCKETS';

describe('a release in virtual time', () => {
  const { client } = useServer('starrocks-main');
  const aliveOf = async (id: string) =>
    (await client.query('SHOW BACKENDS')).rows.find(([backend]) => backend === id)?.at(8);

  test('notices after four missed heartbeats that a backend is dead', async () => {
    await client.query('CALL chaos.crash_backend(10001)');
    await client.query('CALL chaos.advance(16)');
    expect(await aliveOf('10001')).toBe('true');
    await client.query('CALL chaos.advance(5)');
    expect(await aliveOf('10001')).toBe('false');
    await client.query('CALL chaos.restart_backend(10001)');
    await client.query('CALL chaos.advance(5)');
    expect(await aliveOf('10001')).toBe('true');
  });

  test('fails loads through a backend that it still counts on, and then avoids it', async () => {
    await client.query(`CREATE TABLE d1.crashed ${columns} 4`);
    await client.query('CALL chaos.crash_backend(10003)');
    expect(await client.refusal('INSERT INTO d1.crashed VALUES (1)')).toMatch(/rpc failed with .*id=10003/);
    expect((await client.query('SHOW BACKEND BLACKLIST')).rows).toEqual([
      ['10003', 'AUTO', expect.stringMatching(/^\d{4}-/), '1', '5'],
    ]);
    await client.query('INSERT INTO d1.crashed VALUES (2)');
    expect(await client.column('SELECT count(*) FROM d1.crashed')).toEqual(['1']);
    await client.query('CALL chaos.restart_backend(10003)');
    expect((await client.query('SHOW BACKEND BLACKLIST')).rows).toEqual([]);
  });

  test('changes the slots of its paths in the next round', async () => {
    const totals = async () => {
      const { rows } = await client.query("SHOW PROC '/cluster_balance/working_slots'");
      return [...new Set(rows.map((row) => row[3]))];
    };
    await client.query('ADMIN SET FRONTEND CONFIG ("tablet_sched_slot_num_per_path" = "4")');
    expect(await totals()).toEqual(['8']);
    await client.query('CALL chaos.advance(1)');
    expect(await totals()).toEqual(['4']);
  });

  test('ignores LIMIT when fewer rows are left', async () => {
    await client.query(`CREATE TABLE d1.pages ${columns} 4`);
    const count = async (limit: string) => (await client.query(`SHOW TABLET FROM d1.pages LIMIT ${limit}`)).rows.length;
    expect([await count('5'), await count('5, 7'), await count('5, 8'), await count('25, 0')]).toEqual([5, 7, 12, 12]);
  });

  test('never queues a tablet that nothing could be copied from', async () => {
    await client.query(`CREATE TABLE d1.single ${columns} 1 PROPERTIES ("replication_num" = "1")`);
    const { rows } = await client.query('SHOW TABLET FROM d1.single');
    const [tablet, , backend] = rows[0] ?? [];
    await client.query(
      `ADMIN SET REPLICA STATUS PROPERTIES ("tablet_id" = "${tablet}", "backend_id" = "${backend}", "status" = "bad")`,
    );
    await client.query('CALL chaos.advance(600)');
    for (const list of ['pending', 'running', 'history']) {
      expect(await client.column(`SHOW PROC '/cluster_balance/${list}_tablets'`)).not.toContain(tablet);
    }
  });
});

const running = useServer('starrocks-main', { clock: 'real' });

test('shows moments at +08:00 to every session, unlike now()', async () => {
  const { client } = running;
  await client.query("SET time_zone = '+00:00'");
  const { rows } = await client.query('SHOW BACKENDS');
  const [now = ''] = await client.column('SELECT now()');
  const hours = (Date.parse(`${rows[0]?.[7]}Z`) - Date.parse(`${now}Z`)) / 3_600_000;
  expect(Math.round(hours)).toBe(8);
});

const documented = useServer('documented-3.4');

test('a cluster by the documents has none of these deviations', async () => {
  const { client } = documented;
  await client.query(`CREATE TABLE d1.t ${columns} 4`);
  expect((await client.query('SHOW TABLET FROM d1.t LIMIT 5, 8')).rows).toHaveLength(7);
  await client.query('CALL chaos.crash_backend(10001)');
  await client.query('INSERT INTO d1.t VALUES (1)');
  await client.query('CALL chaos.advance(5)');
  expect((await client.query('SHOW BACKENDS')).rows[0]?.[8]).toBe('false');
});
