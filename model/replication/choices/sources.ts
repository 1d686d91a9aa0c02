import { isFree } from '../../slots/slots.ts';
import { keptOf } from '../../util/lists.ts';
import { backendById, type Draft } from '../draft.ts';
import type { Replica, Tablet } from '../state.ts';
import { PATH_BUSY } from '../tasks.ts';
import { endOf } from './destinations.ts';
import { leastBy } from './leastBy.ts';

/** Why a task waits whose tablet has no replica to copy from. */
export const NO_SOURCE = 'unable to find source replica';

/** The replicas that have everything up to a version and can be copied from (R10). */
export function healthyReplicas(draft: Draft, { replicas }: Tablet, version: number): readonly Replica[] {
  return keptOf(replicas, (replica) =>
    draft.rules.isSource(replica, backendById(draft.state, replica.backendId), version),
  );
}

/**
 * The replicas that a clone to this backend may copy from now, or why there is none (R10, R29). Releases take the newest of
 * those with a free slot, and one that is about to go only when no other is healthy (scheduler.md#choosing-a-source).
 */
export function sourcesFor(
  draft: Draft,
  tablet: Tablet,
  version: number,
  destinationId: number,
): readonly Replica[] | string {
  const { rules } = draft;
  const healthy = keptOf(healthyReplicas(draft, tablet, version), ({ backendId }) =>
    rules.mayClone(backendId, destinationId),
  );
  if (healthy.length === 0) return NO_SOURCE;
  const isRanked = draft.state.config.replicaBy === 'rank';
  const staying = isRanked ? healthy.filter(({ state }) => state !== 'DECOMMISSION') : healthy;
  const sources = staying.length > 0 ? staying : healthy;
  const tried = sources.slice(0, draft.planted.sourcesTried(sources.length));
  const free = keptOf(tried, (replica) => isFree(draft, endOf(replica), 'REPAIR'));
  if (free.length === 0) return PATH_BUSY;
  if (!isRanked) return draft.planted.preferredSources(free);
  return leastBy(free, ({ version }) => -version).best;
}
