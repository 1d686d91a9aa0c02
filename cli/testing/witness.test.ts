import { expect, test } from 'vitest';
import { createMemoryStore } from '../../adapters/objects/memoryStore.ts';
import { seeded } from '../../adapters/testing/scenarios.ts';
import { openClient, startServer } from '../../adapters/testing/servers.ts';
import { until } from './servedProcess.ts';
import { loadsTable, Witness } from './witness.ts';

const bucket = 'witnessed';
const volumes = [{ name: 'builtin_storage_volume', location: `s3://${bucket}/cluster` }];
const topology = { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1'] } };

test('a witness notices objects, snapshots and rows that are gone', { tags: 'long' }, async () => {
  const store = createMemoryStore();
  const server = await startServer('documented-3.4', { topology, objects: { store, bucket } });
  const witness = new Witness(store, bucket, seeded(1));
  const worker = await openClient(server);
  await witness.begin(worker);
  const working = witness.work(worker);
  await until(() => witness.statements >= 60 || witness.failure !== undefined);
  expect(witness.failure).toBeUndefined();
  await worker.close();
  await working;

  const client = await openClient(server);
  expect(await witness.lost()).toEqual([]);
  expect(await witness.contradicted(client)).toEqual([]);
  const { restored, wrong } = await witness.restoreAll(client);
  expect(restored).toBeGreaterThan(0);
  expect(wrong).toEqual([]);

  const images = (await store.list('')).filter(({ key }) => key.includes('/v2/image.')).map(({ key }) => key);
  await store.delete(images);
  expect(await witness.lost()).toContainEqual(expect.stringMatching(/^automated_cluster_snapshot_\d+$/));
  expect(await witness.contradicted(client)).toEqual([expect.stringMatching(/is FINISHED, but not complete$/)]);
  await client.query('DROP TABLE d1.t1');
  await client.query(loadsTable);
  expect(await witness.contradicted(client)).toContain('l0 is missing');
  await client.close();
  await server.close();
});
