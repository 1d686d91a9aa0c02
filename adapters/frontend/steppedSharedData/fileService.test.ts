import { expect, test } from 'vitest';
import { createShelf } from '../../objects/shelf.ts';
import { StoreFaults } from '../sharedData/storeFaults.ts';
import { FileService } from './fileService.ts';
import { storeAccess } from './store.ts';

const [DONE, MISSING, DENIED] = ['\x00', '\x01', '\x02'];

async function service() {
  const [shelf, faults, unknown] = [createShelf(), new StoreFaults(), new Set<string>()];
  const files = new FileService({ shelf, faults, before: () => undefined, onNotOffered: (what) => unknown.add(what) });
  const { bucket, endpoint, accessKey, secretKey } = storeAccess;
  const ask = async (operation: string, key: string, body = '', secret: string = secretKey) =>
    String(await files.answer([operation, key, bucket, endpoint, accessKey, secret].join('\t'), Buffer.from(body)));
  await ask('mkdirs', 'a');
  for (const key of ['a/1', 'a/b/2', 'a/b/3', 'ab']) await ask('put', key, 'xy');
  return { shelf, faults, unknown, ask };
}

test.each([
  ['stat', 'a/1', `${DONE}a/1\t2`],
  ['stat', 'a/b', `${DONE}a/b/\t0`],
  ['list', 'a', `${DONE}a/1\t2\na/b/\t0`],
  ['get', 'a/b/2', `${DONE}xy`],
  ['delete', 'a', DENIED],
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

test('wrong keys, an unknown operation and a broken store are refused', async () => {
  const { ask, faults, unknown } = await service();

  expect([await ask('get', 'ab', '', 'wrong'), await ask('rename', 'ab')]).toEqual([DENIED, DENIED]);
  expect([...unknown]).toEqual(['the file operation rename']);
  faults.isBroken = true;
  expect(await ask('stat', 'ab')).toBe(DENIED);
});
