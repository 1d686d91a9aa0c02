/**
 * Lists the extra scenarios that a default run leaves out, since the rest of the run catches what they catch: each adds
 * less than one in 500 generated flaws. They still run when `--scenario` names them. `tools/chooseScenarios.ts` repeats
 * the choice.
 */

import type { Fault } from './faults/fault.ts';
import type { StoreGoal } from './goals/shorthands.ts';

/** A power loss is also a crash, and a damaged file is followed by an empty disk, so those faults stand in for these. */
export const needlessWithDiskFaults: readonly string[] = [
  'a disk is lost three times, idle',
  'a disk is lost three times, under load',
  'a node is cut off three times, under load',
  'crash of a follower, idle',
  'crash of a follower, under load',
  'crash of a majority, idle',
  'crash of a majority, under load',
  'crash of all nodes, idle',
  'crash of all nodes, under load',
  'crash of one node, idle',
  'crash of one node, under load',
  'crash of the leader, idle',
  'crash of the leader, under load',
  'crash spreads to all nodes, idle',
  'crash spreads to all nodes, under load',
  'disk-full of a follower, idle',
  'disk-full of a follower, under load',
  'disk-full of a majority, idle',
  'disk-full of one node, under load',
  'disk-full of the leader, under load',
  'disk-full spreads to all nodes, under load',
  'disks are lost in turn, idle',
  'disks are lost in turn, under load',
  'freeze of a follower, idle',
  'freeze of a follower, under load',
  'freeze of one node, under load',
  'freeze of the leader, under load',
  'partition of a follower, idle',
  'partition of a follower, under load',
  'partition of one node, under load',
  'partition of the leader, under load',
  'power of all nodes, under load',
  'power of one node, under load',
];

/** Most of these are under load, as the table's faults and the random scenarios are. A shutdown also ends with a crash. */
export const needlessWithoutDiskFaults: readonly string[] = [
  'a node is cut off three times, under load',
  'crash of a follower, idle',
  'crash of a follower, under load',
  'crash of a majority, idle',
  'crash of all nodes, under load',
  'crash of one node, idle',
  'crash of one node, under load',
  'crash of the leader, idle',
  'crash of the leader, under load',
  'freeze of one node, under load',
  'freeze of the leader, idle',
  'partition of a follower, under load',
  'partition of one node, under load',
  'partition of the leader, under load',
];

/** The choice was made for stores with these faults. One that lacks any of them keeps all its scenarios. */
const usualFaults = ['partition', 'rolling-restart'];
const diskFaults = ['power', 'disk-full', 'corruption'];

/** Marks the goals of those scenarios. */
export function withOnRequest(goals: readonly StoreGoal[], offered: readonly Fault[]): readonly StoreGoal[] {
  const hasAll = (names: readonly string[]) => names.every((name) => offered.some((fault) => fault.name === name));
  if (!hasAll(usualFaults)) return goals;
  const needless = hasAll(diskFaults) ? needlessWithDiskFaults : needlessWithoutDiskFaults;
  const isNeedless = ({ isExtra, scenarios }: StoreGoal) =>
    isExtra === true && scenarios.every(({ name }) => needless.includes(name));
  return goals.map((goal) => (isNeedless(goal) ? { ...goal, isOnRequest: true } : goal));
}
