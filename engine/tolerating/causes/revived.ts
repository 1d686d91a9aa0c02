import type { Observation } from '../../../adapters/adapter.ts';
import { adoptedReplicas, Cluster, Tablets, Tasks } from '../../../properties/questions/index.ts';

/** What revived replicas mean for a step. */
interface Revivals {
  /** The ids of the tablets that had one before it. */
  readonly withOne: readonly string[];
  /** The ids of the tablets whose last complete replicas are, or were, revived ones. */
  readonly withoutSource: readonly string[];
}

/**
 * Follows the replicas that appear without a clone after a removal, as a stale tablet report revives them
 * (clones.md#tablet-reports).
 *
 * @returns to be told of each step.
 */
export function watchRevived(): (before: Observation, after: Observation) => Revivals {
  const trimmed = new Set<string>();
  /** The tablet of each such replica. */
  const revived = new Map<string, string>();
  const withoutSource = new Set<string>();
  return (before, after) => {
    const there = [...revived].filter(([id, tabletId]) => Tablets.has(Cluster.tabletWithId(before, tabletId), id));
    for (const task of after.ended)
      if (Tasks.removesReplica(task) && task.State === 'FINISHED') trimmed.add(task.TabletId);
    for (const tabletId of trimmed) {
      const [was, is] = [Cluster.tabletWithId(before, tabletId), Cluster.tabletWithId(after, tabletId)];
      if (was !== is) for (const id of adoptedReplicas(was, is, after)) revived.set(id, tabletId);
    }
    noteSources(after, revived, withoutSource);
    return { withOne: there.map(([, tabletId]) => tabletId), withoutSource: [...withoutSource] };
  };
}

function noteSources(seen: Observation, revived: ReadonlyMap<string, string>, withoutSource: Set<string>): void {
  for (const tabletId of revived.values()) {
    const tablet = Cluster.tabletWithId(seen, tabletId);
    const complete = tablet === undefined ? [] : Tablets.completeRows(tablet);
    const sources = complete.filter(({ BackendId }) => Cluster.backendWithId(seen, BackendId) !== undefined);
    if (sources.some(({ ReplicaId }) => !revived.has(ReplicaId))) withoutSource.delete(tabletId);
    else if (sources.length > 0) withoutSource.add(tabletId);
  }
}
