/**
 * Answers questions about a store's design from its driver, such as whether the store can do without its leader. The
 * answers decide which crash states are tried and what is demanded on them. Of a sharded store, only the application's
 * reads are judged.
 */

import { durations } from '../../../host/durations.ts';
import { allowanceFor } from '../driver/budget.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { isDynamic, isLazy, toleratedOutages } from '../state/quorum.ts';
import { FAULT } from './step.ts';

/** How old an acknowledged write must be for a state to have to hold it; 0 without a budget. */
export function graceMs({ budget }: Store, isPowerLoss: boolean): number {
  const { lostMs = 0 } = allowanceFor(budget, budget?.[FAULT] ? FAULT : isPowerLoss ? 'power' : 'crash');
  return lostMs === 0 ? 0 : durations.crashPoints.stretchedMs(lostMs);
}

/** How old an acknowledged write must be for every state to have to hold it. */
export function longestGraceMs(driver: Store): number {
  return Math.max(graceMs(driver, promisesPower(driver)), graceMs(driver, false));
}

/** A store that does not promise to survive a power loss gets only the states that a kill leaves. */
export function promisesPower({ notPromised }: Store): boolean {
  return notPromised?.power === undefined;
}

/** Whether the user has named the fault, and so wants all searches however long they take. */
export function isThorough({ crashPointsMs }: Store): boolean {
  return crashPointsMs !== undefined;
}

/** Whether writes go on while one follower is down. */
export function canSpareFollower(driver: Store): boolean {
  const replicated = asReplicated(driver);
  return replicated !== undefined && toleratedOutages(replicated) > 0;
}

/** Whether the followers alone must hold each acknowledged write after a power loss, and can be asked for it. */
export function canLoseLeader(driver: Store): boolean {
  const replicated = asReplicated(driver);
  if (replicated === undefined || replicated.quorum === 1) return false;
  if (replicated.fixedLeader !== undefined) return replicated.readNode !== undefined;
  return replicated.leader !== undefined && !isDynamic(replicated) && toleratedOutages(replicated) > 0;
}

/** Whether each running node must come to hold each acknowledged write, without an operator. */
export function catchesUp(driver: Store): boolean {
  const replicated = asReplicated(driver);
  if (replicated?.readNode === undefined || isLazy(replicated)) return false;
  return replicated.repair === undefined && replicated.notPromised?.['SC-24'] === undefined;
}

/** Whether the nodes may wait for an operator after all of them have crashed, and the driver does not play one. */
export function mayNeedOperator(driver: Store): boolean {
  const replicated = asReplicated(driver);
  if (replicated === undefined || replicated.nodes.length === 1) return false;
  return isDynamic(replicated) && replicated.restoreQuorum === undefined;
}

/** Whether all nodes serve again after a crash without anybody's help. */
export function restartsUnaided(driver: Store): boolean {
  return !mayNeedOperator(driver) && replicationOf(driver).restoreQuorum === undefined;
}
