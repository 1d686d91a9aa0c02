import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { openClient, type TestClient } from '../../adapters/testing/servers.ts';
import { startObjectEndpoint } from '../../extensions/server/s3/endpoint.ts';
import { type ServedProcess, startServed, until } from '../testing/servedProcess.ts';

const folder = tempFolder();
const keys = { accessKey: 'access-4711', secretKey: 'hush-hush-4711' };
const started: ServedProcess[] = [];

afterEach(async () => {
  for (const server of started.splice(0)) await server.kill();
});

const bucket = 'kill-bucket';
/** More of them take as many times as long; `TABLETPROOF_KILLS=50 npx vitest run cli/commands/serve.kill.test.ts` is for a release. */
const kills = Number(process.env.TABLETPROOF_KILLS ?? 2);
const commands = 40;

test('what was acknowledged before a kill -9 is there afterwards, and the bucket agrees', {
  tags: 'long',
  timeout: 60_000 + kills * 20_000,
}, async () => {
  const endpoint = await startObjectEndpoint({ ...keys, buckets: [bucket] });
  let server = await served(endpoint.url);
  let client = await openClient(server.place);
  for (const sql of [
    'CREATE DATABASE d1',
    'CREATE TABLE d1.t1 (k INT, v VARCHAR(64)) DUPLICATE KEY(k) DISTRIBUTED BY HASH(k) BUCKETS 1',
    'ADMIN SET FRONTEND CONFIG ("automated_cluster_snapshot_interval_seconds" = "60")',
    'ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON',
  ]) {
    await client.query(sql);
  }
  const acknowledged: string[] = [];
  let snapshots = 0;
  for (let kill = 0; kill < kills; kill += 1) {
    const written = write(client, `k${kill}`, acknowledged);
    await until(() => acknowledged.length >= (kill + 1) * 10);
    await server.kill();
    await written;
    server = await served(endpoint.url);
    client = await openClient(server.place);
    const found = await client.column('SELECT v FROM d1.t1');
    expect(acknowledged.filter((load) => !found.includes(load))).toEqual([]);
    // At most the statement that was under way is more than what was acknowledged.
    expect(found.length).toBeLessThanOrEqual(acknowledged.length + kill + 1);
    // A snapshot that is only listed may be on its way out; a finished one is whole.
    const finished = await client.column(
      "SELECT snapshot_name FROM information_schema.cluster_snapshot_jobs WHERE state = 'FINISHED'",
    );
    const stored = endpoint.bucket(bucket)?.keys() ?? [];
    for (const name of finished) expect(stored.filter((key) => key.includes(`/meta/image/${name}/`))).toHaveLength(5);
    snapshots += finished.length;
  }
  expect(snapshots).toBeGreaterThan(0);
  expect(readFileSync(join(folder, 'data', 'shared-data.journal'), 'utf8')).not.toContain(keys.secretKey);
  expect(server.text.out + server.text.err).not.toMatch(/4711/);
  await client.close();
  await endpoint.close();
});

async function served(endpoint: string): Promise<ServedProcess> {
  const server = await startServed({ endpoint, bucket, ...keys, dataFolder: join(folder, 'data') });
  started.push(server);
  return server;
}

/** Loads and snapshots one after the other until the server is gone. */
async function write(client: TestClient, start: string, acknowledged: string[]): Promise<void> {
  for (let nth = 0; nth < commands; nth += 1) {
    const load = `${start}_${nth}`;
    try {
      await client.query(`INSERT INTO d1.t1 WITH LABEL ${load} VALUES (${nth}, "${load}")`);
      acknowledged.push(load);
      await client.query('CALL chaos.advance(7)');
    } catch {
      return;
    }
  }
}
