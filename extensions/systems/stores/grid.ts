/**
 * Generates the fixed scenarios of a store that combine each lasting fault with each target (a follower, the
 * leader, a majority, all nodes), under load and idle. The fault comes three times in a scenario, since a flaw may need
 * more than one: once on a cluster at rest, and then twice in quick succession.
 */

import { type Target, targets, targetsIn } from './checks/hits.ts';
import { asReplicated, asSharded } from './driver/design.ts';
import type { Replicated, Store } from './driver/store.ts';
import type { Fault } from './faults/fault.ts';
import { stepsOf, thrice, wasInForce } from './goals/goals.ts';
import { followersOf, heal, rolesOf, type StoreGoal, scenario, start, write, writers } from './goals/shorthands.ts';
import type { NodeRef, StoreStep } from './goals/step.ts';
import { isDynamic, isLeaderless, toleratedOutages } from './state/quorum.ts';

/** What a fault can hit on this driver. */
export function targetsOf(fault: Fault, driver: Store): readonly Target[] {
  return targetsIn(fault, driver.nodes.length, !isLeaderless(driver));
}

/**
 * The nodes that are hit first, and those that are hit afterwards. They differ, because a client may be stuck on one
 * node but not on two. The first majority spares the leader, which is then the node that may go on alone.
 */
function nodesFor(target: Target, driver: Replicated): readonly [first: readonly NodeRef[], later: readonly NodeRef[]] {
  const roles = rolesOf(driver);
  const followers = followersOf(driver);
  const majority = Math.floor(roles.length / 2) + 1;
  switch (target) {
    case 'all':
      return [roles, roles];
    case 'majority':
      return [roles.slice(0, majority), roles.slice(-majority)];
    case 'leader':
      return [['leader'], [driver.leader ? 'newLeader' : 'leader']];
    case 'follower':
      return [followers.slice(0, 1), followers.slice(-1)];
    case 'node':
      return [roles.slice(0, 1), roles.slice(-1)];
  }
}

function stepsFor(fault: Fault, target: Target, driver: Replicated): readonly StoreStep[] {
  const [action] = fault.actions;
  if (action?.endedBy === undefined) return [];
  const hit = stepsOf(action.name);
  const [first, later] = nodesFor(target, driver);
  // A node counts for a dynamic quorum only once it has rejoined, so such a cluster comes to rest between faults.
  if (isDynamic(driver)) return [hit(...first), write, heal, hit(...later), write, heal, hit(...later), write];
  const end = stepsOf(action.endedBy)(...rolesOf(driver));
  // The leader's disk must not hide what the followers have lost, so they are read before it returns.
  const canFailOver = driver.fixedLeader === undefined && toleratedOutages(driver) > 0;
  const followersFirst = target === 'all' && action.endedBy === 'start' && canFailOver;
  const served = followersFirst ? [start(...followersOf(driver)), write] : [write];
  const watched = followersFirst ? [write, ...served] : served;
  return [hit(...first), ...watched, end, write, hit(...later), end, hit(...later), ...served];
}

function byTarget(faults: readonly Fault[], driver: Replicated): readonly StoreGoal[] {
  const goalFor = (fault: Fault, target: Target, isIdle: boolean): readonly StoreGoal[] => {
    const steps = stepsFor(fault, target, driver);
    const id = `${fault.name}-${target}-thrice-${isIdle ? 'idle' : 'load'}`;
    const name = `${fault.name} of ${targets[target]}, ${isIdle ? 'idle' : 'under load'}`;
    const goal = {
      properties: [
        'DU-1',
        'WQ-3',
        'WQ-6',
        'WQ-12',
        'WQ-13',
        'SC-24',
        ...(target === 'majority' || target === 'all' ? [] : ['RD-1']),
      ],
      situation: wasInForce(fault.name),
      isExtra: true,
      scenarios: scenario(id, name, isIdle ? write : writers, ...steps),
    };
    return steps.length === 0 ? [] : [goal];
  };
  return faults.flatMap((fault) =>
    [true, false].flatMap((isIdle) =>
      targetsOf(fault, driver)
        .toReversed()
        .flatMap((target) => goalFor(fault, target, isIdle)),
    ),
  );
}

/** Without a quorum the promises are the same for every target, so one recovery does for all that the fault can reach. */
function spreading({ name, state, reach, actions: [action] }: Fault, driver: Store): readonly StoreGoal[] {
  const isPointless = reach === 'minority' && (driver.nodes.length === 1 || asSharded(driver)?.replicas === 1);
  if (reach === undefined || action?.endedBy === undefined || isPointless) return [];
  const hit = stepsOf(action.name);
  const all = rolesOf(driver);
  const sizes = reach === 'all' ? new Set([1, Math.floor(all.length / 2) + 1, all.length]) : [1];
  const steps = thrice<StoreStep>(...[...sizes].flatMap((size) => [hit(...all.slice(0, size)), write]), heal);
  const title = reach === 'all' ? `${name} spreads to all nodes` : `a node is ${state} three times`;
  const goal = { properties: ['DU-1', 'WQ-6', 'WQ-12', 'SC-24'], situation: wasInForce(name), isExtra: true };
  return [
    { ...goal, scenarios: scenario(`${name}-spreads-idle`, `${title}, idle`, write, ...steps) },
    { ...goal, scenarios: scenario(`${name}-spreads-load`, `${title}, under load`, writers, ...steps) },
  ];
}

/** The goals of the grid. An idle cluster matters, since the load uses up what a store acknowledges ahead of its replicas. */
export function gridGoals(faults: readonly Fault[], driver: Store): readonly StoreGoal[] {
  const replicated = asReplicated(driver);
  return replicated ? byTarget(faults, replicated) : faults.flatMap((fault) => spreading(fault, driver));
}
