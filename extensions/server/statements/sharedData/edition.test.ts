import { expect, test } from 'vitest';
import { createMemoryStore } from '../../../../adapters/objects/memoryStore.ts';
import { openClient, type TestClient, useServer } from '../../../../adapters/testing/servers.ts';

const objects = () => ({ objects: { store: createMemoryStore(), bucket: 'b' } });
const later = useServer('documented-4.0', objects());
const earlier = useServer('documented-3.4', objects());
let clusters = 0;

/** A connection on a new cluster whose default volume is not the built-in one. */
async function enter({ server }: typeof later): Promise<TestClient> {
  clusters += 1;
  const volumes = ['builtin_storage_volume', 'other'].map((name) => ({
    name,
    location: `s3://b/c${clusters}/${name}`,
  }));
  const topology = { sharedData: { volumes, frontends: ['fe1', 'fe2'], computeNodes: ['cn1'] } };
  const client = await openClient(server);
  await client.query(`CALL chaos.use_cluster('c${clusters}', '${JSON.stringify(topology)}')`);
  await client.query('SET other AS DEFAULT STORAGE VOLUME');
  return client;
}

const on = 'ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON';
const alter = 'ADMIN ALTER AUTOMATED CLUSTER SNAPSHOT SET';
const show = 'ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT';

test('the status follows ON, a snapshot, ADMIN ALTER and OFF', async () => {
  const client = await enter(later);
  const status = async () => (await client.query(show)).rows[0];
  expect(await status()).toEqual(['false', null, null, null, null]);
  await client.query(`${on} INTERVAL 120 second`);
  expect(await status()).toEqual(['true', '2 MINUTE', 'builtin_storage_volume', null, '2024-01-01 00:02:00']);
  await client.query('CALL chaos.advance(150)');
  await client.query(`${alter} INTERVAL 1 DAY`);
  expect((await status())?.slice(1)).toEqual([
    '1 DAY',
    'builtin_storage_volume',
    '2024-01-01 00:02:00',
    '2024-01-02 00:02:00',
  ]);
  await client.query('ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF');
  await client.query(`${on} STORAGE VOLUME other`);
  expect((await status())?.slice(1, 3)).toEqual(['10 MINUTE', 'other']);
});

test('nodes join in their roles', async () => {
  const client = await enter(later);
  await client.query('ALTER SYSTEM ADD OBSERVER "fe3:9010"');
  await client.query('ALTER SYSTEM ADD COMPUTE NODE "cn2:9050", "cn3:9050"');
  expect((await client.query('SHOW FRONTENDS')).rows.at(-1)).toEqual(expect.arrayContaining(['fe3', 'OBSERVER']));
  expect((await client.query('SHOW COMPUTE NODES')).rows.map(([, host]) => host)).toEqual(['cn1', 'cn2', 'cn3']);
});

test.each([
  [`${on} INTERVAL 0 HOUR`, /positive whole number/],
  [`${on} INTERVAL 1 MONTH`, /positive whole number/],
  [`${alter} INTERVAL 1 HOUR`, /snapshots are off/],
  ['ALTER SYSTEM ADD FOLLOWER "fe2:9010"', /already/],
  ['ALTER SYSTEM ADD FOLLOWER "fe3"', /host:port/],
])('%s is refused', async (sql, reason) => {
  await expect((await enter(later)).query(sql)).rejects.toThrow(reason);
});

test.each([`${on} INTERVAL 1 HOUR`, `${alter} INTERVAL 1 HOUR`, show, 'ALTER SYSTEM ADD FOLLOWER "fe3:9010"'])(
  'by the edition 3.4, %s is a syntax error',
  async (sql) => {
    await expect((await enter(earlier)).query(sql)).rejects.toThrow(/syntax error: only the profile documented-4.0/);
  },
);
