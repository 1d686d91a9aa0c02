import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { CommandKind } from '../../model/scenario.ts';
import { counted } from '../../model/util/words.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  excuses,
  Faults,
  factsOfStaleMark,
  hindersRepairs,
  implied,
  keepsSurplus,
  type Ledger,
  Loads,
  type Property,
  type Say,
  type Step,
  settleBoundMs,
  stated,
  Tablets,
  TaskMap,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { watchCircles } from './circles.ts';
import { describeMove, endsOf, isMoved, isShort, movesIn } from './moves.ts';
import { basisOfSource, lighterOrigins, sourceNotRelieved } from './origins.ts';

const common = { suite: 'balancing', needs: ['advance'] } as const;

const laggingCopyRemoved = 'lagging copy removed';

/** What becomes of moves (R23, R27; balancing.md#which-moves-are-chosen). */
export const moveOutcomes: readonly Property[] = [
  {
    ...common,
    id: 'LB-8',
    title: 'a tablet that is being moved keeps all of its complete replicas until the new one is complete',
    clauses: ['R23'],
    basis: stated('Replica balancing', 'a move makes the new replica first and drops the old one then', 'R23'),
    level: 'must',
    form: 'step',
    of: 'tablet',
    only: ['advance'],
    judge: judgeWholeness,
  },
  {
    ...common,
    id: 'LB-12',
    title: 'while nothing else happens moves never return the replicas to an earlier placement',
    clauses: ['R23', 'R27'],
    basis: implied('Replica balancing', 'moves are for reaching a balance, which moves in a circle never do'),
    basisOfKinds: {
      'moves in a circle': convention(
        'DiskAndTabletLoadReBalancer',
        'a move is made only if it narrows a gap, so none overshoots',
      ),
    },
    level: 'should',
    form: 'eventually',
    start: watchCircles,
  },
  {
    ...common,
    id: 'LB-18',
    title: 'after a move the copy on the former backend is the one that goes',
    clauses: ['R11', 'R23'],
    basis: stated('Replica balancing', 'the replica that a move drops is the one on the backend with high load', 'R23'),
    basisOfKinds: {
      ...basisOfSource,
      // The documentation also says that a lagging replica is the first to go.
      [laggingCopyRemoved]: convention('TabletScheduler', 'a new copy that has missed a write may catch up first'),
    },
    level: 'must',
    // Which copy is left stays as it is, whenever somebody looks.
    conclusive: ['new copy removed', laggingCopyRemoved],
    form: 'eventually',
    start: watchLeftovers,
  },
  {
    ...common,
    id: 'LB-21',
    title: 'if the leader changes after a move has made its copy, the new leader does not remove that copy',
    clauses: ['R11', 'R22', 'R23'],
    basis: implied('Replica balancing', 'a move drops the replica on the backend with high load, whoever leads'),
    level: 'should',
    needs: ['advance', 'changeLeader'],
    form: 'eventually',
    start: watchInheritedMoves,
  },
];

/** Why a tablet that is being moved may be short of complete replicas. */
const mayBeShort = excuses<[step: Step, before: TabletView, after: TabletView]>({
  'a load became visible meanwhile': (_, before, after) => before.visibleVersion !== after.visibleVersion,
  'a replica was removed by force meanwhile': wasForced,
  'the tablet was not fully replicated': (step, before) => !isFullyReplicated(step, before),
});

function judgeWholeness(step: Step, say: Say, before: TabletView, after: TabletView): void {
  if (!isMoved(step, after) || mayBeShort(say, step, before, after)) return;
  say.exercised();
  const left = Tablets.completeRows(after).filter((row) => !isKnownDead(step, row)).length;
  if (left < after.replicationNum)
    about(say, after).violated(
      'replica removed too early',
      `${Tablets.describe(after)} is moved and has ${counted(left, 'complete replica')}`,
      factsOfStaleMark(step, after),
    );
}

/** A destination may crash unnoticed as its move ends. But a copy on a backend that was already shown as dead replaces nothing. */
function isKnownDead({ before, after, ledger }: Step, { BackendId }: ReplicaStatusRow): boolean {
  const isShownDead = [before, after].every((seen) => Cluster.backendWithId(seen, BackendId)?.alive === false);
  return isShownDead && ledger.crashed.has(Cluster.backendName(before, BackendId));
}

/** Where no backend is free a lost replica makes room first (health.md#what-the-kit-demands). */
function wasForced({ after }: Step, { tabletId }: TabletView): boolean {
  return Tasks.endedFor(after, tabletId).some((task) => task.Status === 'FORCE_REDUNDANT');
}

