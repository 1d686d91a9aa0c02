import { expect, test } from 'vitest';
import { startServer } from '../../adapters/testing/servers.ts';
import { tabletproof } from '../testing/judging.ts';

const doctor = (...args: readonly string[]) => tabletproof(['doctor', ...args], { TABLETPROOF_MYSQL_PASSWORD: 'hush' });

test('the reference can do everything that it declares', { tags: 'long' }, async () => {
  const { code, out, err } = await doctor();
  expect(out).toMatch(/^result {2}check +found\nok {6}connection +memory, checked against documented-3\.4\n/);
  expect(out).toMatch(/\nok +crashBackend +works\n/);
  expect(out).not.toMatch(/\n(warning|failure)/);
  expect([code, err]).toEqual([0, '']);
});

test('a target that is not there is one line with what to do', async () => {
  const target = ['--target', 'mysql://root@127.0.0.1:1/', '--allow-destructive', '--format', 'json'];
  const { code, out } = await doctor(...target);
  expect(JSON.parse(out)).toEqual({
    checks: [{ check: 'connection', level: 'failure', found: expect.any(String), advice: expect.any(String) }],
  });
  expect(out).not.toContain('hush');
  expect(code).toBe(69);
});

test('a running cluster with shared data says what it takes to judge it, and does not doubt the address', {
  tags: 'long',
}, async () => {
  const volumes = [{ name: 'builtin_storage_volume', location: 's3://tabletproof/cluster' }];
  const topology = { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1'] } };
  const server = await startServer('starrocks-main', { topology, clock: 'real' });
  const target = ['--target', `mysql://root@127.0.0.1:${server.port}/`, '--allow-destructive'];
  const { code, out } = await tabletproof(['doctor', ...target]);
  expect(out).toContain('--tune');
  expect(out).not.toContain('address');
  expect(code).toBe(69);
  await server.close();
});
