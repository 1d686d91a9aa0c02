import { expect, test } from 'vitest';
import { NoRole } from '../clients/client.ts';
import { awaitInitialised } from './startup.ts';

/** A server that refuses so many connections, and is then up without a role. */
function serverRefusing(times: number) {
  const server = {
    asked: 0,
    async leads(): Promise<boolean> {
      server.asked += 1;
      throw server.asked <= times ? new Error('connect ECONNREFUSED') : new NoRole('it belongs to no set yet');
    },
  };
  return server;
}

test('a replaced node is awaited until its server is up', async () => {
  const server = serverRefusing(1);
  await awaitInitialised(server, 'db', 60_000, () => false);
  expect(server.asked).toBe(2);
});

test('a replaced node that has ended or never answers is left to the checks', async () => {
  const server = serverRefusing(Number.POSITIVE_INFINITY);
  await awaitInitialised(server, 'db', 60_000, () => server.asked > 0);
  expect(server.asked).toBe(1);
  await expect(
    awaitInitialised({ leads: () => new Promise(() => {}) }, 'db', 20, () => false),
  ).resolves.toBeUndefined();
});
