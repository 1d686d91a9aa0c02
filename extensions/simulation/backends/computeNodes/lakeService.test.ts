import { expect, test } from 'vitest';
import { computeNode, ONE, OTHER } from '../../testing/computeNode.ts';
import * as Lake from '../../wire/messages/lake.ts';
import * as Star from '../../wire/messages/starManager.ts';

const [one, both] = [{ tabletIds: [ONE] }, { tabletIds: [ONE, OTHER] }];
const [separate, combined] = [{ transactions: [{ id: 2 }] }, { transactions: [{ id: 2, hasCombinedLog: true }] }];
const abort = (request: Parameters<typeof Lake.abortRequest.encode>[0]) =>
  ['abort_txn', Lake.abortRequest.encode({ ...one, ...request })] as const;
const deleteLogs = (request: Omit<Parameters<typeof Lake.deleteLogsRequest.encode>[0], 'tabletIds'>) =>
  ['delete_txn_log', Lake.deleteLogsRequest.encode({ ...one, ...request })] as const;
const deleteTablets = (request: typeof one) => ['delete_tablet', Lake.deleteTabletsRequest.encode(request)] as const;

// One load is published, and one is only written. So there are 4 versions, 2 logs and 4 segments; with bundling 2, 2 and 4.
test.each<[readonly [string, Buffer], boolean, readonly number[]]>([
  [abort({ ...separate, skipsCleanUp: false }), false, [4, 1, 3]],
  [abort({ transactionIds: [2], skipsCleanUp: false }), false, [4, 1, 3]],
  [abort({ ...combined, skipsCleanUp: false }), true, [2, 1, 2]],
  [abort({ ...separate, skipsCleanUp: true }), false, [4, 2, 4]],
  [abort(separate), false, [4, 2, 4]],
  [deleteLogs(separate), false, [4, 1, 4]],
  [deleteLogs({ transactionIds: [2] }), false, [4, 1, 4]],
  [deleteLogs(combined), true, [2, 1, 4]],
  [deleteLogs(separate), true, [2, 2, 4]],
  [deleteTablets(one), false, [2, 1, 2]],
  [deleteTablets(one), true, [2, 2, 2]],
  [deleteTablets(both), true, [1, 0, 0]],
  // A frontend packs its lists of numbers.
  [['delete_tablet', Buffer.from('0a020102', 'hex')], false, [0, 0, 0]],
  [['drop_table', Lake.dropTableRequest.encode({ tabletId: ONE })], true, [0, 0, 0]],
  // Its path is `s3://lake/other`.
  [['drop_table', Buffer.concat([Buffer.of(8, ONE, 18, 15), Buffer.from('s3://lake/other')])], false, [0, 0, 0]],
  [['drop_tablet_cache', Buffer.of()], false, [4, 2, 4]],
])('a request removes what it names, and no more (%#)', async ([method, body], isBundled, left) => {
  const { service, own, load, write, stored } = await computeNode(isBundled);
  await load(1, 2);
  await write(own(2));

  expect(await service.answer(method, body)).toBeDefined();
  expect([await stored('meta'), await stored('log'), await stored('data')].map(({ length }) => length)).toEqual(left);
});

test('a folder is listed beyond its first page', { tags: 'long' }, async () => {
  const { folder } = (await computeNode(false, 's3')).one;
  for (let nth = 0; nth <= 1_000; nth += 1) await folder.write(`data/${nth}`, []);

  expect(new Set(await folder.names('data/')).size).toBe(1_001);
});

test('a worker takes shards, and tells of a method that it does not know', async () => {
  const { call, notOffered } = await computeNode();

  expect(Star.workerResponse.decode(await call(Star.starMethods.addShard, Buffer.of()))).toEqual({ status: {} });
  await expect(call('/staros.Starlet/WriteCache', Buffer.of())).rejects.toThrow();
  expect(notOffered).toEqual(['the method /staros.Starlet/WriteCache']);
});