/** Whether the tablet has all of its replicas, on backends that nothing ails, and none beyond those but an unfinished one. */
function isFullyReplicated({ before, ledger }: Step, tablet: TabletView): boolean {
  const finished = tablet.replicas.filter((row) => row.State !== 'CLONE');
  return (
    Tablets.completeRows(tablet).length >= tablet.replicationNum &&
    finished.every(
      (row) => row.Status === 'OK' && keepsItsCopy(ledger, Cluster.backendWithId(before, row.BackendId), tablet),
    )
  );
}

function keepsItsCopy(ledger: Ledger, backend: BackendView | undefined, tablet: TabletView): boolean {
  if (backend?.alive !== true || backend.decommissioned || ledger.crashed.has(backend.name)) return false;
  return !Faults.mayBeLost(ledger, tablet, backend.name);
}

function watchLeftovers(): Watcher {
  /** Tablets with a finished move whose superfluous replica has not gone yet, with that move. */
  const moved = new Map<string, TaskRow>();
  /** Moves whose copy has seen no disturbance while it was made, with the backends that they cannot have been meant to relieve. */
  const sound = new TaskMap<readonly string[]>();
  /** Tablets whose new copy lacked nothing when it was last seen in service. */
  const current = new Set<string>();
  /** Since when nothing has stood in the way of a removal. */
  let freeSinceMs = 0;
  return (step, say) => {
    if (mayDelayRemovals(step)) freeSinceMs = step.after.nowMs;
    const disturbance = disturbanceIn(step);
    if (disturbance !== undefined) {
      if (moved.size > 0 || movesIn(step).length > 0) say.skipped?.(disturbance);
      if (moved.size > 0) moved.clear();
      sound.clear();
      return;
    }
    for (const task of movesIn(step)) {
      if (Tasks.sameIn(step.before.running, task) === undefined)
        sound.put(task, sound.get(task) ?? lighterOrigins(step, task));
      if (task.State !== 'FINISHED' || sound.get(task) === undefined) continue;
      moved.set(task.TabletId, task);
      current.delete(task.TabletId);
    }
    for (const [tabletId, task] of cases(say, moved)) {
      const tablet = Cluster.tabletWithId(step.after, tabletId);
      if (tablet !== undefined) followCopy(step, current, tablet, task);
      if (tablet === undefined || mayKeepAnother(say, step, tablet, task)) moved.delete(tabletId);
      else if (!hasSurplus(tablet) && moved.delete(tabletId))
        judgeLeftover(step, say, tablet, task, sound.get(task) ?? [], current.has(tabletId));
      else if (isRemovalOverdue(step, tablet, task, freeSinceMs) && moved.delete(tabletId))
        reportStaying(say, tablet, task);
    }
  };
}

/** A removal waits its turn behind other repairs, and for a new copy that has missed a load. */
function mayDelayRemovals(step: Step): boolean {
  const isRepair = ({ Type }: TaskRow): boolean => Type === 'REPAIR';
  if (!Faults.areAbsent(step) || hindersRepairs(step) || Loads.areUnfinished(step)) return true;
  return Tasks.openIn(step.after).some(isRepair) || step.after.ended.some(Tasks.isFinishedRepair);
}

/** The copy on the former backend may stay for as long as any repair may take. */
function isRemovalOverdue(step: Step, tablet: TabletView, move: TaskRow, freeSinceMs: number): boolean {
  const waitedMs = step.after.nowMs - Math.max(freeSinceMs, move.Finished ?? step.after.nowMs);
  if (waitedMs <= settleBoundMs(step) || isMoved(step, tablet) || keepsSurplus(step, tablet)) return false;
  return Tablets.rowOn(tablet, move.SrcBe) !== undefined && tablet.replicas.every(({ Status }) => Status === 'OK');
}

function reportStaying(say: Say, tablet: TabletView, { SrcBe, DestBe }: TaskRow): void {
  say.exercised();
  about(say, tablet).violated(
    'former copy stays',
    `${Tablets.describe(tablet)} was moved from backend ${SrcBe} to ${DestBe} long ago, but still has both copies`,
  );
}

/** A copy that is marked to go while it is behind may catch up afterwards, so only the step that it began in service counts. */
function followCopy({ before }: Step, current: Set<string>, tablet: TabletView, { DestBe }: TaskRow): void {
  const copy = Tablets.rowOn(Cluster.tabletWithId(before, tablet.tabletId), DestBe);
  if (copy?.State !== 'NORMAL') return;
  if (Tablets.isComplete(copy, tablet.visibleVersion)) current.add(tablet.tabletId);
  else current.delete(tablet.tabletId);
}

