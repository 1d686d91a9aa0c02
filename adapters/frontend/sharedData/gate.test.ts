import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createS3Store } from '../../objects/s3/store.ts';
import { relay } from '../keeper/relay.ts';
import { Gate } from './gate.ts';
import { openStore } from './store.ts';

const FOLDER = 'id/meta/image/s1/';
const bytes = Buffer.from('content');

/** A gate before a store that has other keys, and a client that comes as a frontend does. */
async function gated() {
  const folder = mkdtempSync(join(tmpdir(), 'gate-'));
  const store = await openStore(undefined);
  const gate = new Gate(store.access);
  await gate.listen(join(folder, 'store'));
  const server = await relay({ host: '127.0.0.1', port: 0 }, { path: join(folder, 'store') });
  const address = server.address();
  const endpoint = `http://127.0.0.1:${typeof address === 'object' ? address?.port : 0}`;
  const through = (keys: Gate['keys']) => createS3Store({ ...store.access, ...keys, endpoint, attempts: 1 });
  const client = await through(gate.keys);
  onTestFinished(async () => {
    client.close();
    server.close();
    await Promise.all([gate.close(), store.close()]);
    rmSync(folder, { recursive: true });
  });
  const stored = async () => (await store.objects.list('')).map(({ key }) => key.replace(FOLDER, ''));
  const hanging = () => vi.waitUntil(() => gate.faults.isHanging, 60_000);
  return { gate, store, client, through, stored, hanging };
}

test('requests reach the store, but only with the keys of the gate', async () => {
  const { client, through, store, stored } = await gated();
  await client.put(`${FOLDER}a b+ü`, bytes);
  await client.copy(`${FOLDER}a b+ü`, `${FOLDER}c`);

  expect(await stored()).toEqual(['a b+ü', 'c']);
  expect(await client.list(FOLDER)).toHaveLength(2);
  expect(Buffer.from((await client.get(`${FOLDER}c`)) ?? [])).toEqual(bytes);
  await expect((await through(store.access)).list('')).rejects.toMatchObject({ fault: 'denied' });
});

test.each([
  ['fails', 'AccessDenied', ['', 'a']],
  ['passes', undefined, ['', 'a', 'b']],
] as const)('the second file hangs, and then %s; a folder does not count', async (fate, code, left) => {
  const { gate, client, stored, hanging } = await gated();
  gate.faults.arm('put', 2);
  await client.put(FOLDER, Buffer.of());
  await client.put(`${FOLDER}a`, bytes);
  const second = client.put(`${FOLDER}b`, bytes).catch((error: { code: string }) => error.code);
  await hanging();

  gate.faults.release(fate);

  expect(await second).toBe(code);
  expect(await stored()).toEqual(left);
});

test('a deletion hangs halfway, and is never finished for a frontend that was killed', async () => {
  const { gate, client, stored, hanging } = await gated();
  const keys = ['a', 'b', 'c'].map((name) => FOLDER + name);
  for (const key of keys) await client.put(key, bytes);
  gate.faults.arm('delete', 2);
  const deletion = expect(client.delete(keys)).rejects.toThrow();
  await hanging();

  gate.cutOff();

  await deletion;
  expect(await stored()).toEqual(['b', 'c']);
});

test('a broken store refuses snapshots, and still takes the data of tablets', async () => {
  const { gate, client, stored } = await gated();
  gate.faults.isBroken = true;

  await expect(client.put(`${FOLDER}a`, bytes)).rejects.toMatchObject({ fault: 'denied' });
  await client.put('id/db1/2/3/data', bytes);

  expect(await stored()).toEqual(['id/db1/2/3/data']);
});

test('a store that is held can be read, and changes only when it is let go', async () => {
  const { gate, client, stored } = await gated();
  await gate.hold();
  const put = client.put(`${FOLDER}a`, bytes);

  expect([await client.list(''), await client.list('')]).toEqual([[], []]);
  gate.letGo();
  await put;
  expect(await stored()).toEqual(['a']);
});
