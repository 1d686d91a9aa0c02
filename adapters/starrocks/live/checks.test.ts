import { expect, test } from 'vitest';
import { type Listening, openClient, startServer, useServer } from '../../testing/servers.ts';
import { faultyTarget } from '../../testing/targets.ts';
import { liveChecks } from './checks.ts';

const { server } = useServer('starrocks-main', { clock: 'real' });

async function findings({ host, port }: Listening): Promise<Record<string, unknown>> {
  const found: Record<string, unknown> = {};
  for (const { name, run } of liveChecks({ host, port, user: 'root', password: '', timeoutMs: 10_000 })) {
    found[name] = await run();
  }
  return found;
}

test('a healthy cluster passes every check and is left as it was', async () => {
  const client = await openClient(server);
  const before = await client.column('SHOW DATABASES');
  expect(await findings(server)).toMatchObject({
    frontends: { level: 'ok', found: expect.stringContaining('the leader') },
    backends: { level: 'ok', found: '4 alive, no tables of others' },
    rights: { level: 'ok' },
    clock: { level: 'ok' },
    'other runs': { level: 'ok', found: 'none' },
  });
  expect(await client.column('SHOW DATABASES')).toEqual(before);
  await client.close();
});

test('of a cluster with shared data nothing about replicas is asked', { tags: 'long' }, async () => {
  const volumes = [{ name: 'builtin_storage_volume', location: 's3://tabletproof/c' }];
  const topology = { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1', 'cn2'] } };
  const shared = await startServer('starrocks-main', { clock: 'real', topology });
  expect(await findings(shared)).toMatchObject({
    backends: { level: 'ok', found: 'none: shared data, 2 compute nodes, no tables of others' },
    rights: { level: 'ok' },
  });
  await shared.close();
});

test('a missing right is named', { tags: 'long' }, async () => {
  const denied = { kind: 'error', errno: 5203, sqlState: '42000', message: 'Access denied' } as const;
  const target = await faultyTarget(server, (sql) => (sql.startsWith('CREATE TABLE') ? denied : 'pass'));
  expect(await findings(target)).toMatchObject({
    rights: { level: 'failure', found: expect.stringContaining('Access denied') },
  });
  await target.close();
});
