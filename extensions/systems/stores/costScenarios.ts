/** The fixed scenarios that measure what a fault costs: the loss of the leader's machine, and those that test a budget. */

import { durations } from '../../host/durations.ts';
import { adviceFor } from '../scenarios/advice.ts';
import { allowanceFor, MACHINE_LOSS } from './driver/budget.ts';
import { asReplicated, replicationOf } from './driver/design.ts';
import type { Store } from './driver/store.ts';
import type { Fault } from './faults/fault.ts';
import { faultIn } from './faults/steps.ts';
import { stepsOf, wasInForce } from './goals/goals.ts';
import {
  awaitAnswer,
  findWorstLoss,
  hold,
  rolesOf,
  type StoreGoal,
  scenario,
  start,
  stop,
  wait,
  write,
  writers,
} from './goals/shorthands.ts';
import { situations } from './goals/situations.ts';
import type { StoreStep } from './goals/step.ts';
import { isLeaderless, toleratedOutages } from './state/quorum.ts';

/** The leader is taken away, and the kit counts what would be gone if it never came back. */
export function machineLossGoals(driver: Store, offered: readonly Fault[]): readonly StoreGoal[] {
  const replicated = asReplicated(driver);
  if (replicated === undefined || isLeaderless(driver) || driver.nodes.length === 1) return [];
  const canCut = offered.some(({ name }) => name === 'partition');
  // The links stay cut, or the sockets of the dead leader would still deliver its last writes. But the kit cannot tell
  // which outside voters would share the leader's machine, so those must come back.
  const voters = replicated.outsideVoters ? [stepsOf('reconnect')('leader')] : [];
  const outage = canCut
    ? [stepsOf('partition')('leader'), hold(driver, durations.table.withoutLinkMs), stop('leader'), ...voters]
    : [stop('leader')];
  const failover = replicated.fixedLeader === undefined ? [write, awaitAnswer] : [];
  const scenarios = scenario(
    'lost-leader-machine',
    "the leader's machine is lost",
    writers,
    ...outage,
    ...failover,
    { do: 'countSurvivors' },
    findWorstLoss,
  );
  return [{ properties: ['DU-1', 'WQ-12'], situation: situations.leaderCrashed, isOptional: true, scenarios }];
}

/** A follower that has missed more than the budget allows must not take over. */
function staleSuccessor(driver: Store): readonly StoreGoal[] {
  const { lostMs = 0 } = allowanceFor(driver.budget, 'crash');
  if (lostMs === 0 || replicationOf(driver).fixedLeader !== undefined || toleratedOutages(driver) === 0) return [];
  const behind = [stop('follower1'), write, wait(durations.table.beyondMs(lostMs))];
  const name = 'the leader crashes while a follower is behind by more than the budget';
  const failover = [stop('leader'), start('follower1'), write, awaitAnswer];
  const scenarios = scenario('stale-successor', name, writers, ...behind, ...failover);
  return [{ properties: ['DU-1'], situation: situations.leaderCrashed, scenarios }];
}

/** The table's own scenarios test the budgets of the faults that last, so those run only on request. */
function beyondBudget({ name, reach, actions: [action] }: Fault, driver: Store): readonly StoreGoal[] {
  const { lostMs = 0 } = allowanceFor(driver.budget, name);
  if (lostMs === 0 || action === undefined || (reach !== 'all' && driver.nodes.length === 1 && action.endedBy))
    return [];
  const isShutdown = name === 'rolling-restart';
  if (action.endedBy === undefined && !isShutdown) return [];
  const hit = stepsOf(action.name)(...(reach === 'all' ? rolesOf(driver) : ['leader']));
  const scenarios = scenario(
    `${name}-beyond-budget`,
    `${name} after more writes than the budget covers`,
    writers,
    hit,
    awaitAnswer,
    findWorstLoss,
  );
  return [{ properties: ['DU-1'], situation: wasInForce(name), scenarios, ...(!isShutdown && { isExtra: true }) }];
}

/** The goals that only a store with a budget has. */
export function budgetGoals(driver: Store, offered: readonly Fault[]): readonly StoreGoal[] {
  return [...offered.flatMap((fault) => beyondBudget(fault, driver)), ...staleSuccessor(driver)];
}

/** The name under which a budget knows the fault of a scenario. Without `readNode`, the loss of a fixed leader cannot be counted. */
function budgetedFault(steps: readonly StoreStep[], driver: Store): string | undefined {
  const measured = steps.slice(0, steps.indexOf(findWorstLoss) + 1);
  if (!measured.some((step) => step.do === 'countSurvivors')) return faultIn(measured)?.name;
  return canCountSurvivors(driver) ? MACHINE_LOSS : undefined;
}

/** Whether the kit can see what is left without the leader. */
export function canCountSurvivors(driver: Store): boolean {
  return (
    driver.readNode !== undefined || (replicationOf(driver).fixedLeader === undefined && toleratedOutages(driver) > 0)
  );
}

/** A budget counts as kept only where an upper bound is known, so each measurement of a fault that may lose must find one. */
export function boundGoals(goals: readonly StoreGoal[], driver: Store): readonly StoreGoal[] {
  const ofMeasured = goals.flatMap(({ scenarios: [first], isExtra }) => {
    const fault = first && !isExtra ? budgetedFault(first.steps, driver) : undefined;
    if (first === undefined || fault === undefined || !allowanceFor(driver.budget, fault).lostMs) return [];
    return { properties: ['DU-1'], situation: situations.lossIsBounded, scenarios: [first] };
  });
  return [...ofMeasured, ...blindGoals(driver)];
}

/** A budget that names the loss of a machine has no evidence while the kit cannot count what that leaves. */
function blindGoals(driver: Store): readonly StoreGoal[] {
  const own = driver.budget?.[MACHINE_LOSS];
  const isNamed = typeof own === 'object' && own.lostMs !== undefined;
  if (!isNamed || driver.nodes.length === 1 || canCountSurvivors(driver)) return [];
  const obstacle = `${adviceFor(['readNode'], driver)}, or remove the budget for ${MACHINE_LOSS}`;
  return [{ properties: ['DU-1'], situation: situations.lossIsBounded, obstacle, scenarios: [] }];
}
