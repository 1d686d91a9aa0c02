/** Says which fixed scenarios make the table of a report full, and adds those that no check or fault needs for itself. */

import { asSharded } from './driver/design.ts';
import type { Store } from './driver/store.ts';
import type { Fault } from './faults/fault.ts';
import { placesOf, stepsOf, wasInForce } from './goals/goals.ts';
import { awaitAnswer, findWorstLoss, heal, type StoreGoal, scenario, write, writers } from './goals/shorthands.ts';
import type { NodeRef, StoreStep } from './goals/step.ts';
import { isLeaderless, toleratedOutages } from './state/quorum.ts';

/** The faults that hit each role, with the words for that in the name of a scenario. */
const verbs = new Map([
  ['crash', 'crashes'],
  ['freeze', 'freezes'],
  ['partition', 'is cut off'],
]);

/**
 * By their ids, in the order in which they begin. What needs no fault comes first: ordinary use, and a reopening. No
 * setting helps data that lies in no volume, so that must show before any other loss. An operator asks for the next two.
 * An empty disk can cost all data, and is never repeated. Then come the short ones, so that a run with little time has
 * met every fault. A store has those that its design and its faults allow.
 */
export const tableScenarios: readonly string[] = [
  'ordinary-use',
  'recreate-all',
  'rolling-restart-all',
  'crash-leader',
  'lost-leader-machine',
  'crash-each',
  'empty-disk-at-once',
  'partition-minority-leader',
  'freeze-leader',
  'power-all',
  'crash-all',
  'second-process-closed',
  'corruption-flip',
  'disk-full-leader',
  'disk-full-all',
  'partition-each',
  'freeze-each',
  'crash-follower',
  'lost-disk',
];

/** Without a leader, a cluster that has lost all nodes often waits for an operator, which costs a new one. */
const lastWithoutLeader = ['power-all', 'crash-all'];
const needingLeader = [
  'crash-leader',
  'lost-leader-machine',
  'partition-minority-leader',
  'freeze-leader',
  'disk-full-leader',
];

const idOf = ({ scenarios }: StoreGoal): string => scenarios[0]?.id ?? '';

function placeOf(id: string, driver: Store): number | undefined {
  if (!tableScenarios.includes(id)) return undefined;
  if (isLeaderless(driver) && needingLeader.includes(id)) return undefined;
  return isLeaderless(driver) && lastWithoutLeader.includes(id) ? tableScenarios.length : tableScenarios.indexOf(id);
}

/**
 * Each fault hits each role. Where roles are unknown it hits each node of one cluster, since a node keeps its role
 * until it is hit, whereas another cluster may have another leader.
 */
function roleGoals({ name, actions: [action] }: Fault, driver: Store): readonly StoreGoal[] {
  const verb = verbs.get(name);
  if (verb === undefined || action === undefined || driver.nodes.length === 1) return [];
  if (name === 'partition' && asSharded(driver)?.replicas === 1) return [];
  const measure = (node: NodeRef) => [writers, stepsOf(action.name)(node), write, awaitAnswer, findWorstLoss];
  const goal = (target: string, title: string, steps: readonly StoreStep[]): StoreGoal => ({
    properties: ['DU-1', 'WQ-12'],
    situation: wasInForce(name),
    isOptional: true,
    scenarios: scenario(`${name}-${target}`, title, ...steps),
  });
  if (isLeaderless(driver)) {
    const steps = placesOf(driver).flatMap((node) => [heal, ...measure(node)]);
    return [goal('each', `each node ${verb} in turn`, steps.slice(1))];
  }
  // A follower's long outages give its rows, but for that of the crash, which the table should have early.
  const hasLongOutage = toleratedOutages(driver) > 0 && name !== 'crash';
  const follower = goal('follower', `a follower ${verb} under load`, measure('follower1'));
  return [
    // The fault `partition` has the leader's scenario itself.
    ...(name === 'partition' ? [] : [goal('leader', `the leader ${verb} under load`, measure('leader'))]),
    ...(hasLongOutage ? [] : [follower]),
  ];
}

/** Adds the goals that the table still lacks, and gives the first goal of each of its scenarios a `tableRow`. */
export function withTableRows(
  given: readonly StoreGoal[],
  offered: readonly Fault[],
  driver: Store,
): readonly StoreGoal[] {
  const known = given.map(idOf);
  const lacking = offered.flatMap((fault) => roleGoals(fault, driver)).filter((goal) => !known.includes(idOf(goal)));
  const goals = [...given, ...lacking];
  const ids = goals.map(idOf);
  return goals.map((goal, nth) => {
    const tableRow = placeOf(idOf(goal), driver);
    return tableRow === undefined || goal.isExtra || ids.indexOf(idOf(goal)) < nth ? goal : { ...goal, tableRow };
  });
}
