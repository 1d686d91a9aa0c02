/** The fixed scenarios that measure what a fault costs: the loss of the leader's machine, and those that test a budget. */

import { allowanceFor } from './driver/budget.ts';
import { asReplicated, replicationOf } from './driver/design.ts';
import type { Store } from './driver/store.ts';
import type { Action, Fault } from './faults/fault.ts';
import { stepsOf, wasInForce } from './goals/goals.ts';
import { heal, hold, rolesOf, type StoreGoal, scenario, start, stop, write, writers } from './goals/shorthands.ts';
import { situations } from './goals/situations.ts';
import { LONGEST_WAIT_MS, type StoreStep } from './goals/step.ts';
import { isLeaderless, longestOutageMs, toleratedOutages } from './state/quorum.ts';

/** On the loopback a replica never lags, so the leader's links are first cut for this long. */
const LAG_MS = 1000;

/**
 * How long the load runs before each try of a fault, in budgets. A store that syncs too seldom is caught only late in
 * its period, whose length the kit does not know.
 */
const LOAD_BEFORE = [1.1, 1.3, 1.6, 1.2, 2.1, 1.45];

/** The leader is taken away, and the kit counts what would be gone if it never came back. */
export function machineLossGoals(driver: Store, offered: readonly Fault[]): readonly StoreGoal[] {
  const replicated = asReplicated(driver);
  if (replicated === undefined || isLeaderless(driver) || driver.nodes.length === 1) return [];
  const canCut = offered.some(({ name }) => name === 'partition');
  // The links stay cut, or the sockets of the dead leader would still deliver its last writes. But the kit cannot tell
  // which outside voters would share the leader's machine, so those must come back.
  const voters = replicated.outsideVoters ? [stepsOf('reconnect')('leader')] : [];
  const outage = canCut
    ? [stepsOf('partition')('leader'), hold(driver, LAG_MS), stop('leader'), ...voters]
    : [stop('leader')];
  const failover = replicated.fixedLeader === undefined ? [write] : [];
  const scenarios = scenario("the leader's machine is lost", writers, ...outage, ...failover, { do: 'countSurvivors' });
  return [{ properties: ['DU-1', 'WQ-12'], situation: situations.leaderCrashed, isOptional: true, scenarios }];
}

function waitFor(ms: number): StoreStep {
  return { do: 'wait', ms: Math.min(Math.ceil(ms), LONGEST_WAIT_MS) };
}

function stepsBeyond(lostMs: number, { reach }: Fault, action: Action, driver: Store): readonly StoreStep[] {
  const hit = stepsOf(action.name)(...(reach === 'all' ? rolesOf(driver) : ['leader']));
  if (action.endedBy === 'start') return LOAD_BEFORE.flatMap((budgets) => [waitFor(budgets * lostMs), hit, heal]);
  // A node that goes on running may acknowledge writes for as long as its fault lasts, and the others need time to replace it.
  const electionMs = reach === 'all' ? 0 : longestOutageMs(driver);
  return [waitFor(1.1 * lostMs), hit, write, waitFor(Math.max(1.2 * lostMs, electionMs))];
}

/** A follower that has missed more than the budget allows must not take over. */
function staleSuccessor(driver: Store): readonly StoreGoal[] {
  const { lostMs = 0 } = allowanceFor(driver.budget, 'crash');
  if (lostMs === 0 || replicationOf(driver).fixedLeader !== undefined || toleratedOutages(driver) === 0) return [];
  const steps = [stop('follower1'), write, waitFor(2.5 * lostMs), stop('leader'), start('follower1'), write];
  const scenarios = scenario(
    'the leader crashes while a follower is behind by more than the budget',
    writers,
    ...steps,
  );
  return [{ properties: ['DU-1'], situation: situations.leaderCrashed, scenarios }];
}

/** The other scenarios are shorter than most budgets, so that all which they could lose would be within one. */
export function budgetGoals(driver: Store, offered: readonly Fault[]): readonly StoreGoal[] {
  const ofFaults = offered.flatMap((fault) => {
    const {
      name,
      reach,
      actions: [action],
    } = fault;
    const { lostMs = 0 } = allowanceFor(driver.budget, name);
    if (lostMs === 0 || action?.endedBy === undefined || (reach !== 'all' && driver.nodes.length === 1)) return [];
    const steps = stepsBeyond(lostMs, fault, action, driver);
    const scenarios = scenario(`${name} after more writes than the budget covers`, writers, ...steps);
    return { properties: ['DU-1'], situation: wasInForce(name), scenarios };
  });
  return [...ofFaults, ...staleSuccessor(driver)];
}
