import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { Medium } from '../../model/scenario.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  declines,
  excuses,
  Faults,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
  Tasks,
} from '../questions/index.ts';
import { movesWithLateEnds } from './lateEnds.ts';
import {
  describeMove,
  goesByScore,
  isShort,
  mediumOf,
  mediums,
  movesAllowed,
  movesIn,
  newMoves,
  pathIn,
  tabletOf,
  UNSHOWN,
} from './moves.ts';
import { basisOfSource, kindByOrigin } from './origins.ts';

const common = { suite: 'balancing', needs: ['advance'], form: 'step', of: 'all' } as const;

/** What may be picked for a move, and where it may go (R01, R24, R27). */
export const pickProperties: readonly Property[] = [
  {
    ...common,
    id: 'LB-13',
    title: 'only healthy tablets are moved, one replica at a time',
    clauses: ['R27'],
    basis: stated('Balancing policy', 'the tablets that are balanced are healthy ones', 'R27'),
    basisOfKinds: {
      'moved twice at once': convention('TabletScheduler', 'a tablet that has a task gets no second one'),
    },
    level: 'must',
    judge: judgePicked,
  },
  {
    ...common,
    id: 'LB-14',
    title: 'no replica moves to a backend that already has a replica of the same tablet',
    clauses: ['R01', 'R23'],
    basis: stated('Replica balancing', 'replicas of one tablet lie on different backends', 'R01'),
    level: 'must',
    only: ['advance'],
    judge: judgeSpread,
  },
  {
    ...common,
    id: 'LB-15',
    title: 'moves stay within one storage medium while it has room',
    clauses: ['R24'],
    basis: stated(
      'Replica balancing',
      'where possible, tablets move between backends of the same storage medium',
      'R24',
    ),
    basisOfKinds: basisOfSource,
    level: 'must',
    only: ['advance'],
    judge: judgeMedium,
  },
  {
    ...common,
    needs: ['advance', 'setConfig'],
    id: 'LB-16',
    title: 'no more moves are picked than the configuration allows',
    clauses: ['R27'],
    basis: convention('the page FE Configuration', 'tablet_sched_max_balancing_tablets limits the moves'),
    level: 'should',
    only: ['advance'],
    judge: judgeNumber,
  },
];

const mayHaveBeenHealthy = excuses<[before: TabletView, after: TabletView]>({
  'a load became visible meanwhile': (before, after) => before.visibleVersion !== after.visibleVersion,
});

function judgePicked(step: Step, say: Say): void {
  const twice = movedTwice(Tasks.openIn(step.after));
  if (twice !== undefined)
    about(say, twice).violated('moved twice at once', `tablet ${twice.TabletId} has two moves at once`);
  for (const task of cases(say, step.command.do === 'advance' ? newMoves(step) : [])) {
    const before = Cluster.tabletWithId(step.before, task.TabletId);
    const after = Cluster.tabletWithId(step.after, task.TabletId);
    if (before === undefined || after === undefined || mayHaveBeenHealthy(say, before, after)) continue;
    say.exercised();
    const reason = ailment(step, before, after);
    if (reason !== undefined)
      about(say, after).violated('unhealthy tablet moved', `${Tablets.describe(after)} is to be moved, but ${reason}`);
  }
}

const movedTwice = memoizedLatest((open: readonly TaskRow[]): TaskRow | undefined => {
  const moving = open.filter(({ Type }) => Type === 'BALANCE');
  return moving.find((task, nth) => moving.findIndex(({ TabletId }) => TabletId === task.TabletId) !== nth);
});

/** Why the tablet cannot have been healthy at any moment of the step, or undefined. */
function ailment(step: Step, before: TabletView, after: TabletView): string | undefined {
  const ailing = before.replicas.find((row) => isAilingThroughout(step, after, row));
  if (ailing !== undefined) return `its replica ${ailing.ReplicaId} is ${ailing.State}/${ailing.Status} all the while`;
  const mayHaveBeenSound = ({ ReplicaId, BackendId, Status }: ReplicaStatusRow): boolean =>
    Status === 'OK' ||
    (Tablets.rowWithId(after, ReplicaId)?.Status ?? Status) !== Status ||
    Tasks.endedFor(step.after, after.tabletId).some(
      (task) => Tasks.isFinishedRepair(task) && task.DestBe === BackendId,
    );
  const sound = new Set([...before.replicas, ...after.replicas].filter(mayHaveBeenSound).map((row) => row.ReplicaId));
  const isCounted = step.profile.backendDownToleranceMs === 0 && isShort(step);
  if (!isCounted || sound.size >= after.replicationNum) return undefined;
  return `it has ${sound.size} of ${after.replicationNum} sound replicas`;
}

