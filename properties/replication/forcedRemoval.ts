import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  adoptedReplicas,
  Cluster,
  cases,
  excuses,
  Faults,
  roomsIn,
  type Say,
  Slots,
  type Step,
  Tablets,
  Tasks,
} from '../questions/index.ts';

/**
 * Removals by force are for tablets that have a replica on every backend (R08). Profiles of releases say that they compare numbers instead
 * (health.md#removal-before-repair).
 */
export function judgeRoom(step: Step, say: Say): void {
  for (const task of cases(say, step.after.ended)) {
    const tablet = reducedByForce(step, task);
    if (tablet === undefined || isUntraceable(say, step, task)) continue;
    say.exercised();
    const free = freeBackend(step, tablet, task);
    if (free !== undefined && !mayIgnoreRoom(say, step, tablet))
      about(say, tablet).violated(
        'removed though a backend is free',
        `a replica of ${Tablets.describe(tablet)} was removed to make room, but ${free.name} has room and none of the tablet`,
      );
  }
}

const mayIgnoreRoom = excuses({ 'this release goes by the number of live backends': isForcedByCounts });

/** A release makes room as soon as a tablet has as many replicas as there are live backends. */
function isForcedByCounts({ before, after, profile }: Step, tablet: TabletView): boolean {
  if (profile.forceRedundantBy !== 'count') return false;
  const living = before.backends.filter(({ id, alive }) => alive && Cluster.backendWithId(after, id)?.alive === true);
  const adopted = adoptedReplicas(tablet, Cluster.tabletWithId(after, tablet.tabletId), after);
  return tablet.replicas.length + adopted.length >= living.length;
}

/**
 * The tablet as it was, if the task has removed one of its replicas by force. The status alone does not prove that: where every backend
 * holds a replica, such a task may repair one in place.
 */
function reducedByForce({ before, after }: Step, { Status, State, TabletId }: TaskRow): TabletView | undefined {
  if (Status !== 'FORCE_REDUNDANT' || State !== 'FINISHED') return undefined;
  const [was, is] = [before, after].map((seen) => Cluster.tabletWithId(seen, TabletId));
  return is !== undefined && was?.replicas.some(({ ReplicaId }) => !Tablets.has(is, ReplicaId)) === true
    ? was
    : undefined;
}

const isUntraceable = excuses<[Step, TaskRow]>({
  'the tablet had another task meanwhile': hadEarlierTask,
  'a failed clone may have taken the slots of any backend': Tasks.hasHiddenClone,
});

/** What another task has done meanwhile nobody can tell. */
function hadEarlierTask({ before, after }: Step, task: TaskRow): boolean {
  return [...before.pending, ...before.running, ...after.ended].some(
    (other) =>
      other.TabletId === task.TabletId && other.Create !== task.Create && (other.Create ?? 0) <= (task.Create ?? 0),
  );
}

/** A backend that could have been given a replica of the tablet before the step and all through it; a new one only once it is in the statistics. */
function freeBackend(step: Step, tablet: TabletView, removal: TaskRow): BackendView | undefined {
  const { before, after, ledger } = step;
  const medium = Cluster.table(before, tablet.table)?.medium ?? 'HDD';
  const isKnown = ({ id }: BackendView): boolean => before.load[medium].some((row) => row.BeId === id && row.Available);
  // Simulated tablets may fill much of a disk within one step. Those on a running cluster hold a few rows.
  const freeShare = step.isRunning === true ? 0.2 : 0.5;
  const isRoomy = (backend: BackendView | undefined): boolean =>
    backend?.alive === true &&
    !backend.decommissioned &&
    Faults.disksOf(ledger, backend).some(
      (disk) => disk.online && disk.medium === medium && disk.freeBytes > freeShare * disk.totalBytes,
    );
  return after.backends.find(
    (backend) =>
      Faults.takesWrites(ledger, backend.name) &&
      !Faults.mayFailClones(step, backend.name) &&
      isKnown(backend) &&
      roomsIn(step).some(({ id }) => id === backend.id) &&
      isRoomy(backend) &&
      isRoomy(Cluster.backendWithId(before, backend.id)) &&
      Tablets.rowOn(tablet, backend.id) === undefined &&
      after.slots.every((path) => path.BeId !== backend.id || Slots.usableIn(step, path) > 0) &&
      wasFreeUntil(step, removal, backend.id),
  );
}

/**
 * Whether no other tablet was copied from or to the backend, which may leave it without a free slot, and what it has of this one came by
 * another task: a removal may have begun as a move to there.
 */
function wasFreeUntil({ before, after }: Step, removal: TaskRow, backendId: string): boolean {
  const others = [...before.running, ...after.pending, ...after.running, ...after.ended].filter(
    (task) => (task.SrcBe === backendId || task.DestBe === backendId) && !Tasks.isSame(task, removal),
  );
  if (others.some(({ TabletId }) => TabletId !== removal.TabletId)) return false;
  return others.length > 0 || Tablets.rowOn(Cluster.tabletWithId(after, removal.TabletId), backendId) === undefined;
}
