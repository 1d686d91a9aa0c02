import { describe, expect, test, vi } from 'vitest';
import { computeNode, ONE, OTHER, transaction } from '../../testing/computeNode.ts';
import { statusCodes } from '../../wire/messages/common.ts';

const fine = { status: { code: statusCodes.ok } };

describe.each([false, true])('with file bundling %s', (isBundled) => {
  test('a load is read from the store at its version, and not at the one before', async () => {
    const { other, load, publish } = await computeNode(isBundled);

    expect([await load(1, 2), await load(2, 3), await publish(2, 3)]).toEqual([fine, fine, fine]);
    expect(await Promise.all([1, 2, 3].map((version) => other.rowsAt(version)))).toEqual([
      [],
      ['row 1 of 2'],
      ['row 1 of 2', 'row 2 of 2'],
    ]);
  });

  test('the tablets share their objects only then, and the shared log stays', async () => {
    const { load, stored } = await computeNode(isBundled, 's3');
    await load(7, 2);

    expect([await stored('meta'), await stored('log')]).toEqual(
      isBundled ? [['0_1.meta', '0_2.meta'], ['7.logs']] : [['1_1.meta', '1_2.meta', '2_1.meta', '2_2.meta'], []],
    );
  });

  test('a log of the other kind is not found', async () => {
    const { write, publish } = await computeNode(isBundled);
    await write(transaction(1, { hasCombinedLog: !isBundled }));

    expect(await publish(1, 2)).toMatchObject({ failed: [ONE, OTHER], status: { code: statusCodes.notFound } });
  });

  test('a batch may begin with a transaction that was published alone', async () => {
    const { one, own, load, write, publish } = await computeNode(isBundled);
    await load(1, 2);
    await write(own(2));

    expect(await publish(2, 3, { baseVersion: 1, transactions: [own(1), own(2)] })).toEqual(fine);
    expect(await one.rowsAt(3)).toEqual(['row 1 of 1', 'row 2 of 1']);
  });
});

test('a version of which an object is gone cannot be read', async () => {
  const { one, load } = await computeNode();
  await load(1, 2);
  const { segments } = await one.get(2);

  await one.folder.remove(segments);

  await expect(one.rowsAt(2)).rejects.toThrow(`Not found: id/db1/2/3/${segments}`);
});

test('nothing is published without its log unless by force, nor for a tablet that the star manager does not know', async () => {
  const { publish, notOffered } = await computeNode();

  expect(await publish(1, 2)).toMatchObject({ status: { message: expect.stringMatching(/\.log$/) } });
  expect(await publish(1, 2, { transactions: [transaction(1, { isForced: true })] })).toEqual(fine);
  expect(await publish(1, 2, { tabletIds: [7] })).toMatchObject({
    failed: [7],
    status: { message: 'failed to get shard 7: not exist' },
  });
  expect(notOffered).toEqual([]);
});

test('a version that is left to another node, and that none bundles, is acknowledged and lost', async () => {
  const { one, own, write, publish } = await computeNode();
  await write(own(1));

  expect(await publish(1, 2, { isAggregated: true })).toEqual(fine);
  expect(await one.find(2)).toBeUndefined();
});

test('a bundle fails if no node hands a version over', async () => {
  const { own, write, publish } = await computeNode(true);
  await write(own(1));

  expect(await publish(1, 2, { isAggregated: false })).toMatchObject({ status: { code: statusCodes.internalError } });
});

test('a bundle that leaves a tablet out makes it unreadable', async () => {
  const { other, own, write, publish } = await computeNode(true);
  await write(own(1));

  expect(await publish(1, 2, { tabletIds: [ONE] })).toEqual(fine);
  await expect(other.rowsAt(2)).rejects.toMatchObject({ code: statusCodes.corruption });
});

test('after a restore, a version of the former cluster is not taken for that of a transaction with the same id', async () => {
  const { one, load, publish } = await computeNode();
  await load(1, 2);

  expect(await publish(1, 2, { transactions: [transaction(1, { globalId: 5n })] })).toMatchObject({ failed: [1, 2] });
  expect([await load(2, 2), await one.rowsAt(2)]).toEqual([fine, ['row 2 of 1']]);
});

test('a batch must have one transaction for each version', async () => {
  const { own, write, publish } = await computeNode();
  for (const id of [1, 2]) await write(own(id));

  expect(await publish(2, 2, { transactions: [own(1), own(2)] })).toMatchObject({ failed: [ONE, OTHER] });
});

test('a transaction of several statements is named as unknown', async () => {
  const { publish, notOffered } = await computeNode();

  await publish(1, 2, { tabletIds: [ONE], transactions: [transaction(1, { loadIds: [{}] })] });

  expect(notOffered).toEqual(['a transaction of several statements']);
});

test('a publication that is held fails after its timeout, or goes on when it is let go', async () => {
  const { own, write, publish, publications, clock } = await computeNode();
  await write(own(1));
  publications.hold(true);
  const begun = async () => {
    const answer = publish(1, 2, { tabletIds: [ONE], timeoutMs: 5_000 });
    await vi.waitUntil(() => clock.nextMs === clock.nowMs + 5_000);
    return { answer };
  };

  const first = await begun();
  clock.nowMs += 5_000;
  clock.fire();
  const second = await begun();
  publications.hold(false);

  expect([await first.answer, await second.answer]).toMatchObject([{ status: { code: statusCodes.timeout } }, fine]);
});
