/** Gives each fault to each target, under load and idle, unless a written scenario does that already. */
import type { Replicated } from '../driver.ts';
import type { Fault, FaultStep } from '../faults/fault.ts';
import { stepsOf, wasInForce } from '../faults/goals.ts';
import { groupOf, type Target, targets, targetsIn } from '../faults/hits.ts';
import { isLeaderless, toleratedOutages } from './quorum.ts';
import { inTurn, type ReplicatedGoal, rolesOf, write, writers } from './scenario.ts';
import type { NodeRef, ReplicatedStep } from './step.ts';

/** What a fault can hit on this driver. */
export function targetsOf(fault: Fault, driver: Replicated): readonly Target[] {
  return targetsIn(fault, driver.nodes.length, !isLeaderless(driver));
}

/** A majority spares the leader, which is then the node that may go on alone. */
function rolesFor(target: Target, driver: Replicated): readonly NodeRef[] {
  const roles = rolesOf(driver);
  if (target === 'all') return roles;
  if (target === 'majority') return roles.slice(0, Math.floor(roles.length / 2) + 1);
  return target === 'follower' ? roles.slice(0, 1) : ['leader'];
}

/** What a step hits. A fault that reaches only a minority hits the nodes of a longer list in turn. */
function hitBy({ nodes }: FaultStep, { reach }: Fault, driver: Replicated): readonly Target[] {
  const group = reach === 'all' ? groupOf(nodes.length, driver.nodes.length) : undefined;
  if (group !== undefined) return [group];
  if (isLeaderless(driver)) return ['node'];
  if (reach === 'all') return [nodes.includes('leader') ? 'leader' : 'follower'];
  return nodes.map((node) => (node === 'leader' ? 'leader' : 'follower'));
}

/** Whether a scenario begins with this fault on this target, and tries the store under it. */
function covers(
  steps: readonly ReplicatedStep[],
  fault: Fault,
  target: Target,
  isIdle: boolean,
  driver: Replicated,
): boolean {
  const place = steps.findIndex((step) => 'nodes' in step);
  const step = steps[place];
  const [action] = fault.actions;
  if (step === undefined || !('nodes' in step) || step.do !== action?.name) return false;
  const isTried = action.endedBy === undefined || target === 'all' || steps[place + 1]?.do === 'write';
  return isTried && isIdle === (steps[0]?.do !== 'startWriters') && hitBy(step, fault, driver).includes(target);
}

function stepsFor(fault: Fault, target: Target, driver: Replicated): readonly ReplicatedStep[] {
  const [action] = fault.actions;
  const on = stepsOf(action?.name ?? '');
  if (action?.endedBy === undefined) return [on(...rolesFor(target, driver))];
  // Without a fixed leader, a node that hangs but does not refuse may be the one that the client is stuck on.
  const mayTrapClient = driver.fixedLeader === undefined && action.endedBy !== 'start' && action.endedBy !== 'heal';
  const isSpare = (target === 'follower' || target === 'node') && toleratedOutages(driver) > 0;
  return mayTrapClient && isSpare ? inTurn(driver, on) : [on(...rolesFor(target, driver)), write];
}

function goalFor(fault: Fault, target: Target, isIdle: boolean, driver: Replicated): ReplicatedGoal {
  const name = `${fault.name} of ${targets[target]}, ${isIdle ? 'idle' : 'under load'}`;
  const isMinority = target !== 'majority' && target !== 'all';
  return {
    properties: ['DU-1', 'WQ-3', 'WQ-6', 'WQ-13', 'SC-24', ...(isMinority ? ['WQ-12', 'RD-1'] : [])],
    situation: wasInForce(fault.name),
    isOptional: true,
    // The load would use up whatever a store acknowledges ahead of its replicas, before the fault is recorded.
    scenarios: [{ name, steps: [isIdle ? write : writers, ...stepsFor(fault, target, driver)] }],
  };
}

/** @param written the other goals. Only those count that always run. */
export function gridGoals(
  faults: readonly Fault[],
  driver: Replicated,
  written: readonly ReplicatedGoal[],
): readonly ReplicatedGoal[] {
  const certain = written.flatMap(({ scenarios, needs = [] }) =>
    scenarios.length === 1 && needs.every((name) => driver[name]) ? scenarios : [],
  );
  return faults.flatMap((fault) => {
    const possible = targetsOf(fault, driver).filter(
      (target) => fault.canHit?.(driver, target === 'leader' ? 'leader' : 'follower') !== false,
    );
    return [true, false].flatMap((isIdle) =>
      possible
        .toReversed()
        .filter((target) => !certain.some(({ steps }) => covers(steps, fault, target, isIdle, driver)))
        .map((target) => goalFor(fault, target, isIdle, driver)),
    );
  });
}
