import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { ReplicaStatusRow } from '../../../model/views/replication.ts';
import { Cluster, Tablets, Tasks } from '../../../properties/questions/index.ts';

/** The tablets of a load, with the replicas that it was written to and the versions that precede its own. */
interface Written {
  tablets: readonly TabletView[];
  isOpen: boolean;
  isPrepared: boolean;
  hasOutlivedLeader: boolean;
}

/** To be told of each step. Gives the ids of the tablets in which a replica has been credited with a load that it lacks. */
type Watch = (before: Observation, after: Observation, command?: Command, outcome?: Outcome) => readonly string[];

/** A commit knows a replica only by its backend, and so takes a successor on that backend for the one that has the rows (loads.md#commit). */
export function watchReplaced(): Watch {
  return watchCredited((row, was) => Tablets.rowOn(was, row.BackendId) !== undefined);
}

/** A new leader does not know who has written a prepared load, and takes any clone for a writer (loads.md#prepared-loads). */
export function watchForgottenWriters(): Watch {
  return watchCredited((_, __, load) => load.isPrepared && load.hasOutlivedLeader);
}

/** Nobody asks whether a clone that is marked DECOMMISSION has written a prepared load (loads.md#prepared-loads). */
export function watchLeavingClones(): Watch {
  return watchCredited((row, _, load) => load.isPrepared && row.State === 'DECOMMISSION');
}

/** Nor does 3.4.3 ask that of a replica in the state CLONE (loads.md#prepared-loads-on-34). */
export function watchRunningClones(): Watch {
  return watchCredited((row, _, load) => load.isPrepared && row.State === 'CLONE');
}

/** A follower of 3.4.3 takes every replica for a writer, which shows when it becomes the leader (loads.md#prepared-loads-on-34). */
export function watchFollowerCredits(): Watch {
  const tabletIds = new Set<string>();
  let wasAnyPrepared = false;
  return (before, after, command) => {
    wasAnyPrepared ||= command?.do === 'prepareLoad';
    if (wasAnyPrepared && command?.do === 'changeLeader')
      for (const was of Cluster.allTablets(before)) if (hasForgottenFailure(was, after)) tabletIds.add(was.tabletId);
    return [...tabletIds].filter((id) => Cluster.tabletWithId(before, id) !== undefined);
  };
}

function hasForgottenFailure(was: TabletView, seen: Observation): boolean {
  const { replicas = [] } = Cluster.tabletWithId(seen, was.tabletId) ?? {};
  return was.replicas.some(
    ({ ReplicaId, LastFailedVersion }) =>
      LastFailedVersion > 0 &&
      replicas.some((row) => row.ReplicaId === ReplicaId && row.LastFailedVersion < LastFailedVersion),
  );
}

/** Follows the replicas that loads were written to until these are visible. */
function watchCredited(isMistaken: (newcomer: ReplicaStatusRow, was: TabletView, load: Written) => boolean): Watch {
  const written = new Map<string, Written>();
  const tabletIds = new Set<string>();
  return (before, after, command, outcome) => {
    if (command !== undefined) follow(written, command, outcome?.kind === 'refused', before);
    for (const [label, load] of written) {
      if (load.isOpen) continue;
      for (const was of load.tablets)
        if (unmarkedNewcomers(was, after).some((row) => isMistaken(row, was, load))) tabletIds.add(was.tabletId);
      if (!isUnpublished(load.tablets, after)) written.delete(label);
    }
    return [...tabletIds].filter((id) => Cluster.tabletWithId(before, id) !== undefined);
  };
}

function follow(written: Map<string, Written>, command: Command, isRefused: boolean, before: Observation): void {
  if (command.do === 'changeLeader') for (const load of written.values()) load.hasOutlivedLeader = true;
  else if ((command.do === 'load' || command.do === 'beginLoad') && !isRefused) {
    const tablets = Cluster.tabletsIn(before, command.table, command.partitions) ?? [];
    const load = { tablets, isOpen: true, isPrepared: false, hasOutlivedLeader: false };
    if (command.do === 'load') commit(load, written, before);
    written.set(command.load, load);
  } else if (command.do === 'prepareLoad' || command.do === 'commitLoad' || command.do === 'abortLoad') {
    const load = written.get(command.load);
    if (load?.isOpen !== true) return;
    if (command.do === 'prepareLoad') load.isPrepared ||= !isRefused;
    else if (command.do === 'commitLoad' && !isRefused) commit(load, written, before);
    else written.delete(command.load);
  }
}

/** Other loads may have been committed while this one was open, and need not be visible yet. */
function commit(load: Written, written: ReadonlyMap<string, Written>, before: Observation): void {
  const ahead = [...written.values()].flatMap(({ isOpen, tablets }) => (isOpen ? [] : tablets));
  const versionOf = (was: TabletView): number =>
    Math.max(
      (Cluster.tabletWithId(before, was.tabletId) ?? was).visibleVersion,
      ...ahead.filter(({ tabletId }) => tabletId === was.tabletId).map(({ visibleVersion }) => visibleVersion + 1),
    );
  load.tablets = load.tablets.map((was) => ({ ...was, visibleVersion: versionOf(was) }));
  load.isOpen = false;
}

/** The replicas that have come since, and are not marked as lacking the load, although no clone has brought that. */
function unmarkedNewcomers(was: TabletView, seen: Observation): readonly ReplicaStatusRow[] {
  const { replicas = [] } = Cluster.tabletWithId(seen, was.tabletId) ?? {};
  const isBrought = ({ BackendId }: ReplicaStatusRow): boolean =>
    Tasks.endedFor(seen, was.tabletId)
      .filter(Tasks.isFinishedClone)
      .some(({ DestBe, VisibleVer }) => DestBe === BackendId && VisibleVer > was.visibleVersion);
  return replicas.filter(
    (row) => !Tablets.has(was, row.ReplicaId) && row.LastFailedVersion <= was.visibleVersion && !isBrought(row),
  );
}

/** Whether the version of the load is not visible yet. */
function isUnpublished(tablets: readonly TabletView[], seen: Observation): boolean {
  return tablets.some(
    (was) =>
      (Cluster.tabletWithId(seen, was.tabletId)?.visibleVersion ?? Number.POSITIVE_INFINITY) <= was.visibleVersion,
  );
}
