import type { WireBackend, WireLoad, WireObservation, WireShown, WireTask } from '../../adapters/stdio/wireTypes.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import type { ViewRow } from './expectation.ts';
import { following } from './reads.ts';
import { isHealthy } from './sights.ts';

/**
 * The views that invariants are about: each row has the rows that belong to it, and itself one command earlier as `was`.
 * The runners in `examples/runners` make the same, and the README there lists them.
 */
export type Linked = Readonly<Record<string, readonly ViewRow[]>>;

/** Makes the views of one run, step by step. */
export function linking(): (command: Command, outcome: Outcome, shown: WireShown) => Linked {
  let [before, sinceMs]: [Linked, number] = [{}, 0];
  const reads = following();
  return (command, outcome, shown) => {
    const views =
      'sharedData' in shown
        ? sharedDataViews(shown, before)
        : { ...tabletViews(shown, before, sinceMs), reads: reads(command, outcome) };
    const step = { do: command.do, kind: outcome.kind, sinceMs };
    [before, sinceMs] = [views, shown.nowMs];
    return Object.fromEntries(
      Object.entries(views).map(([view, rows]) => [view, rows.map((row) => ({ ...row, step }))]),
    );
  };
}

/** Gives each row the earlier one with the same values in these columns. */
function remembering<Row extends object>(
  rows: readonly Row[],
  earlier: readonly ViewRow[] = [],
  ...key: (keyof Row & string)[]
) {
  return rows.map((row) => ({
    ...row,
    was: earlier.find((was) => key.every((column) => was[column] === row[column])),
  }));
}

function tabletViews(shown: WireObservation, before: Linked, sinceMs: number): Linked {
  const backends = remembering(
    shown.backends.map((row) => ({ ...row })),
    before.backends,
    'id',
  );
  const backendWith = (id: unknown) => backends.find((backend) => backend.id === id);
  const placed = shown.tables.flatMap(({ partitions }) =>
    partitions.flatMap(({ tablets, visibleVersion, replicationNum }) =>
      tablets.map(({ id, replicas }) => ({
        ...{ id, visibleVersion, replicationNum },
        rows: replicas.map((row) => ({
          ...{ ...row, TabletId: id, visibleVersion, backend: backendWith(row.BackendId), healthy: isHealthy(row) },
          complete: row.Version >= visibleVersion && !row.IsBad && row.State !== 'CLONE',
        })),
      })),
    ),
  );
  const homes = shown.backends.filter(isHome).length;
  const moves = [...shown.running, ...shown.history].filter(
    ({ Type, Finished }) => Type === 'BALANCE' && (Finished === null || Finished > sinceMs),
  );
  const counted = placed.map(({ rows, ...tablet }) => ({
    ...{ ...tablet, homes, replicas: rows.length },
    moves: moves.filter(({ TabletId }) => TabletId === tablet.id).length,
    staying: rows.filter(({ healthy, backend }) => healthy && backend?.decommissioned === false).length,
    living: rows.filter(({ IsBad, backend }) => !IsBad && backend?.alive === true).length,
    healthy: rows.filter(({ healthy }) => healthy).length,
    complete: rows.filter(({ complete }) => complete).length,
    doubled: rows.length - new Set(rows.map(({ BackendId }) => BackendId)).size,
  }));
  const tablets = remembering(counted, before.tablets, 'id');
  const tabletWith = (id: unknown) => tablets.find((tablet) => tablet.id === id);
  const replicas = remembering(
    placed.flatMap(({ rows }) => rows),
    before.replicas,
    'ReplicaId',
  );
  const linked = (task: WireTask): ViewRow => {
    const replicaOn = (id: string) => replicas.find((row) => row.TabletId === task.TabletId && row.BackendId === id);
    return {
      ...{
        ...task,
        tablet: tabletWith(task.TabletId),
        source: replicaOn(task.SrcBe),
        destination: replicaOn(task.DestBe),
      },
      ...{
        backend: backendWith(task.DestBe),
        overdueMs: shown.nowMs - (task.LstSched ?? shown.nowMs) - task.Timeout * 1000,
      },
    };
  };
  const removed = (before.replicas ?? [])
    .filter((was) => !replicas.some(({ ReplicaId }) => ReplicaId === was.ReplicaId))
    .map((was) => ({ ...was, tablet: tabletWith(was.TabletId), backend: backendWith(was.BackendId) }));
  const [running, history] = [shown.running.map(linked), shown.history.map(linked)];
  const pending = shown.pending.map((task) => ({ ...linked(task), unvisitedMs: unvisitedMs(task, shown, sinceMs) }));
  return {
    ...{ backends, tablets, replicas, removed, pending, running, history, clones: [...running, ...history] },
    slots: remembering(slotRows(shown), before.slots, 'BeId', 'PathHash'),
    statistics: statisticRows(shown, replicas, sinceMs),
  };
}

/** How long a task has waited within this command while nothing ran, if no waiting task was ever visited. */
function unvisitedMs(
  { Create }: WireTask,
  { pending, running, history, nowMs }: WireObservation,
  sinceMs: number,
): number {
  if (running.length > 0 || pending.some(({ LstVisit }) => LstVisit !== null)) return 0;
  return nowMs - Math.max(sinceMs, Create ?? 0, ...history.map(({ Finished }) => Finished ?? 0));
}

