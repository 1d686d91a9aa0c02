/**
 * Generates the fixed scenarios of a sharded store in which a fault spreads from one node to a majority and then to
 * all, under load and idle. The nodes of such a store tend to start slowly, and this needs only one recovery for the
 * three cases.
 */

import type { Sharded } from './driver/sharded.ts';
import type { Fault } from './faults/fault.ts';
import { placesOf, stepsOf, thrice, wasInForce } from './goals/goals.ts';
import { type ShardGoal, settle, stayIdle } from './goals/placementScenarios.ts';
import type { ShardStep } from './goals/shardStep.ts';

const write = { do: 'write' } as const;

/** The goals of the grid. The fault spreads three times in each. */
export function gridGoals(faults: readonly Fault[], driver: Sharded): readonly ShardGoal[] {
  const all = placesOf(driver);
  const majority = all.slice(0, Math.floor(all.length / 2) + 1);
  return faults.flatMap(({ name, reach, actions: [action] }) => {
    if (reach !== 'all' || action === undefined) return [];
    const hit = stepsOf(action.name);
    const spread = [hit(...all.slice(0, 1)), write, hit(...majority), write, hit(...all)];
    const goal = { properties: ['DU-1', 'WQ-6', 'SC-24'], situation: wasInForce(name), isExtra: true };
    const steps = [write, ...thrice<ShardStep>(...spread, settle)];
    return [
      { ...goal, scenarios: [{ name: `${name} spreads to all nodes, idle`, steps: [stayIdle, ...steps] }] },
      { ...goal, scenarios: [{ name: `${name} spreads to all nodes, under load`, steps }] },
    ];
  });
}

/** Loses a disk three times, idle and under load. Each lost node is replaced at once. */
export function lostDiskGoals(driver: Sharded): readonly ShardGoal[] {
  if (driver.replace === undefined || driver.replicas === 1) return [];
  const goal = { properties: ['DU-1', 'SC-24'], situation: wasInForce('loss'), isExtra: true };
  const steps = [write, ...thrice<ShardStep>({ do: 'lose', node: 1 }, { do: 'start' }, write, settle)];
  return [
    { ...goal, scenarios: [{ name: 'a disk is lost three times, idle', steps: [stayIdle, ...steps] }] },
    { ...goal, scenarios: [{ name: 'a disk is lost three times, under load', steps }] },
  ];
}
