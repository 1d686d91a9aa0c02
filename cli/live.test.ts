import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { mutants } from '../adapters/mutants/catalog.ts';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { openClient, startServer } from '../adapters/testing/servers.ts';
import type { RunningServer } from '../extensions/server/serve.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { referenceRules } from '../model/replication/rules.ts';
import { exits } from './exits.ts';
import { tabletproof } from './testing/judging.ts';

const fault = 'percent-of-tablets';
const topology = plainCluster(2);
const faulty = mutants.find(({ name }) => name === fault)?.rules ?? referenceRules;

const folder = tempFolder();
const servers: RunningServer[] = [];
beforeAll(async () => {
  for (const rules of [referenceRules, faulty]) {
    servers.push(await startServer('documented-3.4', { clock: 'real', rules, topology, hasStatisticsTables: true }));
  }
});
afterAll(async () => {
  for (const server of servers) await server.close();
});

async function runOn(nth: number, command: string, ...args: readonly string[]) {
  const { host, port } = servers[nth] ?? expect.fail('no such server');
  const target = ['--target', `mysql://root@${host}:${port}/`, '--allow-destructive', '--profile', 'documented-3.4'];
  const { code, err } = await tabletproof([command, ...args, ...target], { XDG_STATE_HOME: folder });
  return { code, err };
}

test('a recorded case tells a running system with the fault from one without', { tags: 'long' }, async () => {
  const file = new URL(`../fixtures/corpus/${fault}.json`, import.meta.url).pathname;
  expect(await runOn(0, 'replay', file)).toMatchObject({ code: exits.conforms });
  expect(await runOn(1, 'replay', file)).toMatchObject({ code: exits.violates });
});

test('a certificate says what the system is and leaves it as it was', { tags: 'long' }, async () => {
  const client = await openClient(servers[0] ?? expect.fail('no server'));
  const stateOf = async () => [await client.query('ADMIN SHOW FRONTEND CONFIG'), await client.column('SHOW DATABASES')];
  const before = await stateOf();
  const out = join(folder, 'report');
  const drawn = ['--suite', 'replication', '--runs', '1', '--length', '5', '--shrink', '0', '--seed', '3'];
  const { code, err } = await runOn(0, 'certify', '--tune', '--out', out, ...drawn);
  // Pure decisions stay unknown on a system that runs.
  expect(code).toBe(exits.unknown);
  expect(err).toContain('with 2 backends; checked against documented-3.4 as configured');
  expect(err).toContain('nobody else has tables there');
  expect(await stateOf()).toEqual(before);
  await client.close();
});
