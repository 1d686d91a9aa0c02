/** Puts the fixed scenarios of a store in order: those of its faults, of its checks, of its membership, and the grid. */

import { durations } from '../../host/durations.ts';
import { offeredBy } from '../scenarios/faultSelection.ts';
import { boundGoals, budgetGoals, machineLossGoals } from './costScenarios.ts';
import { asSharded } from './driver/design.ts';
import type { Store } from './driver/store.ts';
import { crash } from './faults/crash.ts';
import type { Fault } from './faults/fault.ts';
import { faultsFor } from './faults/index.ts';
import { extra } from './goals/goals.ts';
import { lostDiskGoals, stayIdle } from './goals/placementScenarios.ts';
import { type StoreGoal, scenario, write, writers } from './goals/shorthands.ts';
import { situations } from './goals/situations.ts';
import type { StoreStep } from './goals/step.ts';
import { gridGoals } from './grid.ts';
import { longOutageGoals } from './longOutages.ts';
import { withTableRows } from './tableRows.ts';

/** The first compaction has little to merge. A later one lasts long enough to meet overwrites of what it moves. */
const CYCLES = { count: 5, writes: 128 };

/**
 * Without any fault, a flaw shows soonest and plainest. A shutdown and a start of each node come next. A single node
 * also compacts beside the load, which in a cluster can take a minute and is left to random scenarios.
 */
function ordinaryUse(driver: Store): StoreGoal {
  const compacts = driver.compact !== undefined && driver.nodes.length === 1;
  const cycle: readonly StoreStep[] = [
    { do: 'compact', ms: durations.outages.amidCompactionMs(driver.settleMs) },
    { do: 'write', count: CYCLES.writes },
  ];
  const compaction = compacts ? Array.from({ length: CYCLES.count }, () => cycle).flat() : [];
  return {
    properties: ['DU-1', 'WQ-6'],
    situation: situations.readBack,
    isOptional: true,
    scenarios: scenario('ordinary-use', 'ordinary use, without any fault', write, writers, write, ...compaction),
  };
}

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
export function fixedScenarios(
  driver: Store,
  ofChecks: readonly StoreGoal[],
  excusesLosses = false,
): readonly StoreGoal[] {
  const offered = offeredBy(driver, faultsFor(asSharded(driver) !== undefined));
  const chosen = [ordinaryUse(driver), ...inOrder(driver, offered, ofChecks)];
  const goals = withTableRows(chosen, [...new Set([crash, ...offered])], driver);
  if (driver.isSimulated && driver.budget === undefined && !excusesLosses) return goals.map(unmeasured);
  return [...goals, ...boundGoals(goals, driver)];
}

/** A simulation fills no table, since its times are not those of a real machine. So its faults need not last or recur. */
function unmeasured({ tableRow: _, ...goal }: StoreGoal): StoreGoal {
  const briefly = (step: StoreStep): readonly StoreStep[] => {
    if (step.do === 'awaitAnswer') return [write];
    return step.do === 'findWorstLoss' ? [] : [step];
  };
  return { ...goal, scenarios: goal.scenarios.map((each) => ({ ...each, steps: each.steps.flatMap(briefly) })) };
}

function inOrder(driver: Store, offered: readonly Fault[], ofChecks: readonly StoreGoal[]): readonly StoreGoal[] {
  const sharded = asSharded(driver);
  const ofFaults = offered.map((fault) => fault.goals?.(driver) ?? []);
  const firsts = ofFaults.flatMap((own) => own.slice(0, 1));
  const further = ofFaults.flatMap((own) => own.slice(1));
  const costs = [...machineLossGoals(driver, offered), ...budgetGoals(driver, offered)];
  // A store with a placement has its own steps for a short crash of one node, but none for a long one or for several nodes.
  const withCrash = sharded ? [crash, ...offered] : offered;
  // The many random scenarios of a simulation cover the grid.
  const grid = driver.isSimulated ? [] : gridGoals(withCrash, driver);
  const last = [...longOutageGoals(driver, withCrash), ...grid, ...membershipGoals(driver)];
  if (sharded === undefined) return [...firsts, ...costs, ...ofChecks, ...further, ...last];
  // Such nodes tend to start slowly, so the verdict waits for only one scenario in which each fault loses no write.
  const ifTime = further.map((goal) => (goal.properties.includes('DU-1') ? extra(goal) : goal));
  return [...ofChecks, ...[...firsts, ...costs, ...last, ...ifTime].map(idleUnlessLoaded), ...lostDiskGoals(sharded)];
}
