import { expect, test } from 'vitest';
import { createShelf } from '../../../../adapters/objects/shelf.ts';
import { StoreFaults } from '../storeFaults.ts';
import { FileService } from './fileService.ts';
import { storeAccess } from './store.ts';

const [DONE, MISSING, DENIED, EXISTS, TIMED_OUT] = ['\x00', '\x01', '\x02', '\x03', '\x04'];

async function service() {
  const [shelf, faults, unknown] = [createShelf(), new StoreFaults(), new Set<string>()];
  /** How many objects there are at each moment at which time passes. */
  const seen: number[] = [];
  const files = new FileService({
    shelf,
    faults,
    beforeFetch: () => undefined,
    takeTime: () => void seen.push(shelf.keys().length),
    onNotOffered: (what) => unknown.add(what),
  });
  const { bucket, endpoint, accessKey, secretKey } = storeAccess;
  const ask = async (operation: string, key: string, body = '', secret: string = secretKey) =>
    String(await files.answer([operation, key, bucket, endpoint, accessKey, secret].join('\t'), Buffer.from(body)));
  await ask('mkdirs', 'a');
  for (const key of ['a/1', 'a/b/2', 'a/b/3', 'ab']) await ask('put', key, 'xy');
  return { shelf, faults, unknown, seen, ask };
}

test.each([
  ['stat', 'a/1', `${DONE}a/1\t2`],
  ['stat', 'a/b', `${DONE}a/b/\t0`],
  ['list', 'a', `${DONE}a/1\t2\na/b/\t0`],
  ['get', 'a/b/2', `${DONE}xy`],
  ['delete', 'a', DENIED],
  ['create', 'a/2', DONE],
  ['create', 'a/1', EXISTS],
  ['overwrite', 'a/1', DONE],
  ['overwrite', 'a/b', EXISTS],
  ['mkdirs', 'a/b', DONE],
  ['mkdirs', 'a/1', EXISTS],
  ['mkdirs', 'a/1/c', EXISTS],
  ...['stat', 'list', 'get', 'deleteAll'].map((operation) => [operation, 'b', MISSING]),
])('%s of %s is answered as by S3A', async (operation, key, reply) => {
  expect(await (await service()).ask(operation, key)).toBe(reply);
});

test('a deletion fails at its nth file, and the next one removes the rest of the folder alone', async () => {
  const { ask, faults, shelf } = await service();
  faults.arm('delete', 2);

  expect([await ask('deleteAll', 'a'), shelf.keys()]).toEqual([DENIED, ['a/b/2', 'a/b/3', 'ab']]);
  expect([await ask('deleteAll', 'a'), shelf.keys()]).toEqual([DONE, ['ab']]);
});

test('a folder goes in batches of 250 keys, and nobody sees a part of one gone', async () => {
  const { ask, seen } = await service();
  for (let nth = 0; nth < 296; nth += 1) await ask('put', `a/c/${nth}`);
  seen.length = 0;

  expect([await ask('deleteAll', 'a'), seen]).toEqual([DONE, [301, 51, 51, 1]]);
});

test.each([
  [false, DENIED, undefined],
  [true, TIMED_OUT, 3],
])('a write that fails has taken effect only if it timed out (%s)', async (timesOut, reply, bytes) => {
  const { ask, faults, shelf } = await service();
  faults.arm('put', 1, timesOut);

  expect([await ask('put', 'c', 'xyz'), shelf.get('c')?.bytes.length]).toEqual([reply, bytes]);
  expect(await ask('put', 'c')).toBe(DONE);
});

test('a deletion that times out has removed its whole batch', async () => {
  const { ask, faults, shelf } = await service();
  faults.arm('delete', 2, true);

  expect([await ask('deleteAll', 'a'), shelf.keys()]).toEqual([TIMED_OUT, ['ab']]);
});

test('wrong keys, an unknown operation and a broken store are refused', async () => {
  const { ask, faults, unknown } = await service();

  expect([await ask('get', 'ab', '', 'wrong'), await ask('rename', 'ab')]).toEqual([DENIED, DENIED]);
  expect([...unknown]).toEqual(['the file operation rename']);
  faults.isBroken = true;
  expect(await ask('stat', 'ab')).toBe(DENIED);
});
