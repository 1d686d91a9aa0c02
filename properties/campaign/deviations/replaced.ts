import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import { Cluster, Tablets } from '../../judging/index.ts';

/**
 * Follows the replicas that loads were written to until these are visible. A commit knows a replica only by its backend, and so takes a
 * successor on that backend for the one that has the rows (loads.md#commit).
 *
 * @returns to be told of each step; says whether a replica has been replaced on its backend under such a load.
 */
export function watchReplaced(): (before: Observation, after: Observation, command?: Command) => boolean {
  /** By label, the tablets as each load found them. */
  const written = new Map<string, { readonly tablets: readonly TabletView[]; readonly isOpen: boolean }>();
  let hasHappened = false;
  return (before, after, command) => {
    if (command?.do === 'load' || command?.do === 'beginLoad') {
      const tablets = Cluster.tabletsIn(before, command.table, command.partitions) ?? [];
      written.set(command.load, { tablets, isOpen: command.do === 'beginLoad' });
    }
    for (const [label, { tablets, isOpen }] of written) {
      hasHappened ||= tablets.some((was) => isReplaced(was, after));
      const isEnding = command !== undefined && 'load' in command && command.load === label;
      if (isEnding && command.do === 'commitLoad') written.set(label, { tablets, isOpen: false });
      const isOver = isOpen ? isEnding && command.do === 'abortLoad' : !isUnpublished(tablets, after);
      if (isOver) written.delete(label);
    }
    return hasHappened;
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
