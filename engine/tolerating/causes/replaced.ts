import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import { Cluster, Tablets } from '../../../properties/questions/index.ts';

/**
 * Follows the replicas that loads were written to until these are visible. A commit knows a replica only by its backend, and so takes a
 * successor on that backend for the one that has the rows (loads.md#commit).
 *
 * @returns to be told of each step; gives the ids of the tablets of which a replica has been replaced on its backend under such a load.
 */
export function watchReplaced(): (before: Observation, after: Observation, command?: Command) => readonly string[] {
  /** By label, the tablets as each load found them. */
  const written = new Map<string, { readonly tablets: readonly TabletView[]; readonly isOpen: boolean }>();
  const tabletIds = new Set<string>();
  return (before, after, command) => {
    if (command?.do === 'load' || command?.do === 'beginLoad') {
      const tablets = Cluster.tabletsIn(before, command.table, command.partitions) ?? [];
      written.set(command.load, { tablets, isOpen: command.do === 'beginLoad' });
    }
    for (const [label, { tablets, isOpen }] of written) {
      for (const was of tablets) if (isReplaced(was, after)) tabletIds.add(was.tabletId);
      const isEnding = command !== undefined && 'load' in command && command.load === label;
      if (isEnding && command.do === 'commitLoad') written.set(label, { tablets, isOpen: false });
      const isOver = isOpen ? isEnding && command.do === 'abortLoad' : !isUnpublished(tablets, after);
      if (isOver) written.delete(label);
    }
    return [...tabletIds].filter((id) => Cluster.tabletWithId(before, id) !== undefined);
  };
}

function isReplaced(was: TabletView, seen: Observation): boolean {
  const { replicas = [] } = Cluster.tabletWithId(seen, was.tabletId) ?? {};
  return replicas.some((row) => !Tablets.has(was, row.ReplicaId) && Tablets.rowOn(was, row.BackendId) !== undefined);
}

/** Whether no version has become visible since. */
function isUnpublished(tablets: readonly TabletView[], seen: Observation): boolean {
  return tablets.some((was) => Cluster.tabletWithId(seen, was.tabletId)?.visibleVersion === was.visibleVersion);
}
