import { expect, test } from 'vitest';
import { newCopy, withRowset } from '../../../model/replication/copies.ts';
import { holding, threeMachines } from '../testing/machines.ts';
import { alter } from './alter.ts';
import { Tablet } from './tablet.ts';

/** Alters up to the version 3, into a tablet that a load has given the version 4 meanwhile. */
async function altered(...versions: readonly number[]): Promise<Tablet> {
  const {
    machines: [machine],
    lifeOf,
  } = threeMachines();
  const { identity, disk } = holding(machine, ...versions);
  const shadow = new Tablet(
    { ...identity, tabletId: 8 },
    disk,
    withRowset(newCopy(0), { first: 4, last: 4, loads: ['v4'] }),
  );
  machine.storage.tablets.set(8, Object.assign(shadow, { isReady: false }));
  await alter(lifeOf(machine), { baseTabletId: 7, tabletId: 8, version: 3 });
  return shadow;
}

test.each([[[2, 3]], [[2, 3, 4]]])(
  'from a base with the versions %j, the new tablet gets each row once',
  async (versions) => {
    expect((await altered(...versions)).rowsAt(4)).toEqual(['v2', 'v3', 'v4']);
  },
);

test.each([
  [[2], 'less than request_version'],
  [[3], 'capture consistent versions failed'],
])('a base with the versions %j fails the task', async (versions, message) => {
  await expect(altered(...versions)).rejects.toThrow(message);
});
