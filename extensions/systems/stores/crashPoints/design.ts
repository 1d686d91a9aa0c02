/**
 * Answers questions about a store's design from its driver, such as whether the store can do without its leader. The
 * answers decide which crash states are tried and what is demanded on them. Of a sharded store, only the application's
 * reads are judged.
 */

import { allowanceFor } from '../driver/budget.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { isDynamic, isLazy, toleratedOutages } from '../state/quorum.ts';
import { FAULT } from './step.ts';

/** strace holds up the syncs and timers of a store, so its budget is stretched by a share and by some time. */
const LEEWAY = { factor: 1.25, ms: 500 };

/** How old an acknowledged write must be for a state to have to hold it; 0 without a budget. */
export function graceMs({ budget }: Store, isPowerLoss: boolean): number {
  const { lostMs = 0 } = allowanceFor(budget, budget?.[FAULT] ? FAULT : isPowerLoss ? 'power' : 'crash');
  return lostMs === 0 ? 0 : LEEWAY.factor * lostMs + LEEWAY.ms;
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
