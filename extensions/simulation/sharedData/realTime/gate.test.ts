import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createS3Store } from '../../../../adapters/objects/s3/store.ts';
import { type PlainRequest, sendSigned } from '../../../../adapters/objects/signedRequest.ts';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { relay } from '../../supervisor/relay.ts';
import { Gate } from './gate.ts';
import { scopedRequest } from './scope.ts';
import { openStore } from './store.ts';

const FOLDER = 'id/meta/image/s1/';
const bytes = Buffer.from('content');

/** A gate before a store that has other keys, and a client that comes as a frontend does. */
async function gated() {
  const folder = tempFolder();
  const store = await openStore(undefined);
  const gate = new Gate(store.access);
  gate.restrictTo('id/');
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
  });
  const stored = async () => (await store.objects.list('')).map(({ key }) => key.replace(FOLDER, ''));
  const hanging = () => vi.waitUntil(() => gate.faults.isHanging, 60_000);
  const send = (request: PlainRequest, bucket = store.access.bucket) =>
    sendSigned({ ...store.access, ...gate.keys, endpoint, bucket }, request);
  return { send, gate, store, client, through, stored, hanging };
}

test('requests reach the store, but only with the keys of the gate', { tags: 'long' }, async () => {
  const { client, through, store, stored } = await gated();
  await client.put(`${FOLDER}a b+ü`, bytes);
  await client.copy(`${FOLDER}a b+ü`, `${FOLDER}c`);

  expect(await stored()).toEqual(['a b+ü', 'c']);
  expect(await client.list(FOLDER)).toHaveLength(2);
  expect(Buffer.from((await client.get(`${FOLDER}c`)) ?? [])).toEqual(bytes);
  await expect((await through(store.access)).list(FOLDER)).rejects.toMatchObject({ fault: 'denied' });
});

test.each([
  ['fails', 'AccessDenied', ['', 'a']],
  ['passes', undefined, ['', 'a', 'b']],
] as const)(
  'the second file hangs, and then %s; a folder does not count',
  { tags: 'long' },
  async (fate, code, left) => {
    const { gate, client, stored, hanging } = await gated();
    gate.faults.arm('put', 2);
    await client.put(FOLDER, Buffer.of());
    await client.put(`${FOLDER}a`, bytes);
    const second = client.put(`${FOLDER}b`, bytes).catch((error: { code: string }) => error.code);
    await hanging();

    gate.faults.release(fate);

    expect(await second).toBe(code);
    expect(await stored()).toEqual(left);
  },
);

test('a deletion hangs halfway, and is never finished for a frontend that was killed', { tags: 'long' }, async () => {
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

  expect([await client.list(FOLDER), await client.list(FOLDER)]).toEqual([[], []]);
  gate.letGo();
  await put;
  expect(await stored()).toEqual(['a']);
});

test('objects outside the folder survive a frontend that deletes everything, and the user is told', async () => {
  const { gate, store, client, send, stored } = await gated();
  const others = ['id', 'id2/a', 'precious', 'x/id/db1/a'];
  const all = [...others, `${FOLDER}a`];
  for (const key of all) await store.objects.put(key, bytes);
  // For this fault the gate itself deletes the first keys of a batch.
  gate.faults.arm('delete', 3);

  await expect(client.delete(all)).rejects.toMatchObject({ fault: 'denied' });
  for (const key of [...all, '']) await send({ method: 'DELETE', key });

  expect(await stored()).toEqual(others);
  expect(gate.remarks()).toEqual([expect.stringMatching(/refused 6 .* POST: .* not "id"$/)]);
});

const asking = (method: string, key: string, query = ''): PlainRequest => ({
  method,
  key,
  query: [...new URLSearchParams(query)],
});
const copying = (source: string): PlainRequest => ({
  ...asking('PUT', 'id/copy'),
  headers: { 'x-amz-copy-source': source },
});
const deleting = (objects: string): PlainRequest => ({
  ...asking('POST', '', 'delete'),
  body: Buffer.from(`<Delete>${objects}</Delete>`),
});

test.each([
  ...['GET', 'HEAD', 'PUT'].map((method) => asking(method, 'precious')),
  ...['id/../precious', 'id/%2e%2e/precious', 'id/a\\b', 'id/.\t./precious', '/id/a', 'ID/a'].map((key) =>
    asking('PUT', key),
  ),
  ...['', 'prefix=id', 'prefix=id/../', 'prefix=id/&prefix=', 'prefix=id/&policy', 'uploads', 'location&acl'].map(
    (query) => asking('GET', '', query),
  ),
  ...['', 'lifecycle', 'policy&prefix=id/'].map((query) => asking('PUT', '', query)),
  ...['tabletproof/precious', 'other/id/a', '/tabletproof/id/%2E%2E/precious', 'tabletproof/id/%252e%252e/a'].map(
    copying,
  ),
  asking('POST', ''),
  asking('POST', 'precious', 'uploads'),
  asking('POST', 'id/a', 'delete'),
  asking('PUT', 'id/a', 'acl'),
  asking('MOVE', 'id/a'),
  deleting('<Object><Key>id/&#46;&#46;/precious</Key></Object>'),
])('$method $key $query $headers is refused', async (request) => {
  const { gate, store, send, stored } = await gated();
  await store.objects.put('precious', bytes);

  expect((await send(request)).status).toBe(403);
  expect([await stored(), gate.remarks().length]).toEqual([['precious'], 1]);
});

test('other buckets and the folder of an earlier scenario are closed', async () => {
  const { gate, send } = await gated();
  gate.restrictTo('next/');

  const replies = [send(asking('PUT', 'id/a')), send(asking('PUT', 'next/a'), 'other'), send(asking('PUT', 'next/a'))];

  expect((await Promise.all(replies)).map(({ status }) => status)).toEqual([403, 403, 200]);
});

test.each([
  [asking('HEAD', ''), 200],
  [asking('GET', '', 'location'), 200],
  [asking('HEAD', 'id'), 404],
  [asking('GET', '', 'list-type=2&delimiter=/&max-keys=2&prefix=id/&fetch-owner=false'), 200],
  [asking('POST', 'id/large', 'uploads'), 200],
  [deleting('<Object><Key>id/</Key></Object><Object><Key>id/a&amp;b</Key></Object>'), 200],
])('what a sound client asks is answered without a remark (%#)', async (request, status) => {
  const { gate, send } = await gated();

  expect([(await send(request)).status, gate.remarks()]).toEqual([status, []]);
});

test('a key that another parser might find in a bulk deletion does not reach the store', () => {
  const { body = Buffer.of(), query = [] } = deleting(
    '<Object><Key>id/a</Key></Object><object><Key>precious</Key></object>',
  );
  const head = { method: 'POST', path: '/b', bucket: 'b', key: undefined, headerNames: [], header: () => undefined };

  const sent = scopedRequest({ ...head, query, body, trailers: new Map() }, { bucket: 'b', folder: 'id/' });

  expect(String(sent.body).match(/<Key>.*<\/Key>/)?.[0]).toBe('<Key>id/a</Key>');
});