/** Whether a backend would take a replica in any system. */
function isHome({ alive, decommissioned, disks }: WireBackend): boolean {
  return (
    alive && !decommissioned && disks.some(({ online, freeBytes, totalBytes }) => online && 2 * freeBytes > totalBytes)
  );
}

function slotRows({ slots, running }: WireObservation) {
  return slots.map((row) => {
    const isAt = (backend: string, path: string): boolean => backend === row.BeId && path === row.PathHash;
    const users = running.filter((task) => isAt(task.SrcBe, task.SrcPath) || isAt(task.DestBe, task.DestPath));
    const repairs = users.filter(({ Type }) => Type === 'REPAIR').length;
    return { ...row, used: row.TotalSlots - row.AvailSlots, repairs, moves: users.length - repairs };
  });
}

function statisticRows(shown: WireObservation, replicas: readonly ViewRow[], sinceMs: number): readonly ViewRow[] {
  const isAtRest = shown.pending.length + shown.running.length === 0 && replicas.every(({ healthy }) => healthy);
  const restMs = isAtRest ? shown.nowMs - Math.max(sinceMs, ...shown.history.map(({ Finished }) => Finished ?? 0)) : 0;
  const finished = shown.history.filter(({ State, Finished }) => State === 'FINISHED' && (Finished ?? 0) > sinceMs);
  return Object.values(shown.load ?? {}).flatMap((ofMedium) => {
    const rows = ofMedium.filter(({ Capacity }) => Capacity > 0);
    return rows.map((row) => ({
      ...{ ...row, restMs, replicas: replicas.filter(({ BackendId }) => BackendId === row.BeId).length },
      coefficients: row.CapCoeff + row.ReplCoeff,
      offCurve: row.CapCoeff - Math.min(1, Math.max(0.5, 2 * shareOf(row) - 0.5)),
      extraRoom: extraRoomOf(row, shown.backends),
      work: finished.length + shown.running.length,
      ...standingAmong(rows, row),
    }));
  });
}

/** By what part of its disks the statistics give a backend more room than those have. */
function extraRoomOf({ BeId, Capacity, UsedCapacity }: WireLoad, backends: readonly WireBackend[]): number {
  const disks = backends.find(({ id }) => id === BeId)?.disks ?? [];
  const sumOf = (bytes: 'freeBytes' | 'totalBytes'): number => disks.reduce((sum, disk) => sum + disk[bytes], 0);
  return sumOf('totalBytes') === 0 ? 0 : (Capacity - UsedCapacity - sumOf('freeBytes')) / sumOf('totalBytes');
}

function shareOf({ UsedCapacity, Capacity }: WireLoad): number {
  return UsedCapacity / Capacity;
}

/** A difference of this part of a disk, or of all replicas, shows in any score. */
const CLEAR = 0.02;

/** How a backend compares with the available ones of its medium. */
function standingAmong(rows: readonly WireLoad[], row: WireLoad) {
  const all = Math.max(
    1,
    rows.reduce((sum, { ReplicaNum }) => sum + ReplicaNum, 0),
  );
  const peers = rows.filter(({ Available }) => Available);
  const isHeavier = (peer: WireLoad): boolean => {
    const more = [shareOf(peer) - shareOf(row), (peer.ReplicaNum - row.ReplicaNum) / all];
    return peer.CapCoeff === row.CapCoeff && Math.min(...more) >= 0 && Math.max(...more) > CLEAR;
  };
  return {
    takers: peers.filter(({ Class, ReplicaNum }) => Class === 'LOW' && row.ReplicaNum - ReplicaNum >= 2).length,
    underrated: peers.filter((peer) => isHeavier(peer) && peer.Score <= row.Score).length,
  };
}

/** While the leader is down the views are old, and the bucket is not. */
function sharedDataViews({ sharedData, nowMs }: Exclude<WireShown, WireObservation>, before: Linked): Linked {
  if (sharedData.isUp === false) return {};
  const { jobs, snapshots, bucket } = sharedData;
  const finished = jobs.filter(({ STATE }) => STATE === 'FINISHED');
  const rows = jobs.map((row) => ({
    ...row,
    folder: bucket.folders.find(({ name, files }) => name === row.SNAPSHOT_NAME && files.length > 0),
    snapshot: snapshots.find(({ SNAPSHOT_NAME }) => SNAPSHOT_NAME === row.SNAPSHOT_NAME),
    listed: snapshots.some(({ SNAPSHOT_NAME }) => SNAPSHOT_NAME === row.SNAPSHOT_NAME),
    newest: row.STATE === 'FINISHED' && finished.every((other) => (other.CREATED_TIME ?? 0) <= (row.CREATED_TIME ?? 0)),
    finishedJobs: finished.length,
    restMs: nowMs - Math.max(0, ...jobs.map(({ FINISHED_TIME }) => FINISHED_TIME ?? 0)),
  }));
  return { jobs: remembering(rows, before.jobs, 'JOB_ID') };
}
