import { expect, test } from 'vitest';
import { computeNode, ONE } from '../../testing/computeNode.ts';
import { statusCodes } from '../../wire/messages/common.ts';
import * as Lake from '../../wire/messages/lake.ts';

const usual = { partitionId: 3, tabletId: ONE, belowVersion: 3, graceSeconds: 101, oldestActiveId: 3 };

/** Versions 2 and 3 were committed at 100 s and 200 s. Transaction 3 is written, and not yet published. */
async function vacuumed(isBundled: boolean, changed: Lake.FullVacuumRequest) {
  const { load, write, own, ask, stored } = await computeNode(isBundled);
  await load(1, 2);
  await load(2, 3);
  await write(own(3));
  const answer = await ask('vacuum_full', Lake.fullVacuumRequest.encode({ ...usual, ...changed }));
  return {
    code: Lake.fullVacuumResponse.decode(answer).status.code,
    versions: (await stored('meta')).join(' ').replaceAll('.meta', ''),
    writers: (await stored('data')).map(([transaction]) => transaction).join(''),
    logs: await stored('log'),
  };
}

test.each<[boolean, Lake.FullVacuumRequest, Partial<Awaited<ReturnType<typeof vacuumed>>>]>([
  [true, {}, { code: statusCodes.ok, versions: '0_1 0_3', writers: '112233', logs: ['3.logs'] }],
  [false, {}, { versions: '1_1 1_3 2_3', writers: '112233' }],
  [true, { graceSeconds: 100 }, { versions: '0_1 0_2 0_3' }],
  [true, { retained: [2] }, { versions: '0_1 0_2 0_3' }],
  [true, { fromVersion: 3 }, { versions: '0_1 0_2 0_3' }],
  [true, { graceSeconds: 201 }, { versions: '0_1 0_3' }],
  [true, { graceSeconds: 201, belowVersion: 4 }, { versions: '0_1', writers: '33' }],
  [true, { graceSeconds: 0, oldestActiveId: 4 }, { versions: '0_1 0_2 0_3', writers: '1122', logs: [] }],
  [true, { oldestActiveId: 0 }, { code: statusCodes.invalidArgument, versions: '0_1 0_2 0_3' }],
])('with file bundling %s, a full vacuum with %o leaves %o', async (isBundled, changed, left) => {
  expect(await vacuumed(isBundled, changed)).toMatchObject(left);
});
