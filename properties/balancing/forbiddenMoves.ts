import type { BackendView, DiskView, TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  Faults,
  Limits,
  type Property,
  type Say,
  Slots,
  type Step,
  stated,
  Tablets,
  Tasks,
} from '../questions/index.ts';

const described = { level: 'must', suite: 'balancing', needs: ['advance'] } as const;

/**
 * Properties of clones that must not be started, or not there (R23, R24; scheduler.md#outdated-tasks,
 * scheduler.md#choosing-a-destination).
 */
export const moveProperties: readonly Property[] = [
  {
    ...described,
    id: 'SC-12',
    title: "a new replica is put on a disk of its table's storage medium, if such a disk has room and a free slot",
    clauses: ['R24'],
    basis: convention('TabletScheduler', 'a repair prefers a path of the medium of the table'),
    form: 'always',
    of: 'tasks',
    judge: (step, say) => {
      for (const task of Tasks.startedIn(step))
        if (task.Type === 'REPAIR' && makesNewReplica(step, task)) judgeMedium(step, say, task);
    },
  },
  {
    ...described,
    id: 'SC-22',
    title: 'a move is not carried out for a tablet that has become unhealthy',
    clauses: ['R23'],
    basis: stated('Balancing policy', 'the tablets that are balanced are healthy ones', 'R27'),
    form: 'always',
    of: 'tasks',
    judge: (step, say) => {
      const { running, ended } = step.after;
      for (const task of cases(say, step.command.do === 'advance' ? [...running, ...ended] : []))
        if (task.Type === 'BALANCE') judgeMove(step, say, task);
    },
  },
];

/** The status alone does not tell: a backend that is emptied may be relieved by a lagging replica that catches up where it lies. */
function makesNewReplica({ before, after }: Step, task: TaskRow): boolean {
  const { TabletId, DestBe } = task;
  if (!Tasks.addsReplica(task)) return false;
  const [was, is] = [before, after].map((seen) => Tablets.rowOn(Cluster.tabletWithId(seen, TabletId), DestBe));
  const wasJustMade = Tasks.endedFor(after, TabletId).some(
    (other) => Tasks.isFinishedClone(other) && other.DestBe === DestBe,
  );
  const wasThere = was !== undefined && was.ReplicaId === is?.ReplicaId;
  return is?.State === 'CLONE' || !(wasThere || wasJustMade);
}

function judgeMedium(step: Step, say: Say, task: TaskRow): void {
  const tablet = Cluster.tabletWithId(step.after, task.TabletId);
  const medium = tablet === undefined ? undefined : Cluster.table(step.after, tablet.table)?.medium;
  const chosen = Cluster.backendWithId(step.after, task.DestBe)?.disks.find((disk) => disk.pathHash === task.DestPath);
  if (tablet === undefined || medium === undefined) return;
  if (chosen === undefined) return void say.skipped?.('the disk of the destination is not shown');
  say.exercised();
  if (chosen.medium === medium) return;
  // StarRocks tries one path of each backend, so a second one that is free proves nothing.
  const better = step.after.backends.find((backend) => {
    const disks = Faults.disksOf(step.ledger, backend).filter((disk) => disk.medium === medium);
    return disks.length > 0 && disks.every((disk) => wouldTake(step, task, tablet, backend, disk));
  });
  if (better !== undefined)
    about(say, tablet).violated(
      'wrong medium',
      `the new replica of ${Tablets.describe(tablet)} is on ${chosen.medium} of ${Cluster.backendName(step.after, task.DestBe)}, while ${better.name} has room on ${medium}`,
    );
}

/** Whether the path could have been chosen for certain, at any moment of the step. */
function wouldTake(step: Step, task: TaskRow, tablet: TabletView, backend: BackendView, disk: DiskView): boolean {
  const was = Cluster.backendWithId(step.before, backend.id);
  const isAvailable = [was, backend].every((view) => view?.alive === true && !view.decommissioned);
  const earlier = was?.disks.find((other) => other.pathHash === disk.pathHash);
  const held = Tablets.rowOn(at(step.before.tablets, tablet.index), backend.id) ?? Tablets.rowOn(tablet, backend.id);
  if (!isAvailable || held !== undefined || earlier?.online !== true || !disk.online) return false;
  if (step.isReal === true && !isOffered(step, backend, disk)) return false;
  return staysHalfEmpty(step, task, earlier) && staysHalfEmpty(step, task, disk) && alwaysHadSlot(step, backend, disk);
}

/** A release chooses by its load statistics, which may be older than the backend, the disk, or the room on it. */
function isOffered({ before, after }: Step, { id }: BackendView, { medium, totalBytes }: DiskView): boolean {
  return [before, after].every(({ load }) =>
    load[medium].some((row) => row.BeId === id && row.Available && row.Capacity - row.UsedCapacity > totalBytes / 2),
  );
}

/** A disk that would be half empty even with all that there is takes a tablet under every reading of the limits. */
function staysHalfEmpty(
  { after, ledger }: Step,
  { SrcBe, SrcPath }: TaskRow,
  { freeBytes, totalBytes }: DiskView,
): boolean {
  const source = Cluster.backendWithId(after, SrcBe)?.disks.find((disk) => disk.pathHash === SrcPath);
  const needed = Math.max(
    Limits.mostBytes(ledger, after),
    source === undefined ? 0 : source.totalBytes - source.freeBytes,
  );
  return freeBytes - needed > totalBytes / 2;
}

function alwaysHadSlot(step: Step, { id }: BackendView, { pathHash }: DiskView): boolean {
  const path = step.after.slots.find((row) => row.BeId === id && row.PathHash === pathHash);
  return path !== undefined && step.command.do === 'advance' && Slots.wasNeverFull(step, path);
}

function judgeMove(step: Step, say: Say, task: TaskRow): void {
  const before = Cluster.tabletWithId(step.before, task.TabletId);
  const after = Cluster.tabletWithId(step.after, task.TabletId);
  const waited = Tasks.sameIn(step.before.pending, task) !== undefined;
  const isStarted = task.State !== 'CANCELLED' && (task.LstSched ?? 0) > step.before.nowMs;
  const hadItsTurn = waited || isStarted;
  if (!hadItsTurn || before === undefined || after === undefined) return;
  if (isStarted && before.visibleVersion !== after.visibleVersion)
    return void say.skipped?.('a load became visible meanwhile');
  say.exercised();
  const wrong = before.replicas.find(
    (row) => isUnfit(row, before) && isUnfit(Tablets.rowWithId(after, row.ReplicaId), after),
  );
  if (isStarted && wrong !== undefined)
    about(say, after).violated(
      'unhealthy tablet moved',
      `${Tablets.describe(after)} is moved, although its replica on ${Cluster.backendName(step.after, wrong.BackendId)} is bad or behind`,
    );
}

/** A finished replica that is bad or misses versions. */
function isUnfit(row: TabletView['replicas'][number] | undefined, { visibleVersion }: TabletView): boolean {
  if (row === undefined || row.State === 'CLONE') return false;
  return Tablets.isBad(row) || row.LastFailedVersion >= 0 || row.Version < visibleVersion;
}
