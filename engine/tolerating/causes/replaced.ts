import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { ReplicaStatusRow } from '../../../model/views/replication.ts';
import { Cluster, Tablets, Tasks } from '../../../properties/questions/index.ts';

/** The tablets of a load, with the replicas that it was written to and the versions that were visible before its commit. */
interface Written {
  readonly tablets: readonly TabletView[];
  readonly isOpen: boolean;
}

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
  const written = new Map<string, Written>();
  const tabletIds = new Set<string>();
  return (before, after, command, outcome) => {
    const isRefused = outcome?.kind === 'refused';
    if ((command?.do === 'load' || command?.do === 'beginLoad') && !isRefused) {
      const tablets = Cluster.tabletsIn(before, command.table, command.partitions) ?? [];
      written.set(command.load, { tablets, isOpen: command.do === 'beginLoad' });
    }
    if (command?.do === 'abortLoad' || command?.do === 'commitLoad') {
      const load = written.get(command.load);
      const isCommitted = command.do === 'commitLoad' && !isRefused;
      if (load?.isOpen === true && isCommitted) written.set(command.load, committed(load, before));
      else if (load?.isOpen === true) written.delete(command.load);
    }
    for (const [label, load] of written) {
      if (load.isOpen) continue;
      for (const was of load.tablets) if (hasCreditedSuccessor(was, after)) tabletIds.add(was.tabletId);
      if (!isUnpublished(load.tablets, after)) written.delete(label);
    }
    return [...tabletIds].filter((id) => Cluster.tabletWithId(before, id) !== undefined);
  };
}

/** Other loads may have become visible while this one was open. */
function committed({ tablets }: Written, before: Observation): Written {
  const versionOf = (was: TabletView): number => (Cluster.tabletWithId(before, was.tabletId) ?? was).visibleVersion;
  return { tablets: tablets.map((was) => ({ ...was, visibleVersion: versionOf(was) })), isOpen: false };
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
