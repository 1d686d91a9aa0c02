import type { TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import { hasSameBackends } from './cluster.ts';
import type { Step } from './property.ts';

/** A command that takes longer may have had its effect at any time, and what is overdue cannot be counted from its start. */
export const LONGEST_MOMENT_MS = 5_000;

/**
 * Whether a load has met the replicas that were shown before it, although the scheduler was at work meanwhile. The loads that matter
 * most go into tablets that need a repair, and those have a new task in every round.
 */
export function isUndisturbedLoad({ command, before, after }: Step): boolean {
  return (
    ['load', 'beginLoad', 'prepareLoad', 'commitLoad'].includes(command.do) &&
    after.nowMs - before.nowMs <= LONGEST_MOMENT_MS &&
    hasSameBackends(before, after) &&
    after.ended.every(({ State }) => State !== 'FINISHED') &&
    (after.inHand ?? []).length === 0 &&
    after.touched.every((index) => standingOf(at(before.tablets, index)) === standingOf(at(after.tablets, index)))
  );
}

/** What of the replicas of a tablet no load changes. */
function standingOf(tablet: TabletView | undefined): string {
  return (tablet?.replicas ?? []).map(({ ReplicaId, State, IsBad }) => `${ReplicaId} ${State} ${IsBad}`).join();
}
