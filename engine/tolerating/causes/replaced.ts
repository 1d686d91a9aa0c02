import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { ReplicaStatusRow } from '../../../model/views/replication.ts';
import { Cluster, Tablets, Tasks } from '../../../properties/questions/index.ts';

/**
 * Follows the replicas that loads were written to until these are visible. A commit knows a replica only by its backend, and so takes a
 * successor on that backend for the one that has the rows (loads.md#commit).
 *
 * @returns to be told of each step; gives the ids of the tablets in which a successor has been credited with such a load.
 */
export function watchReplaced(): (
  before: Observation,
  after: Observation,
  command?: Command,
  outcome?: Outcome,
) => readonly string[] {
  /** By label, the tablets as each load found them. */
  const written = new Map<string, { readonly tablets: readonly TabletView[]; isOpen: boolean }>();
  const tabletIds = new Set<string>();
  return (before, after, command, outcome) => {
    const isRefused = outcome?.kind === 'refused';
    if ((command?.do === 'load' || command?.do === 'beginLoad') && !isRefused) {
      const tablets = Cluster.tabletsIn(before, command.table, command.partitions) ?? [];
      written.set(command.load, { tablets, isOpen: command.do === 'beginLoad' });
    }
    const hasFailed = command?.do === 'abortLoad' || (command?.do === 'commitLoad' && isRefused);
    if (hasFailed && written.get(command.load)?.isOpen === true) written.delete(command.load);
    for (const [label, load] of written) {
      if (command?.do === 'commitLoad' && command.load === label) load.isOpen = false;
      if (load.isOpen) continue;
      for (const was of load.tablets) if (hasCreditedSuccessor(was, after)) tabletIds.add(was.tabletId);
      if (!isUnpublished(load.tablets, after)) written.delete(label);
    }
    return [...tabletIds].filter((id) => Cluster.tabletWithId(before, id) !== undefined);
  };
}

/** Whether a replica that has taken the place of another is not marked as lacking the load, although no clone has brought that. */
function hasCreditedSuccessor(was: TabletView, seen: Observation): boolean {
  const { replicas = [] } = Cluster.tabletWithId(seen, was.tabletId) ?? {};
  const isSuccessor = (row: ReplicaStatusRow): boolean =>
    !Tablets.has(was, row.ReplicaId) && Tablets.rowOn(was, row.BackendId) !== undefined;
  const clones = Tasks.endedFor(seen, was.tabletId).filter(Tasks.isFinishedClone);
  const isBrought = ({ BackendId }: ReplicaStatusRow): boolean =>
    clones.some(({ DestBe, VisibleVer }) => DestBe === BackendId && VisibleVer > was.visibleVersion);
  return replicas.some((row) => isSuccessor(row) && row.LastFailedVersion <= was.visibleVersion && !isBrought(row));
}

/** Whether no version has become visible since. */
function isUnpublished(tablets: readonly TabletView[], seen: Observation): boolean {
  return tablets.some((was) => Cluster.tabletWithId(seen, was.tabletId)?.visibleVersion === was.visibleVersion);
}
