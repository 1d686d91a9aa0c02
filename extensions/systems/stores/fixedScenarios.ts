/** Puts the fixed scenarios of a store in order: those of its faults, of its checks, of its membership, and the grid. */

import { offeredBy } from '../scenarios/faultSelection.ts';
import { boundGoals, budgetGoals, machineLossGoals } from './costScenarios.ts';
import { asSharded } from './driver/design.ts';
import type { Store } from './driver/store.ts';
import { crash } from './faults/crash.ts';
import type { Fault } from './faults/fault.ts';
import { faultsFor } from './faults/index.ts';
import { extra } from './goals/goals.ts';
import { lostDiskGoals, stayIdle } from './goals/placementScenarios.ts';
import { type StoreGoal, scenario, writers } from './goals/shorthands.ts';
import { situations } from './goals/situations.ts';
import { gridGoals } from './grid.ts';
import { longOutageGoals } from './longOutages.ts';
import { withOnRequest } from './onRequest.ts';
import { withTableRows } from './tableRows.ts';

function membershipGoals(driver: Store): readonly StoreGoal[] {
  if (driver.addNode === undefined || driver.removeNode === undefined) return [];
  const steps = [
    writers,
    { do: 'addNode' },
    { do: 'removeNode', node: driver.nodes.length > 1 ? 'follower1' : 'leader' },
  ] as const;
  const properties = ['DU-1', 'WQ-12', 'SC-11', 'SC-24'];
  return [
    extra({
      properties,
      situation: situations.left,
      scenarios: scenario('join-and-leave', 'a node joins, and another leaves', ...steps),
    }),
  ];
}

/** On a store with a placement, each fault starts the load unless the scenario says otherwise. */
function idleUnlessLoaded(goal: StoreGoal): StoreGoal {
  const scenarios = goal.scenarios.map((each) =>
    each.steps.includes(writers) ? each : { ...each, steps: [stayIdle, ...each.steps] },
  );
  return { ...goal, scenarios };
}

/** All goals in the order of their importance, given those of the checks. */
export function fixedScenarios(driver: Store, ofChecks: readonly StoreGoal[]): readonly StoreGoal[] {
  const offered = offeredBy(driver, faultsFor(asSharded(driver) !== undefined));
  const chosen = withOnRequest(inOrder(driver, offered, ofChecks), offered, driver);
  const goals = withTableRows(chosen, [...new Set([crash, ...offered])], driver);
  return [...goals, ...boundGoals(goals, driver)];
}

function inOrder(driver: Store, offered: readonly Fault[], ofChecks: readonly StoreGoal[]): readonly StoreGoal[] {
  const sharded = asSharded(driver);
  const ofFaults = offered.map((fault) => fault.goals?.(driver) ?? []);
  const firsts = ofFaults.flatMap((own) => own.slice(0, 1));
  const further = ofFaults.flatMap((own) => own.slice(1));
  const costs = [...machineLossGoals(driver, offered), ...budgetGoals(driver, offered)];
  // A store with a placement has its own steps for a short crash of one node, but none for a long one or for several nodes.
  const withCrash = sharded ? [crash, ...offered] : offered;
  const last = [...longOutageGoals(driver, withCrash), ...gridGoals(withCrash, driver), ...membershipGoals(driver)];
  if (sharded === undefined) return [...firsts, ...costs, ...ofChecks, ...further, ...last];
  // Such nodes tend to start slowly, so the verdict waits for only one scenario in which each fault loses no write.
  const ifTime = further.map((goal) => (goal.properties.includes('DU-1') ? extra(goal) : goal));
  return [...ofChecks, ...[...firsts, ...costs, ...last, ...ifTime].map(idleUnlessLoaded), ...lostDiskGoals(sharded)];
}
