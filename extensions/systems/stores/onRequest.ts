/**
 * Lists the scenarios that a default run leaves out, since the rest of the run catches what they catch: each adds
 * less than one in 500 generated flaws. They still run when `--scenario` names them. `tools/chooseScenarios.ts` repeats
 * the choice.
 */

import { isLibrary } from './driver/library.ts';
import type { Store } from './driver/store.ts';
import type { Fault } from './faults/fault.ts';
import type { StoreGoal } from './goals/shorthands.ts';

/** A power loss is also a crash, and a damaged file is followed by an empty disk, so those faults stand in for these. */
export const needlessWithDiskFaults: readonly string[] = [
  'lost-disk-thrice-idle',
  'lost-disk-thrice-load',
  'partition-spreads-load',
  'crash-follower-thrice-idle',
  'crash-follower-thrice-load',
  'crash-majority-thrice-idle',
  'crash-majority-thrice-load',
  'crash-all-thrice-idle',
  'crash-all-thrice-load',
  'crash-node-thrice-idle',
  'crash-node-thrice-load',
  'crash-leader-thrice-idle',
  'crash-leader-thrice-load',
  'crash-spreads-idle',
  'crash-spreads-load',
  'disk-full-follower-thrice-idle',
  'disk-full-follower-thrice-load',
  'disk-full-majority-thrice-idle',
  'disk-full-node-thrice-load',
  'disk-full-leader-thrice-load',
  'disk-full-spreads-load',
  'lost-disks-in-turn-idle',
  'lost-disks-in-turn-load',
  'freeze-follower-thrice-idle',
  'freeze-follower-thrice-load',
  'freeze-node-thrice-load',
  'freeze-leader-thrice-load',
  'partition-follower-thrice-idle',
  'partition-follower-thrice-load',
  'partition-node-thrice-load',
  'partition-leader-thrice-load',
  'power-all-thrice-load',
  'power-node-thrice-load',
];

/** Most of these are under load, as the table's faults and the random scenarios are. A shutdown also ends with a crash. */
export const needlessWithoutDiskFaults: readonly string[] = [
  'partition-spreads-load',
  'crash-follower-thrice-idle',
  'crash-follower-thrice-load',
  'crash-majority-thrice-idle',
  'crash-all-thrice-load',
  'crash-node-thrice-idle',
  'crash-node-thrice-load',
  'crash-leader-thrice-idle',
  'crash-leader-thrice-load',
  'freeze-node-thrice-load',
  'freeze-leader-thrice-idle',
  'partition-follower-thrice-load',
  'partition-node-thrice-load',
  'partition-leader-thrice-load',
];

/**
 * The kit itself refuses the writes to a stopped library, and its only node crashes three times under load in another
 * scenario. `testing/generated/libraries.long.test.ts` shows that no generated flaw needs these.
 */
const needlessForLibraries: readonly string[] = ['crash-too-many', 'crash-spreads-load'];

/** The choice was made for stores with these faults. One that lacks any of them keeps all its scenarios. */
const usualFaults = ['partition', 'rolling-restart'];
const diskFaults = ['power', 'disk-full', 'corruption'];

function needlessFor(driver: Store, offered: readonly Fault[]): readonly string[] {
  if (isLibrary(driver)) return needlessForLibraries;
  const hasAll = (names: readonly string[]) => names.every((name) => offered.some((fault) => fault.name === name));
  if (!hasAll(usualFaults)) return [];
  return hasAll(diskFaults) ? needlessWithDiskFaults : needlessWithoutDiskFaults;
}

/** Marks the goals of those scenarios. */
export function withOnRequest(
  goals: readonly StoreGoal[],
  offered: readonly Fault[],
  driver: Store,
): readonly StoreGoal[] {
  const needless = needlessFor(driver, offered);
  const isNeedless = ({ scenarios }: StoreGoal) => scenarios.every(({ id }) => needless.includes(id));
  return goals.map((goal) => (isNeedless(goal) ? { ...goal, isOnRequest: true } : goal));
}