/** Why the copy on the former backend need not be the one that goes. */
const mayKeepAnother = excuses<[Step, TabletView, TaskRow]>({
  'loads overtook the new copy twice': wasOvertaken,
  'a replica may be lost or leaving': ({ after, ledger }, tablet) =>
    !tablet.replicas.every((row) => keepsItsCopy(ledger, Cluster.backendWithId(after, row.BackendId), tablet)),
});

function hasSurplus({ replicas, replicationNum }: TabletView): boolean {
  return replicas.filter((row) => row.State !== 'CLONE').length > replicationNum;
}

/** A new copy that is still behind after a repair, because loads have gone on, has had its chance. */
function wasOvertaken({ after }: Step, tablet: TabletView, move: TaskRow): boolean {
  const copy = Tablets.rowOn(tablet, move.DestBe);
  if (copy !== undefined && Tablets.isComplete(copy, tablet.visibleVersion)) return false;
  return Tasks.endedFor(after, move.TabletId).some(
    ({ Type, DestBe, VisibleVer }) => Type === 'REPAIR' && DestBe === move.DestBe && VisibleVer < tablet.visibleVersion,
  );
}

/** A new leader remembers no moves, but the load statistics tell it which of the two backends has less to carry. */
function watchInheritedMoves(): Watcher {
  let finished: readonly TaskRow[] = [];
  let inherited: readonly TaskRow[] = [];
  let firstEndMs = Number.POSITIVE_INFINITY;
  return (step, say) => {
    const { command, after } = step;
    if (finished.length + inherited.length + after.ended.length === 0) return;
    if (command.do === 'changeLeader') [finished, inherited, firstEndMs] = [[], finished, Number.POSITIVE_INFINITY];
    else if (!Faults.areAbsent(step)) {
      if (inherited.length > 0) say.skipped?.('the cluster has changed meanwhile');
      [finished, inherited] = [[], []];
    } else if (after.ended.length > 0) {
      for (const { Finished } of after.ended) firstEndMs = Math.min(firstEndMs, Finished ?? 0);
      for (const move of inherited) judgeInherited(step, say, move, firstEndMs);
      const isOpen = (move: TaskRow): boolean => move.State === 'FINISHED' && hasBothCopies(step, after, move);
      [finished, inherited] = [
        [...finished, ...after.ended.filter(Tasks.isMove)].filter(isOpen),
        inherited.filter(isOpen),
      ];
    }
  };
}

/**
 * Whether the statistics by which a copy of this tablet was removed are known. Within a long wait, others may have come and gone, and
 * they differ as soon as any task has ended under the new leader.
 */
function wereScoresSeen(step: Step, { TabletId }: TaskRow, firstEndMs: number): boolean {
  return isShort(step) || Tasks.endedFor(step.after, TabletId).every(({ Finished }) => Finished === firstEndMs);
}

function hasBothCopies(step: Step, seen: Observation, { TabletId, SrcBe, DestBe }: TaskRow): boolean {
  const { ledger } = step;
  const tablet = Cluster.tabletWithId(seen, TabletId);
  if (tablet === undefined || Loads.areUnfinished(step)) return false;
  return [SrcBe, DestBe].every(
    (id) => Tablets.rowOn(tablet, id)?.Status === 'OK' && keepsItsCopy(ledger, Cluster.backendWithId(seen, id), tablet),
  );
}

/** Why the new leader may not have known which of the two copies is to go. */
const mayMisjudge = excuses<[step: Step, move: TaskRow, tablet: TabletView, firstEndMs: number]>({
  'the statistics of the removal were not seen': (step, move, _, firstEndMs) =>
    !wereScoresSeen(step, move, firstEndMs) || endsOf(step, move).length === 0,
  'the tablet was moved meanwhile': (step, _, tablet) => isMoved(step, tablet),
  'the former backend no longer has the higher score': (step, move) =>
    endsOf(step, move).some(({ source, destination }) => source.Score <= destination.Score),
});

