/**
 * Defines the fixed scenarios that several checks of a sharded store share, such as the loss of a node or the joining
 * of an empty one, and fits them to the methods that a driver has.
 */

import { fixedScenario } from '../../scenarios/fixedScenario.ts';
import type { Sharded } from '../driver/sharded.ts';
import { thrice, wasInForce } from './goals.ts';
import { situations } from './placementSituations.ts';
import type { StoreGoal } from './shorthands.ts';
import type { StoreStep } from './step.ts';

type Scenario = StoreGoal<Sharded>['scenarios'][number];

const crash = { do: 'crash', node: 1 } as const;
const lose = { do: 'lose', node: 1 } as const;
const write = { do: 'write' } as const;
const start = { do: 'start' } as const;
const throttle = { do: 'throttle' } as const;
const watch = { do: 'watch' } as const;
const settle = { do: 'settle' } as const;
export const stayIdle = { do: 'stayIdle' } as const;

export const outage: Scenario = fixedScenario('node-misses-writes', 'a node misses writes', [crash, write]);
export const busyOutage: Scenario = fixedScenario('crash-node', 'a node crashes under load', [
  { do: 'startWriters' },
  crash,
  write,
]);
export const loss: Scenario = fixedScenario('lost-node', 'a node is lost', [throttle, lose, watch, settle]);
export const replacement: Scenario = fixedScenario('lost-node-replaced', 'a node is replaced at once', [
  throttle,
  lose,
  start,
  watch,
]);
export const refill: Scenario = fixedScenario('lost-node-refilled', 'a lost node comes back empty', [
  lose,
  settle,
  throttle,
  start,
  watch,
]);
const growth: Scenario = fixedScenario('empty-node-joins', 'an empty node joins', [throttle, { do: 'addNode' }, watch]);

/** The same steps, and then the crash of a node that receives a copy. */
export function interrupted(id: string, name: string, { steps }: Scenario): Scenario {
  return fixedScenario(id, name, [...steps, { do: 'interrupt' }]);
}

export const brokenRepair = interrupted('interrupted-repair', 'a repair is interrupted', replacement);

/** The scenario without its slow copies, if the driver cannot show them. */
export function fitted(scenario: Scenario, driver: Sharded): Scenario {
  if (driver.throttle && driver.copies) return scenario;
  return { ...scenario, steps: scenario.steps.filter((step) => step !== throttle && step !== watch) };
}

/** Whether the other nodes must take over the replicas of a lost one. */
export function rebuildsElsewhere({ replicas, notPromised }: Sharded, nodes: number): boolean {
  return nodes > replicas && notPromised?.['SC-11'] === undefined;
}

/** The scenario in which replicas move to an empty node, and the method that brings such a node. */
export function joining(driver: Sharded): { readonly scenario: Scenario; readonly method: 'replace' | 'addNode' } {
  const canRefill = rebuildsElsewhere(driver, driver.nodes.length) && driver.replace !== undefined;
  return canRefill ? { scenario: refill, method: 'replace' } : { scenario: growth, method: 'addNode' };
}

/** The goal that a slow move is watched. */
export function watchedMove(driver: Sharded, property: string): StoreGoal<Sharded> {
  const { scenario, method } = joining(driver);
  return {
    properties: [property],
    situation: situations.move,
    needs: ['copies', 'throttle', method],
    scenarios: [scenario],
  };
}

/** Loses a disk three times, idle and under load. Each lost node is replaced at once. */
export function lostDiskGoals(driver: Sharded): readonly StoreGoal[] {
  if (driver.replace === undefined || driver.replicas === 1) return [];
  const goal = { properties: ['DU-1', 'SC-24'], situation: wasInForce('loss'), isExtra: true };
  const steps = [write, ...thrice<StoreStep>(lose, start, write, settle)];
  return [
    {
      ...goal,
      scenarios: [fixedScenario('lost-disk-thrice-idle', 'a disk is lost three times, idle', [stayIdle, ...steps])],
    },
    { ...goal, scenarios: [fixedScenario('lost-disk-thrice-load', 'a disk is lost three times, under load', steps)] },
  ];
}
