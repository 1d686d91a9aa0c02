import { expect, test } from 'vitest';
import { profileNamed } from '../../../../model/profile.ts';
import type { Command, Outcome } from '../../../../model/scenario.ts';
import { TargetError } from '../../../adapter.ts';
import { createMemoryStore } from '../../../objects/memoryStore.ts';
import { tempFolder } from '../../../testing/cleanup.ts';
import { useServer } from '../../../testing/servers.ts';
import { connect } from '../../adapter.ts';

const profile = profileNamed('starrocks-main') ?? expect.fail('no such profile');
const store = createMemoryStore();
const bucket = { store, name: 'tabletproof' };
const volumes = [{ name: 'builtin_storage_volume', location: 's3://tabletproof/cluster' }];

const { client, server } = useServer('starrocks-main', {
  clock: 'real',
  // Whatever a cluster has by itself makes nobody else of it.
  hasStatisticsTables: true,
  topology: { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1'] } },
  objects: { store, bucket: bucket.name },
});
const memoryFolder = tempFolder();

const url = () => `mysql://root@${server.host}:${server.port}/`;

test('snapshots of a running cluster are seen as they come, and all is off and gone afterwards', {
  tags: 'long',
}, async () => {
  const before = await client.query('ADMIN SHOW FRONTEND CONFIG');
  const told: string[] = [];
  const live = { isTuned: true, memoryFolder, tell: (line: string) => void told.push(line) };
  const adapter = await connect(url(), { profile, allowDestructive: true, bucket, live });
  expect(told.join('\n')).toContain('never exercised, because nothing makes these faults: restore, changeLeader');
  expect(adapter.topology?.sharedData).toMatchObject({ volumes, computeNodes: ['cn1'] });
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  const does = async (...commands: readonly Command[]): Promise<Outcome | undefined> => {
    let last: Outcome | undefined;
    for (const command of commands) last = await session.apply(command, []);
    return last;
  };
  await does(
    { do: 'createObject', object: { kind: 'database', name: 'd1' } },
    { do: 'createObject', object: { kind: 'table', name: 't1', database: 'd1' } },
    { do: 'setConfig', name: 'automated_cluster_snapshot_interval_seconds', value: '1' },
  );
  await session.observe();
  expect(await does({ do: 'writeTable', load: 'l1', table: 't1' })).toEqual({ kind: 'loaded', status: 'VISIBLE' });
  expect(await does({ do: 'enableSnapshots' })).toEqual({ kind: 'done' });
  const finished = async () => (await session.observe()).sharedData?.snapshots.length;
  await expect.poll(finished, { timeout: 60_000 }).toBe(1);
  const { sharedData } = await session.observe();
  expect(sharedData?.catalog.tables).toMatchObject([{ name: 't1', database: 'd1', loads: ['l1'] }]);
  expect(sharedData?.bucket.folders.some(({ isIntact }) => isIntact)).toBe(true);
  await expect(does({ do: 'createObject', object: { kind: 'user', name: 'u1' } })).rejects.toThrow(TargetError);
  await session.close();
  await adapter.close();
  expect((await client.column('SHOW DATABASES')).filter((name) => name?.startsWith('tabletproof_'))).toEqual([]);
  expect(await client.refusal('ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF')).toContain('1064');
  expect(await client.query('ADMIN SHOW FRONTEND CONFIG')).toEqual(before);
});

test('a run that ends in the middle of a scenario leaves no automated snapshots behind', { tags: 'long' }, async () => {
  const live = { isTuned: true, memoryFolder };
  const adapter = await connect(url(), { profile, allowDestructive: true, bucket, live });
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  expect(await session.apply({ do: 'enableSnapshots' }, [])).toEqual({ kind: 'done' });
  await adapter.close();
  expect(await client.refusal('ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF')).toContain('1064');
  await expect(session.apply({ do: 'enableSnapshots' }, [])).rejects.toThrow('the run is over');
});

test('dropped tables are seen in the recycle bin, and come back from it', { tags: 'long' }, async () => {
  const live = { isTuned: true, memoryFolder };
  const adapter = await connect(url(), { profile, allowDestructive: true, bucket, live });
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  const table = { kind: 'table', name: 't1', database: 'd2' } as const;
  const recycled = async () => (await session.observe()).sharedData?.catalog.recycled;
  for (const object of [{ kind: 'database', name: 'd2' } as const, table]) {
    await session.apply({ do: 'createObject', object }, []);
  }
  expect(await recycled()).toEqual([]);
  await session.apply({ do: 'dropObject', object: table }, []);
  expect(await recycled()).toEqual(['t1']);
  expect(await session.apply({ do: 'recoverTable', table: 't1' }, [])).toEqual({ kind: 'done' });
  expect(await recycled()).toEqual([]);
  await session.close();
  await adapter.close();
});

test('a cluster is not judged without what that takes, and says what', { tags: 'long' }, async () => {
  await expect(connect(url(), { profile, allowDestructive: true })).rejects.toThrow(
    'takes its bucket (set TABLETPROOF_S3_ENDPOINT and TABLETPROOF_S3_BUCKET), and the permission to switch',
  );
  // A connection that stays would keep the process from ending.
  await expect.poll(() => client.column('SHOW PROCESSLIST'), { timeout: 60_000 }).toHaveLength(1);
});
