import type { Observation } from '../../../adapters/adapter.ts';
import { adoptedReplicas, Cluster, Tablets, Tasks } from '../../judging/index.ts';

/**
 * Follows the replicas that appear without a clone after a removal, as a stale tablet report revives them
 * (clones.md#tablet-reports).
 *
 * @returns to be told of each step; says whether such a replica was there before it.
 */
export function watchRevived(): (before: Observation, after: Observation) => boolean {
  const trimmed = new Set<string>();
  /** The tablet of each such replica. */
  const revived = new Map<string, string>();
  return (before, after) => {
    const wasThere = [...revived].some(([id, tabletId]) => Tablets.has(Cluster.tabletWithId(before, tabletId), id));
    for (const task of after.ended)
      if (Tasks.removesReplica(task) && task.State === 'FINISHED') trimmed.add(task.TabletId);
    for (const tabletId of trimmed) {
      const [was, is] = [Cluster.tabletWithId(before, tabletId), Cluster.tabletWithId(after, tabletId)];
      if (was !== is) for (const id of adoptedReplicas(was, is, after)) revived.set(id, tabletId);
    }
    return wasThere;
  };
}
