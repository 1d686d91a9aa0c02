import { expect, test } from 'vitest';
import { openClient, useServer } from '../../../adapters/testing/servers.ts';

const volume = { name: 'builtin_storage_volume', location: 's3://tabletproof/c' };

const { client, server } = useServer('starrocks-main', {
  clock: 'real',
  controlPort: 0,
  topology: { backends: [], sharedData: { volumes: [volume], frontends: ['fe1'], computeNodes: ['cn1'] } },
  settings: [{ name: 'automated_cluster_snapshot_interval_seconds', value: '1' }],
});

test('snapshots are made by themselves, at the time of the wall', { tags: 'long' }, async () => {
  expect(await client.refusal('CALL chaos.now()')).toContain("Unexpected input 'CALL'");
  expect((await client.query("ADMIN SHOW FRONTEND CONFIG LIKE 'run_mode'")).rows[0]?.[2]).toBe('shared_data');
  await client.query('ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON');
  const newest = async () =>
    (await client.column('SELECT created_time FROM information_schema.cluster_snapshots')).at(-1) ?? '';
  await expect.poll(newest, { timeout: 40_000, interval: 200 }).not.toBe('');
  const createdMs = Date.parse(`${(await newest())?.replace(' ', 'T')}Z`);
  expect(Math.abs(Date.now() - createdMs)).toBeLessThan(60_000);
  const [clock] = await client.column('SELECT unix_timestamp()');
  expect(Math.abs(Date.now() / 1000 - Number(clock))).toBeLessThan(30);
});

/** What a FE that is started with --cluster_snapshot reads. */
function fileFor(path: string): string {
  return JSON.stringify({
    cluster_snapshot: { cluster_snapshot_path: path, storage_volume_name: volume.name },
    storage_volumes: [{ ...volume, type: 'S3', properties: [{ key: 'aws.s3.secret_key', value: 'hush-4711' }] }],
  });
}

async function post(path: string, body: string | Uint8Array): Promise<string> {
  const url = `http://127.0.0.1:${server.controlPort}${path}`;
  const answer = await fetch(url, { method: 'POST', body: Buffer.from(body) });
  return `${answer.status} ${(await answer.text()).trim()}`;
}

const nowhere = 's3://tabletproof/c/x/meta/image/automated_cluster_snapshot_1700000000000';

test.each([
  ['what is no such file', 'cluster_snapshot: {path: hush-4711}', '409 cluster_snapshot.yaml:1:'],
  ['a file that asks for nothing', '', '409 cluster_snapshot.yaml has no section cluster_snapshot'],
  ['a snapshot that there never was', fileFor(nowhere), '409 This cluster has made no snapshot at that path'],
  ['bytes that are no text', Uint8Array.of(0x80, 0x81), '400 this is not UTF-8'],
  ['a file without end', 'x'.repeat(300_000), '413 the file is longer than'],
])('%s is refused without a word of it, and nothing changes', async (_what, body, answer) => {
  const said = await post('/restore', body);
  expect(said).toContain(answer);
  expect(said).not.toContain('hush');
  expect((await client.query('SHOW FRONTENDS')).rows).toHaveLength(1);
});

test('the file has no place in the path', async () => {
  expect(await post('/restore/x', '')).toBe(
    '400 1 arguments; use POST /restore with a cluster_snapshot.yaml as the body',
  );
});

test('a cluster_snapshot.yaml that is posted takes the cluster back, and every connection ends', {
  tags: 'long',
}, async () => {
  await client.query('ADMIN SET FRONTEND CONFIG ("automated_cluster_snapshot_interval_seconds" = "3600")');
  const underWay = async () => {
    const states = await client.column('SELECT state FROM information_schema.cluster_snapshot_jobs');
    return states.filter((state) => state !== 'FINISHED' && state !== 'DELETED');
  };
  await expect.poll(underWay, { timeout: 40_000 }).toEqual([]);
  await client.query('CREATE DATABASE lost');
  const [path] = await client.column('SELECT storage_path FROM information_schema.cluster_snapshots');
  expect(await post('/restore', fileFor(path ?? ''))).toBe('200 done');
  await expect(client.query('SHOW DATABASES')).rejects.toThrow();
  const next = await openClient(server);
  expect(await next.column('SHOW DATABASES')).not.toContain('lost');
  expect(await next.column('SELECT storage_path FROM information_schema.cluster_snapshots')).toEqual([path]);
  await next.close();
});
