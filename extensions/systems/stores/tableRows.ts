/** Says which fixed scenarios make the table of a report full, and adds those that no check or fault needs for itself. */

import { asReplicated, asSharded } from './driver/design.ts';
import type { Store } from './driver/store.ts';
import { wasInForce } from './goals/goals.ts';
import { freeze, type StoreGoal, scenario, stop, write, writers } from './goals/shorthands.ts';
import type { FaultStep } from './goals/step.ts';
import { isLeaderless } from './state/quorum.ts';

const LEADER_CRASHES = 'the leader crashes under load';
const LEADER_FREEZES = 'the leader freezes under load';
const FOLLOWER_CRASHES = 'a follower crashes under load';

/**
 * By their names, in the order in which they begin. An operator asks for the first two. Then come those with several
 * recoveries, so that the last cluster to finish has a short one. A store has those that its design and its faults allow.
 */
export const tableScenarios: readonly string[] = [
  LEADER_CRASHES,
  "the leader's machine is lost",
  'the nodes are shut down in turn',
  'disks are full',
  'all nodes lose power under load',
  'all nodes crash under load',
  'a bit flips in a file of one node',
  'a disk is lost',
  'the leader is in the minority',
  'a node is cut off',
  LEADER_FREEZES,
  FOLLOWER_CRASHES,
];

const nameOf = ({ scenarios }: StoreGoal): string => scenarios[0]?.name ?? '';

function measuring(name: string, fault: string, step: FaultStep): StoreGoal {
  const scenarios = scenario(name, writers, step, write);
  return { properties: ['DU-1', 'WQ-12'], situation: wasInForce(fault), isOptional: true, scenarios };
}

/** The checks bring these faults only in succession, or not at all to a design that promises nothing during them. */
function lackingRows(names: readonly string[], driver: Store): readonly StoreGoal[] {
  if (asReplicated(driver) === undefined || asSharded(driver) !== undefined || driver.nodes.length === 1) return [];
  return [
    ...(names.includes(LEADER_CRASHES) ? [] : [measuring(LEADER_CRASHES, 'crash', stop('leader'))]),
    ...(isLeaderless(driver) ? [] : [measuring(FOLLOWER_CRASHES, 'crash', stop('follower1'))]),
    ...(driver.freeze ? [measuring(LEADER_FREEZES, 'freeze', freeze('leader'))] : []),
  ];
}

/** Gives the first goal of each such scenario its `tableRow`. */
export function withTableRows(given: readonly StoreGoal[], driver: Store): readonly StoreGoal[] {
  const goals = [...given, ...lackingRows(given.map(nameOf), driver)];
  const names = goals.map(nameOf);
  return goals.map((goal, nth) => {
    const place = tableScenarios.indexOf(nameOf(goal));
    if (place < 0 || goal.isExtra || names.indexOf(nameOf(goal)) < nth) return goal;
    // Without a leader, a cluster that has lost all nodes often waits for an operator, which costs a new one.
    const isLate = isLeaderless(driver) && nameOf(goal).startsWith('all nodes');
    return { ...goal, tableRow: isLate ? tableScenarios.indexOf(FOLLOWER_CRASHES) : place };
  });
}