function judgeInherited(step: Step, say: Say, move: TaskRow, firstEndMs: number): void {
  const tablet = Cluster.tabletWithId(step.after, move.TabletId);
  const hasLostCopy = tablet !== undefined && tablet.replicas.length <= tablet.replicationNum;
  if (!hasLostCopy || mayMisjudge(say, step, move, tablet, firstEndMs)) return;
  say.exercised();
  if (Tablets.rowOn(tablet, move.DestBe) === undefined && Tablets.rowOn(tablet, move.SrcBe) !== undefined)
    about(say, move).violated(
      'new copy removed',
      `${describeMove(move)} had made its copy, and the next leader removed that one`,
    );
}

/** A load that is being written decides itself which copies are complete, and a new leader remembers no moves. */
function disturbanceIn(step: Step): string | undefined {
  const { command, ledger } = step;
  // A clone that hangs for a while is only a slow one.
  if (!Faults.areNoneBut(ledger, 'stallClones')) return 'a fault is in force';
  if (Loads.areUnfinished(step)) return 'a load is unfinished';
  return Faults.isQuiet(command) || neutralCommands.includes(command.do)
    ? undefined
    : 'the cluster has changed meanwhile';
}

/** Commands that have no say in which copy goes. */
const neutralCommands: readonly CommandKind[] = ['load', 'setConfig', 'stallClones', 'alterWriteQuorum', 'createTable'];

/** Judges a moved tablet that has no replica too many any more. */
function judgeLeftover(
  step: Step,
  say: Say,
  tablet: TabletView,
  move: TaskRow,
  lighter: readonly string[],
  wasCurrent: boolean,
): void {
  const hasLeft = Tablets.rowOn(tablet, move.SrcBe) === undefined;
  if (!hasLeft && mayHaveSpared(say, step, tablet, move, wasCurrent)) return;
  say.exercised();
  if (hasLeft) return;
  const moved = `${Tablets.describe(tablet)} was moved from backend ${move.SrcBe} to ${move.DestBe}`;
  const hasRelievedLighter = lighter.some((id) => Tablets.rowOn(tablet, id) === undefined);
  const mayHaveLagged = !wasCurrent && tablet.visibleVersion > move.VisibleVer;
  if (Tablets.rowOn(tablet, move.DestBe) === undefined)
    about(say, tablet).violated(
      mayHaveLagged ? laggingCopyRemoved : 'new copy removed',
      `${moved}, and the new copy was removed`,
    );
  else
    about(say, tablet).violated(
      hasRelievedLighter ? 'another copy removed' : sourceNotRelieved,
      `${moved}, but a third replica was removed`,
    );
}

/** Why another replica may rightly have gone in place of the one on the former backend. */
const mayHaveSpared = excuses<[step: Step, tablet: TabletView, move: TaskRow, wasCurrent: boolean]>({
  'the destination is leaving, or has left': ({ after }, _, { DestBe }) =>
    Cluster.backendWithId(after, DestBe)?.decommissioned !== false,
  'the new copy has missed a load': (step, tablet, move, wasCurrent) =>
    !(wasCurrent && Tablets.rowOn(tablet, move.DestBe) === undefined) && mayHaveGivenUp(step, tablet, move),
  'another replica was not sound': (step, tablet, { DestBe }) =>
    Tablets.rowOn(tablet, DestBe) !== undefined && !wereSound(step, tablet),
});

/** A new copy that has missed a load gets at least so long to catch up. After that it may go like any lagging replica. */
const CATCH_UP_MS = 60_000;

function mayHaveGivenUp({ after, isReal }: Step, tablet: TabletView, move: TaskRow): boolean {
  // On a real system a copy that is finished during a load misses it, and is rightly the one to go.
  if (isReal === true) return tablet.visibleVersion > move.VisibleVer;
  const removal = after.ended.findLast((task) => task.TabletId === move.TabletId && Tasks.removesReplica(task));
  return tablet.visibleVersion > move.VisibleVer && (removal?.Finished ?? 0) - (move.Finished ?? 0) >= CATCH_UP_MS;
}

/** Whether nothing was wrong with any of the replicas before the step in which one of them went. */
function wereSound({ before, ledger }: Step, tablet: TabletView): boolean {
  const earlier = Cluster.tabletWithId(before, tablet.tabletId);
  if (earlier === undefined) return false;
  const was = earlier.replicas.filter((row) => row.State !== 'CLONE');
  const isInService = (row: ReplicaStatusRow): boolean => row.Status === 'OK' && row.State === 'NORMAL';
  return (
    was.length >= tablet.replicationNum &&
    [...was, ...tablet.replicas].every(isInService) &&
    was.every((row) => keepsItsCopy(ledger, Cluster.backendWithId(before, row.BackendId), earlier))
  );
}
