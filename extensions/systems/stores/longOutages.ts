/**
 * The fixed scenarios in which a node is away for long, and those in which faults hit the full copy that it then needs.
 * They mostly wait, so they cost little beside the scenarios on other clusters.
 */

import { durations } from '../../host/durations.ts';
import { asReplicated, asSharded, quorumOf } from './driver/design.ts';
import type { Replicated, Store } from './driver/store.ts';
import type { Fault } from './faults/fault.ts';
import { absences } from './faults/index.ts';
import { stepsOf, wasInForce } from './goals/goals.ts';
import {
  awaitAnswer,
  findWorstLoss,
  followersOf,
  heal,
  restart,
  rolesOf,
  type StoreGoal,
  scenario,
  start,
  stop,
  write,
  writers,
} from './goals/shorthands.ts';
import { situations } from './goals/situations.ts';
import type { NodeRef, StoreStep } from './goals/step.ts';
import { isLazy, isLeaderless, toleratedOutages } from './state/quorum.ts';

const oldKeys = { do: 'writeOldKeys' } as const;
const properties = ['DU-1', 'WQ-3', 'WQ-12', 'WQ-13', 'SC-24', 'CL-4'];

/** One scenario of each fault has much to catch up. The other outages need only the time. */
const fewerWrites = [{ do: 'outlast', writes: 2000 }, write] as const;

/** A majority that leaves too few nodes for a quorum, as far as it can while it spares the leader. */
function mostOf(driver: Store): readonly NodeRef[] {
  const { length } = driver.nodes;
  const count = Math.max(length - quorumOf(driver) + 1, Math.floor(length / 2) + 1);
  return rolesOf(driver).slice(0, Math.min(count, length - 1));
}

function outagesUnder({ name, reach, actions: [action] }: Fault, driver: Store): readonly StoreGoal[] {
  const state = absences.get(name);
  if (state === undefined || action === undefined) return [];
  const hit = stepsOf(action.name);
  const goal = (target: string, who: string, ...steps: readonly StoreStep[]): StoreGoal => ({
    properties,
    situation: wasInForce(name),
    // The table's row on a follower comes from its long outage, and few random scenarios let one node miss so much.
    ...(steps.includes(oldKeys) ? { isOptional: true } : { isExtra: true }),
    scenarios: scenario(`${name}-${target}-long`, `${who} ${state} for long`, writers, ...steps),
  });
  const replicated = asReplicated(driver);
  const canServe = replicated === undefined || toleratedOutages(driver) > 0;
  // A client that is stuck on the absent node would write nothing. Without a leader, clients tend to prefer the first node.
  const [first = 'follower1', second] = isLeaderless(driver) ? rolesOf(driver).toReversed() : followersOf(driver);
  // Beside a node that hangs, a stall counts only if it comes again with another node.
  const needsSecond = name !== 'crash' && replicated !== undefined && replicated.fixedLeader === undefined;
  const [outlast] = fewerWrites;
  const again =
    needsSecond && second !== undefined ? [heal, writers, hit(second), { ...outlast, afterStall: true }, write] : [];
  const isMeasured = !isLeaderless(driver) && name !== 'crash';
  const ending = isMeasured ? [awaitAnswer, write, findWorstLoss] : [write];
  const one = [oldKeys, hit(first), { do: 'outlast' } as const, ...ending, ...again];
  // A leader that is cut off may go on alone after a while. What it has then acknowledged is missing once it has crashed.
  const leader = [hit('leader'), ...fewerWrites, ...(name === 'partition' ? [stop('leader'), write] : [])];
  const most = mostOf(driver);
  const areTooMany = reach === 'all' && most.length > (replicated ? toleratedOutages(driver) : 1);
  const single = isLeaderless(driver) ? 'node' : 'follower';
  return [
    ...(canServe ? [goal(single, `a ${single} is`, ...one)] : []),
    ...(canServe && replicated?.leader ? [goal('leader', 'the leader is', ...leader)] : []),
    ...(areTooMany ? [goal('too-many', 'too many nodes are', hit(...most), ...fewerWrites)] : []),
  ];
}

/** Each fault comes once a copy is on its way, and the next when the copy has begun again. */
function copyGoals(driver: Replicated, offered: readonly Fault[]): readonly StoreGoal[] {
  if (toleratedOutages(driver) === 0 || isLazy(driver)) return [];
  const has = (name: string): boolean => offered.some((fault) => fault.name === name);
  const faultsOn = (node: NodeRef): readonly (readonly StoreStep[])[] => [
    [restart(node)],
    has('partition') ? [stepsOf('partition')(node), write, stepsOf('reconnect')(node)] : [restart(node)],
    has('power') ? [stepsOf('power')(node), start(node)] : [restart(node)],
  ];
  const goal = (who: string, node: NodeRef, outage: readonly StoreStep[]): StoreGoal => {
    const hits = faultsOn(node).flatMap((steps, nth): readonly StoreStep[] => [
      { do: 'awaitCopy', node: 'follower1', ms: durations.outages.amidCopyMs[nth] ?? 0 },
      ...steps,
    ]);
    const steps = [writers, oldKeys, stop('follower1'), ...outage, start('follower1'), ...hits];
    return {
      properties,
      situation: wasInForce('crash'),
      ...(driver.isReceivingCopy && { proof: [situations.hitDuringCopy] }),
      isExtra: true,
      scenarios: scenario(`copy-${who}-fails`, `the ${who} of a copy fails`, ...steps),
    };
  };
  // A store that cannot be told to discard its log may do so in a long outage.
  const discarded: readonly StoreStep[] = driver.compact ? [write, { do: 'compact' }, write] : [];
  const source = isLeaderless(driver) || driver.fixedLeader !== undefined ? 'leader' : 'newLeader';
  return [
    goal('receiver', 'follower1', [{ do: 'outlast' }, ...discarded]),
    goal('source', source, driver.compact ? discarded : [{ do: 'outlast' }]),
  ];
}

/** All those goals, with the faults that are offered. */
export function longOutageGoals(driver: Store, offered: readonly Fault[]): readonly StoreGoal[] {
  if (driver.nodes.length === 1 || asSharded(driver)?.replicas === 1) return [];
  const replicated = asReplicated(driver);
  return [
    ...offered.flatMap((fault) => outagesUnder(fault, driver)),
    ...(replicated ? copyGoals(replicated, offered) : []),
  ];
}
