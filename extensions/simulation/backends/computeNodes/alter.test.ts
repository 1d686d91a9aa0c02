import { expect, test } from 'vitest';
import { computeNode, ONE, OTHER, transaction } from '../../testing/computeNode.ts';
import * as Lake from '../../wire/messages/lake.ts';
import { alterMetadata, rewrite } from './alter.ts';
import { removeLogs } from './vacuum.ts';

const JOB = 5;

/** ONE has a row at version 2, and a job is to fill OTHER from it. */
async function beforeJob() {
  const node = await computeNode();
  const worker = { tablet: async (id: number) => (id === ONE ? node.one : node.other) };
  await node.write(transaction(1)).then(() => node.publish(1, 2, { tabletIds: [ONE] }));
  const fill = () => rewrite(worker, { baseTabletId: ONE, tabletId: OTHER, version: 2, transactionId: JOB });
  const keep = async (id: number, version: number) => {
    const request = { tabletIds: [OTHER], versions: [version], transactions: [transaction(id)] };
    return Lake.publishLogResponse.decode(
      await node.ask('publish_log_version_batch', Lake.publishLogsRequest.encode(request)),
    );
  };
  const finish = (version: number) => node.publish(JOB, version, { tabletIds: [OTHER], baseVersion: 1 });
  return { ...node, worker, fill, keep, finish };
}

test('a new tablet gets the rewritten rows, and those of the loads during its job', async () => {
  const { fill, write, keep, finish, other, stored } = await beforeJob();
  await fill().then(() => write(transaction(6)));
  expect([await keep(6, 3), await keep(6, 3), await keep(7, 4)]).toEqual([{}, {}, { failed: [OTHER] }]);
  await removeLogs(other.folder, JOB);

  expect([await finish(4), await finish(4)]).toMatchObject([{ status: { code: 0 } }, { status: { code: 0 } }]);
  expect(await other.rowsAt(4)).toEqual([`row 1 of ${ONE}`, `row 6 of ${OTHER}`]);
  expect(await stored('log')).toEqual(['1_6.log']);
});

test('a job is not published without its own log, or without that of a load', async () => {
  const { fill, finish, other } = await beforeJob();
  await fill();
  expect((await finish(4)).status.message).toMatch(/Not found: .*3\.vlog/);
  await removeLogs(other.folder, JOB + 1);
  expect((await finish(3)).status.message).toMatch(/Not found: .*5\.log/);
});

test('a rewrite fails when its version of the old tablet is gone', async () => {
  const { fill, one } = await beforeJob();
  await one.folder.remove(await one.objectsAt(2));
  await expect(fill()).rejects.toThrow('Not found');
});

test('a change of metadata, and the empty transaction of a job, keep the rows', async () => {
  const { worker, publish, one } = await beforeJob();
  await alterMetadata(worker, { tablets: [{ tabletId: ONE }], transactionId: JOB });
  await publish(JOB, 3, { tabletIds: [ONE] });
  await publish(JOB, 4, { tabletIds: [ONE], transactions: [{ id: -1 }] });
  expect(await one.rowsAt(4)).toEqual([`row 1 of ${ONE}`]);
});
