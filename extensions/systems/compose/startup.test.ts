import { expect, test } from 'vitest';
import { CommandFailure } from '../../host/processes/output.ts';
import { Refusal } from '../clients/answers.ts';
import { Misfit, NoRole } from '../clients/client.ts';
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

test.each([
  ['options that do not fit', new Misfit('reworded'), 1],
  ['the same behind a refusal', new Refusal(new Misfit('reworded')), 1],
  ['a program that is missing', new Error('reworded', { cause: new CommandFailure('reworded', 127) }), 1],
  ['a program that fails', new CommandFailure('it is an arbiter, and has ended with exit code 127', 1), 2],
])('whether waiting can cure an error does not depend on its words: %s', async (_, error, times) => {
  let asked = 0;
  async function leads(): Promise<boolean> {
    asked += 1;
    if (asked === 1) throw error;
    return true;
  }
  await awaitInitialised({ leads }, 'db', 60_000, () => false);
  expect(asked).toBe(times);
});
