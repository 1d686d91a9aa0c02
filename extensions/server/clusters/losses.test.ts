import { setTimeout as wait } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { postTo } from '../../../adapters/testing/controlPortFaults.ts';
import { openClient, startServer, type TestClient } from '../../../adapters/testing/servers.ts';
import { withoutWaiting } from '../../../adapters/testing/skippingClock.ts';
import type { ProfileName } from '../../../model/profile.ts';

/** A release at its default intervals, with one tablet of which a script has just dropped a replica. */
interface Scene {
  readonly client: TestClient;
  readonly backend: string;
  /** How many replicas the frontend counts on. */
  replicas(): Promise<number>;
  fault(path: string): Promise<unknown>;
}

function afterLoss(profile: ProfileName, play: (scene: Scene) => Promise<void>): Promise<void> {
  return withoutWaiting(async () => {
    const server = await startServer(profile, { clock: 'real', controlPort: 0 });
    const client = await openClient(server);
    const shown = async () => (await client.query('SHOW TABLET FROM d.t')).rows;
    const fault = (path: string) => postTo(server, path);
    try {
      await client.query('CREATE DATABASE d');
      await client.query('CREATE TABLE d.t (k INT) DUPLICATE KEY(k) DISTRIBUTED BY HASH(k) BUCKETS 1');
      const [[tablet, , backend] = []] = await shown();
      await client.query(`ADMIN EXECUTE ON ${backend} 'StorageEngine.drop_tablet(${tablet})'`);
      await play({ client, backend: String(backend), replicas: async () => (await shown()).length, fault });
    } finally {
      await client.close();
      await server.close();
    }
  });
}

/** How forty tries of a statement end. */
async function endsOf(client: TestClient, sql: string): Promise<readonly string[]> {
  const ends = new Set<string>();
  const end = (): Promise<string> =>
    client.query(sql).then(
      () => 'ok',
      (error: unknown) => String(error).replace(/\d+/, 'N'),
    );
  for (let nth = 0; nth < 40; nth += 1) ends.add(await end());
  return [...ends].sort();
}

const collect = (seconds: number) => `ADMIN SET FRONTEND CONFIG ("tablet_collect_interval_seconds" = "${seconds}")`;
const report = "UPDATE information_schema.be_configs SET VALUE = '2' WHERE NAME = 'report_tablet_interval_seconds'";

test('queries and loads fail now and then until the second report has lacked the replica', { tags: 'long' }, () =>
  afterLoss('starrocks-main', async ({ client, replicas }) => {
    expect(await endsOf(client, 'SELECT k FROM d.t')).toEqual(['Error: failed to get tablet. tablet_id=N', 'ok']);
    expect(await endsOf(client, 'INSERT INTO d.t VALUES (1)')).toEqual([
      'Error: Fail to get tablet. tablet_id=N',
      'ok',
    ]);
    await client.query(collect(4));
    await wait(6_000);
    expect(await replicas()).toBe(3);
    await wait(3_000);
    expect(await replicas()).toBe(2);
    expect(await endsOf(client, 'INSERT INTO d.t VALUES (1)')).toEqual(['ok']);
  }),
);

test('a frontend that asks for reports does not care for the interval of a backend', { tags: 'long' }, () =>
  afterLoss('starrocks-3.5', async ({ client, replicas }) => {
    await client.query(report);
    await wait(70_000);
    expect(await replicas()).toBe(3);
  }),
);

test('in 3.4 backends report by themselves, and wait out the interval that they have begun', { tags: 'long' }, () =>
  afterLoss('starrocks-3.4', async ({ client, replicas }) => {
    expect(await client.refusal(collect(2))).toContain('does not exist');
    await client.query(report);
    await wait(55_000);
    expect(await replicas()).toBe(3);
    await wait(10_000);
    expect(await replicas()).toBe(2);
  }),
);

test('a backend that does not answer holds up the reports of the others', { tags: 'long' }, () =>
  afterLoss('starrocks-main', async ({ client, backend, replicas, fault }) => {
    const other = (await client.column('SHOW BACKENDS')).find((id) => id !== backend);
    await fault(`crash_backend/${other}`);
    await client.query(collect(1));
    await wait(10_000);
    expect(await replicas()).toBe(3);
    await fault(`restart_backend/${other}`);
    await wait(4_000);
    expect(await replicas()).toBe(2);
  }),
);

test('a restart brings back what the script has dropped', { tags: 'long' }, () =>
  afterLoss('starrocks-main', async ({ client, backend, replicas, fault }) => {
    await wait(1_000);
    await fault(`crash_backend/${backend}`);
    await fault(`restart_backend/${backend}`);
    await client.query(collect(1));
    await wait(5_000);
    expect([await replicas(), await endsOf(client, 'SELECT k FROM d.t')]).toEqual([3, ['ok']]);
  }),
);
