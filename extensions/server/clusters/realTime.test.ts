import { expect, test } from 'vitest';
import { useServer } from '../../../adapters/testing/servers.ts';

const { client, server } = useServer('starrocks-3.5', {
  clock: 'real',
  settings: [
    { name: 'tablet_sched_checker_interval_seconds', value: '1' },
    { name: 'tablet_sched_repair_delay_factor_second', value: '0' },
    { name: 'heartbeat_timeout_second', value: '1' },
  ],
});

test('time is that of the wall, also for clients', async () => {
  const before = Math.floor(Date.now() / 1000);
  const [now] = await client.column('SELECT unix_timestamp()');
  expect(Number(now)).toBeGreaterThanOrEqual(before - 1);
  expect(Number(now)).toBeLessThanOrEqual(Date.now() / 1000 + 1);
  const frontend = await client.row('SHOW FRONTENDS');
  expect(frontend).toMatchObject({ Role: 'LEADER', QueryPort: String(server.port) });
  expect(Math.abs(Date.parse(`${frontend.StartTime?.replace(' ', 'T')}Z`) / 1000 - before)).toBeLessThan(600);
});

test('moments are shown in the time zone of the session', async () => {
  const started = async () => Date.parse(`${(await client.row('SHOW FRONTENDS')).StartTime?.replace(' ', 'T')}Z`);
  const hourMs = 3_600_000;
  const utcMs = await started();
  await client.query("SET time_zone = '-03:30'");
  expect(await started()).toBe(utcMs - 3.5 * hourMs);
  await client.query("SET time_zone = 'CST'");
  expect(await started()).toBe(utcMs + 8 * hourMs);
  const [now, unix] = (await client.query('SELECT now(), unix_timestamp()')).rows[0] ?? [];
  expect(Date.parse(`${now?.replace(' ', 'T')}Z`) / 1000).toBe(Number(unix) + 8 * 3_600);
  expect(await client.refusal("SET time_zone = 'Mars/Olympus'")).toBe(
    "1298 HY000 Unknown or incorrect time zone: 'Mars/Olympus'",
  );
  await client.query("SET time_zone = '+00:00'");
});

test('there are no procedures, as in a release', async () => {
  expect(await client.refusal('CALL chaos.capabilities()')).toBe(
    "1064 HY000 Getting syntax error at line 1, column 0. Detail message: Unexpected input 'CALL'.",
  );
});

test('what is lost is repaired while nobody does anything', { tags: 'long' }, async () => {
  await client.query('CREATE DATABASE d');
  await client.query('CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1');
  await client.query('INSERT INTO d.t VALUES (1)');
  const row = (await client.query('SHOW TABLET FROM d.t')).rows[0] ?? [];
  await client.query(
    `ADMIN SET REPLICA STATUS PROPERTIES("tablet_id"="${row[0]}", "backend_id"="${row[2]}", "status"="bad")`,
  );
  const done = async () => client.column("SHOW PROC '/cluster_balance/history_tablets'");
  await expect.poll(done, { timeout: 30_000 }).toContain(row[0]);
});
