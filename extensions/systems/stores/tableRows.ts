/** Says which fixed scenarios make the table of a report full, and adds those that no check or fault needs for itself. */

import { asReplicated, asSharded } from './driver/design.ts';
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
 * By their names, in the order in which they begin. An operator asks for the first two. Then come the short ones, so that
 * a run with little time has met every fault. A store has those that its design and its faults allow.
 */
export const tableScenarios: readonly string[] = [
  'the leader crashes under load',
  "the leader's machine is lost",
  'each node crashes in turn',
  'the leader is in the minority',
  'the nodes are shut down in turn',
  'the leader freezes under load',
  'all nodes lose power under load',
  'all nodes crash under load',
  'a bit flips in a file of one node',
  "the leader's disk is full",
  'every disk is full',
  'each node is cut off in turn',
  'each node freezes in turn',
  'a follower crashes under load',
  'a disk is lost',
];

const nameOf = ({ scenarios }: StoreGoal): string => scenarios[0]?.name ?? '';

function placeOf(name: string, driver: Store): number | undefined {
  const place = tableScenarios.indexOf(name);
  if (place < 0 || !isLeaderless(driver)) return place < 0 ? undefined : place;
  // Without a leader, a cluster that has lost all nodes often waits for an operator, which costs a new one.
  if (name.startsWith('all nodes')) return tableScenarios.length;
  return name.startsWith('the leader') ? undefined : place;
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
  const goal = (title: string, steps: readonly StoreStep[]): StoreGoal => ({
    properties: ['DU-1', 'WQ-12'],
    situation: wasInForce(name),
    isOptional: true,
    scenarios: scenario(title, ...steps),
  });
  if (isLeaderless(driver)) {
    const steps = placesOf(driver).flatMap((node) => [heal, ...measure(node)]);
    const ofLast = { ...goal(`the leader ${verb} under load`, measure('leader')), isOnRequest: true };
    // Released scripts may ask by that name for the fault on the last node.
    return [
      goal(`each node ${verb} in turn`, steps.slice(1)),
      ...(name === 'partition' || !asReplicated(driver) ? [] : [ofLast]),
    ];
  }
  // A follower's long outages give its rows, but for that of the crash, which the table should have early.
  const hasLongOutage = toleratedOutages(driver) > 0 && name !== 'crash';
  const follower = goal(`a follower ${verb} under load`, measure('follower1'));
  return [
    // The fault `partition` has the leader's scenario itself.
    ...(name === 'partition' ? [] : [goal(`the leader ${verb} under load`, measure('leader'))]),
    ...(hasLongOutage ? [] : [follower]),
  ];
}

/** Adds the goals that the table still lacks, and gives the first goal of each of its scenarios a `tableRow`. */
export function withTableRows(
  given: readonly StoreGoal[],
  offered: readonly Fault[],
  driver: Store,
): readonly StoreGoal[] {
  const known = given.map(nameOf);
  const lacking = offered.flatMap((fault) => roleGoals(fault, driver)).filter((goal) => !known.includes(nameOf(goal)));
  const goals = [...given, ...lacking];
  const names = goals.map(nameOf);
  return goals.map((goal, nth) => {
    const tableRow = placeOf(nameOf(goal), driver);
    return tableRow === undefined || goal.isExtra || names.indexOf(nameOf(goal)) < nth ? goal : { ...goal, tableRow };
  });
}
