import { expect, test } from 'vitest';
import { computeNode, ONE, OTHER } from '../../testing/computeNode.ts';
import { statusCodes } from '../../wire/messages/common.ts';
import * as Lake from '../../wire/messages/lake.ts';

/** Versions 2 and 3 were committed at 100 s and 200 s. Transaction 3 is written, and not yet published. */
async function loaded(isBundled: boolean) {
  const node = await computeNode(isBundled);
  await node.load(1, 2);
  await node.load(2, 3);
  await node.write(node.own(3));
  const tablets = [ONE, OTHER].map((tabletId) => ({ tabletId }));
  const usual = { tablets, minRetainVersion: 3, graceSeconds: 201, oldestActiveId: 3, deletesLogs: true, isBundled };
  const vacuum = async (changed: Lake.VacuumRequest = {}) =>
    Lake.vacuumResponse.decode(await node.ask('vacuum', Lake.vacuumRequest.encode({ ...usual, ...changed })));
  return { ...node, vacuum };
}

test.each<[string, boolean, Lake.VacuumRequest, number, string]>([
  ['as usual', false, {}, 3, '1_3 2_3'],
  ['as usual', true, {}, 3, '0_3'],
  ['too early', false, { graceSeconds: 200 }, 2, '1_1 1_2 1_3 2_1 2_2 2_3'],
  ['too early', true, { graceSeconds: 200 }, 2, '0_1 0_2 0_3'],
  ['with a retained version', false, { retained: [2] }, 3, '1_2 1_3 2_2 2_3'],
  ['with a retained version', true, { retained: [2] }, 3, '0_2 0_3'],
  ['with the wrong flag', false, { isBundled: true }, 3, '1_2 1_3 2_2 2_3'],
  ['with the wrong flag', true, { isBundled: false }, 3, '0_1 0_2 0_3'],
  ['of one tablet', false, { tablets: undefined, tabletIds: [ONE] }, 3, '1_3 2_1 2_2 2_3'],
  ['of one tablet', true, { tablets: [{ tabletId: ONE }] }, 3, '0_3'],
  ['below what was vacuumed', true, { tablets: [{ tabletId: ONE, minVersion: 4 }] }, 2, '0_1 0_2 0_3'],
])('a vacuum %s, with file bundling %s, leaves the right versions', async (_, isBundled, changed, version, left) => {
  const { vacuum, stored } = await loaded(isBundled);

  expect(await vacuum(changed)).toMatchObject({ status: { code: statusCodes.ok }, version });
  expect((await stored('meta')).join(' ').replaceAll('.meta', '')).toBe(left);
});

test.each<[boolean, Lake.VacuumRequest, readonly string[], boolean]>([
  [false, {}, ['1_3.log', '2_3.log'], true],
  [true, {}, ['3.logs'], true],
  [true, { graceSeconds: 1 }, ['3.logs'], true],
  [true, { oldestActiveId: 4, deletesLogs: false }, ['1.logs', '2.logs', '3.logs'], true],
  [false, { oldestActiveId: 4, tablets: [{ tabletId: ONE }] }, [], false],
  [true, { oldestActiveId: 4 }, [], false],
])(
  'logs go below the oldest active transaction, and a load with them (%#)',
  async (isBundled, changed, left, lives) => {
    const { vacuum, stored, publish } = await loaded(isBundled);

    await vacuum(changed);

    expect(await stored('log')).toEqual(left);
    expect((await publish(3, 4)).status.code).toBe(lives ? statusCodes.ok : statusCodes.notFound);
  },
);

test.each<[Lake.VacuumRequest, number]>([
  [{ graceSeconds: 0 }, statusCodes.invalidArgument],
  [{ minRetainVersion: 0 }, statusCodes.invalidArgument],
  [{ tablets: [] }, statusCodes.invalidArgument],
  [{ retained: [9] }, statusCodes.notFound],
])('a vacuum with %o is refused, and removes nothing', async (changed, code) => {
  const { vacuum, stored } = await loaded(true);

  expect((await vacuum(changed)).status.code).toBe(code);
  expect([...(await stored('meta')), ...(await stored('log'))]).toHaveLength(6);
});

test('the frontend is told the oldest version of each tablet, and a comparison what was asked', async () => {
  const { vacuum, orders } = await loaded(true);

  expect((await vacuum()).tablets).toEqual([ONE, OTHER].map((tabletId) => ({ tabletId, minVersion: 3 })));
  expect(orders).toEqual([
    { verb: 'vacuum below version 3', terms: { GraceTimestamp: 201, FileBundling: true, DeletesLogs: true } },
  ]);
});