/** Between one ailment and another a replica may have been sound, so the same one must show at both looks. */
function isAilingThroughout(step: Step, after: TabletView, row: ReplicaStatusRow): boolean {
  const now = Tablets.rowWithId(after, row.ReplicaId);
  const later = now === undefined ? [] : ailmentsOf(step, step.after, now);
  return ailmentsOf(step, step.before, row).some((has, nth) => has && later[nth] === true);
}

/** Whether the replica is bad, leaving, behind, dead. Within its tolerance a release takes a silent backend for alive. */
function ailmentsOf({ profile }: Step, observation: Observation, row: ReplicaStatusRow): readonly boolean[] {
  return [
    Tablets.isBad(row),
    Cluster.backendWithId(observation, row.BackendId)?.decommissioned !== false,
    row.Status === 'VERSION_ERROR',
    row.Status === 'DEAD' && profile.backendDownToleranceMs === 0,
  ];
}

function judgeSpread(step: Step, say: Say): void {
  const late = movesWithLateEnds(step);
  for (const task of [...newMoves(step), ...late]) {
    const before = Cluster.tabletWithId(step.before, task.TabletId);
    const after = Cluster.tabletWithId(step.after, task.TabletId);
    if (before === undefined || after === undefined || task.DestBe === UNSHOWN) continue;
    say.exercised();
    const held = Tablets.rowOn(before, task.DestBe);
    // A move may list its own copy while it waits.
    if (held?.State === 'CLONE' && late.includes(task)) continue;
    if (held !== undefined && Tablets.has(after, held.ReplicaId))
      about(say, task).violated(
        'backend holds the tablet',
        `${describeMove(task)}: the destination already has replica ${held.ReplicaId}`,
      );
  }
}

/** A move may be given another disk while it waits. */
function hasNewDisk({ before }: Step, task: TaskRow): boolean {
  return Tasks.sameIn(Tasks.openIn(before), task)?.DestPath !== task.DestPath;
}

function judgeMedium(step: Step, say: Say): void {
  for (const task of movesIn(step).filter((move) => hasNewDisk(step, move))) {
    const tablet = tabletOf(step, task);
    const wanted = tablet === undefined ? undefined : mediumOf(step, tablet);
    const to = pathIn(step, task.DestBe, task.DestPath)?.medium;
    if (tablet === undefined || wanted === undefined) continue;
    if (declines(say, to === undefined ? 'the disk of the destination is not shown' : undefined)) continue;
    say.exercised();
    // A replica that lies on another medium than its table asks for may be moved within that one.
    const other =
      to === wanted || to === pathIn(step, task.SrcBe, task.SrcPath)?.medium
        ? undefined
        : otherPlace(step, tablet, wanted, task.DestBe);
    if (other === undefined) continue;
    const kind = kindByOrigin(
      step,
      task,
      'medium changed',
      (move) => move.SrcBe === task.SrcBe || !mayHoldOn(step, move.SrcBe, to),
    );
    about(say, task).violated(kind, `${describeMove(task)} ends on ${to}, but ${other.name} has room on ${wanted}`);
  }
}

/** No view says on which of its disks a backend keeps a replica. */
function mayHoldOn({ before }: Step, backendId: string, medium: Medium | undefined): boolean {
  return Cluster.backendWithId(before, backendId)?.disks.some((disk) => disk.medium === medium) === true;
}

/** The destination itself or a backend without the tablet, if it has half of a disk of the medium left, before and after the step. */
function otherPlace(
  { before, after, ledger }: Step,
  tablet: TabletView,
  medium: Medium,
  destination: string,
): BackendView | undefined {
  const hasHalfEmptyDisk = (backend: BackendView | undefined): boolean =>
    backend?.alive === true &&
    !backend.decommissioned &&
    Faults.disksOf(ledger, backend).some(
      (disk) => disk.online && disk.medium === medium && disk.freeBytes * 2 > disk.totalBytes,
    );
  return after.backends.find(
    (backend) =>
      hasHalfEmptyDisk(backend) &&
      hasHalfEmptyDisk(Cluster.backendWithId(before, backend.id)) &&
      (backend.id === destination || Tablets.rowOn(tablet, backend.id) === undefined),
  );
}

/** By disks and counts each medium is balanced by itself, and the share of every backend is rounded up (balancing.md#moves-by-disk-use). */
function judgeNumber(step: Step, say: Say): void {
  const limit = movesAllowed(step.ledger);
  const open = limit === undefined ? [] : Tasks.openIn(step.after).filter(Tasks.isMove);
  if (limit === undefined || open.length === 0) return;
  const before = Tasks.openIn(step.before).filter(Tasks.isMove).length;
  const most = goesByScore(step) ? limit : mediums.length * (limit + step.after.backends.length);
  say.exercised();
  if (open.length > Math.max(most, before))
    say.violated('too many moves', `${open.length} moves wait or run, but ${limit} are allowed`);
}
