import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningServer } from '../../../extensions/server/serve.ts';
import { startServer } from '../../testing/servers.ts';
import { openWire, type Wire } from '../connection/wire.ts';
import { databasesOf, newHomes, removeLeftovers, runOf } from './homes.ts';
import { livingRuns } from './presence.ts';

const nowSeconds = 1_800_000_000;
const deadSeconds = 600;

let server: RunningServer;
let wire: Wire;
beforeAll(async () => {
  server = await startServer('documented-3.4');
  wire = await openWire({ ...server, user: 'root', password: '', timeoutMs: 10_000 });
});
afterAll(async () => {
  wire.close();
  await server.close();
});

async function databases(): Promise<readonly (string | null | undefined)[]> {
  const answer = await wire.ask('SHOW DATABASES');
  return answer.kind === 'rows' ? answer.rows.map(([name]) => name) : [];
}

async function beginRun(
  seconds: number,
): Promise<{ readonly homes: ReturnType<typeof newHomes>; readonly home: string }> {
  const homes = newHomes(seconds);
  await homes.sign(wire, seconds);
  const home = homes.next();
  await wire.ask(`CREATE DATABASE ${home}`);
  return { homes, home };
}

async function removeDead(killed: readonly string[] = []) {
  const names = await databasesOf(wire);
  return removeLeftovers(wire, names, await livingRuns(wire, names, nowSeconds, killed));
}

test('a run removes what killed runs have left, and nothing of the living or of others', async () => {
  for (const name of ['tabletproof_notes', 'tabletproof_1', 'shop']) await wire.ask(`CREATE DATABASE ${name}`);
  const killed = await beginRun(nowSeconds - 2 * deadSeconds);
  const living = await beginRun(nowSeconds - 2 * deadSeconds);
  await living.homes.sign(wire, nowSeconds - deadSeconds / 2);
  const before = await databases();
  const { removed, kept } = await removeDead();
  expect(kept).toEqual([]);
  expect(removed).toHaveLength(2);
  expect(removed).toContain(killed.home);
  expect(removed.every((name) => name.startsWith(killed.homes.prefix))).toBe(true);
  expect(await databases()).toEqual(before.filter((name) => !removed.includes(name ?? '')));
  await living.homes.clear(wire);
  expect((await databases()).filter((name) => runOf(name ?? '') !== undefined)).toEqual([]);
  expect(await databases()).toEqual(expect.arrayContaining(['tabletproof_notes', 'tabletproof_1', 'shop']));
});

test('what a run has left that is known to be killed goes at once', async () => {
  const [killed, living] = [await beginRun(nowSeconds), await beginRun(nowSeconds)];
  await removeDead([killed.homes.prefix]);
  expect(await databases()).not.toContain(killed.home);
  expect(await databases()).toContain(living.home);
});
