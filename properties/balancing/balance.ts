import type { Observation } from '../../adapters/adapter.ts';
import type { Medium } from '../../model/scenario.ts';
import { countOf } from '../../model/util/lists.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  excuses,
  Limits,
  type Property,
  type Say,
  type Step,
  stated,
  withItsTablets,
} from '../questions/index.ts';
import { gapProperties } from './gaps.ts';
import { watchLateDirections } from './lateEnds.ts';
import { loadLaws } from './loadLaws.ts';
import type { Ends } from './moves.ts';
import {
  bytesOfOne,
  climbs,
  countedOn,
  describeMove,
  endsOf,
  goesByScore,
  hasUnknownPlacement,
  isFresh,
  judgeMoves,
  mediumBalanced,
  newMoves,
  offers,
  partitionsIn,
  precedesStatistics,
  shareOf,
  surelyCountedOn,
} from './moves.ts';
import { basisOfSource, kindByOrigin } from './origins.ts';
import { moveOutcomes } from './outcomes.ts';
import { pickProperties } from './picks.ts';
import { loadStatistics } from './statistics.ts';

const common = { suite: 'balancing', needs: ['advance'] } as const;

/** Properties of load statistics and balancing (R23 to R27; balancing.md). */
export const balanceProperties: readonly Property[] = [
  ...loadLaws,
  ...loadStatistics,
  {
    ...common,
    needs: ['advance', 'setConfig'],
    id: 'LB-9',
    title: 'nothing is moved while balancing is switched off, nor while the load is even',
    clauses: ['R23', 'R25'],
    basis: convention('ClusterLoadStatistic', 'nothing moves while all backends are near the average'),
    basisOfKinds: {
      'moved while disabled': convention('the page FE Configuration', 'tablet_sched_disable_balance stops balancing'),
    },
    level: 'should',
    form: 'step',
    of: 'all',
    only: ['advance'],
    judge: judgeNeedlessMoves,
  },
  {
    ...common,
    id: 'LB-10',
    title: 'replicas move from a backend with more load to one with less',
    clauses: ['R23'],
    basis: stated('Replica balancing', 'a tablet is moved from a backend with high load to one with low load', 'R23'),
    basisOfKinds: basisOfSource,
    level: 'must',
    form: 'step',
    of: 'all',
    only: ['advance'],
    judge: (step, say) => {
      if (goesByScore(step)) judgeDirection(step, say, () => true, climbs);
      judgeDirection(step, say, isForDisks(step, say), fillsUp);
    },
    watcher: watchLateDirections,
  },
  {
    ...common,
    id: 'LB-11',
    title:
      'a move that is not due to disk usage goes from a backend that has at least two replicas more than the destination',
    clauses: ['R23'],
    basis: convention('DiskAndTabletLoadReBalancer', 'counts are evened out only where they differ by more than one'),
    level: 'should',
    form: 'step',
    of: 'all',
    only: ['advance'],
    judge: (step, say) => {
      const kind = 'too few replicas to move one';
      if (goesByScore(step)) judgeMoves(step, say, kind, isByCountAlone(step, say), hasTooFew);
      judgeCounts(step, say);
    },
  },
  ...pickProperties,
  ...moveOutcomes,
  ...gapProperties,
];

function judgeDirection(
  step: Step,
  say: Say,
  concerns: (task: TaskRow) => boolean,
  wrong: (ends: Ends) => string | undefined,
): void {
  const isWrong = (move: TaskRow): boolean => endsOf(step, move).every((ends) => wrong(ends) !== undefined);
  judgeMoves(step, say, (move) => kindByOrigin(step, move, 'moves to the higher load', isWrong), concerns, wrong);
}

function judgeNeedlessMoves(step: Step, say: Say): void {
  const isOff = Limits.isBalancingOff(step.ledger);
  if (isOff) say.exercised();
  for (const task of cases(say, newMoves(step))) {
    // Balancing need not have a switch. Then each move is judged whose statistics were seen.
    if (!isOff && isFresh(step, task) && !precedesStatistics(step, task)) say.exercised();
    if (isOff)
      about(say, task).violated(
        'moved while disabled',
        `${describeMove(task)} was picked, but balancing is switched off`,
      );
    else if (isEven(step, say, task))
      about(say, task).violated('moved without need', `${describeMove(task)} was picked, but the load is even`);
  }
}

/** Whether nothing needed to move on the medium of the tablet when this move was picked. */
function isEven(step: Step, say: Say, task: TaskRow): boolean {
  const medium = mediumBalanced(step, task);
  const looks = [step.before, step.after];
  if (medium === undefined) return false;
  return goesByScore(step)
    ? looks.every((seen) => isAllMid(seen, medium)) && !hasStaleClasses(say, step, task)
    : looks.every((seen) => isEvenlyUsed(step, seen, medium)) && !hasUnknownPlacement(say, step);
}

const hasStaleClasses = excuses<[Step, TaskRow]>({
  'the statistics of the move were not seen': (step, task) => !isFresh(step, task),
  // A release makes statistics too seldom for both looks to miss those of a fresh move.
  'the statistics may be younger than the move': (step, task) =>
    step.isRunning !== true && precedesStatistics(step, task),
});

/** Interpretation 14: with only classes MID nothing moves. */
function isAllMid({ load }: Observation, medium: Medium): boolean {
  return load[medium].length > 0 && load[medium].every((row) => row.Class === 'MID');
}

/**
 * balancing.md#which-moves-are-chosen, balancing.md#moves-by-tablet-count: disks are less used than matters, and no
 * partition has two replicas to spare.
 */
function isEvenlyUsed({ before, after, profile }: Step, { load }: Observation, medium: Medium): boolean {
  const rows = load[medium];
  if (rows.length === 0 || rows.some((row) => shareOf(row) >= profile.diskSafeThreshold)) return false;
  // One that came and one that went within the step may both have been there when the move was picked.
  const offering = [...before.backends, ...after.backends].filter((backend) => offers(backend, medium));
  for (const tablets of partitionsIn(before).values()) {
    const most = Math.max(...offering.map(({ id }) => countedOn(tablets, id)));
    if (offering.some(({ id }) => most - surelyCountedOn(tablets, id) > 1)) return false;
  }
  return true;
}

/** A move that says what it evens out is taken at its word. Older releases move for the same reasons without saying so. */
function hidesTypes(step: Step): boolean {
  return !goesByScore(step) && !step.profile.showsBalanceTypes;
}

/** Which moves even out the use of disks. */
function isForDisks(step: Step, say: Say): (task: TaskRow) => boolean {
  if (!hidesTypes(step)) return ({ Status }) => Status === 'INTER_NODE_DISK_USAGE';
  // Where the type of a move is not shown, only a move that numbers of replicas cannot explain is by load.
  const partitions = newMoves(step).length === 0 ? new Map() : partitionsIn(step.before);
  return (task) => (surplusOf(step, task, partitions) ?? 2) < 2 && !hasUnknownPlacement(say, step);
}

/** Which moves even out numbers of replicas; where the type is not shown, those that no disk explains. */
function isForCounts(step: Step, task: TaskRow): boolean {
  if (!hidesTypes(step)) return task.Status === 'INTER_NODE_TABLET_DISTRIBUTION';
  const ends = endsOf(step, task);
  return ends.length > 0 && ends.every(({ source, destination }) => shareOf(source) <= shareOf(destination));
}

/** How many more replicas of the partition of a move its source has than its destination. */
function surplusOf(
  { before }: Step,
  { TabletId, SrcBe, DestBe }: TaskRow,
  partitions: ReturnType<typeof partitionsIn>,
): number | undefined {
  const tablet = Cluster.tabletWithId(before, TabletId);
  const tablets = partitions.get(`${tablet?.table}/${tablet?.partition}`);
  return tablets === undefined ? undefined : countedOn(tablets, SrcBe) - surelyCountedOn(tablets, DestBe);
}

function fillsUp({ source, destination }: Ends): string | undefined {
  if (shareOf(source) > shareOf(destination)) return undefined;
  return `the disks are used to ${shareOf(source)} and ${shareOf(destination)}`;
}

/** Below half of the capacity both parts of the score weigh the same, so that fuller disks never lower it. */
function isByCount({ source, destination }: Ends): boolean {
  return shareOf(source) <= shareOf(destination) && shareOf(destination) < 0.5;
}

/** Which moves nothing but the numbers of replicas in the statistics can explain. */
function isByCountAlone(step: Step, say: Say): (task: TaskRow, ends: readonly Ends[]) => boolean {
  return (task, ends) => ends.every(isByCount) && !mayFollowOthers(say, step, task, ends);
}

/** A balancer may reckon with the moves that it has just picked. */
const mayFollowOthers = excuses<[Step, TaskRow, readonly Ends[]]>({
  'a move that was due has widened the gap': (step, { SrcBe, DestBe }) =>
    newMoves(step)
      .filter((other) => other.DestBe === SrcBe || other.SrcBe === DestBe)
      .some((other) => endsOf(step, other).some((ends) => !isByCount(ends) || hasTooFew(ends) === undefined)),
  'the moves may fill the destination beyond half': (step, { DestBe }, ends) => {
    const bytes = countOf(newMoves(step), (other) => other.DestBe === DestBe) * bytesOfOne(step, step.after);
    return ends.some(({ destination }) => destination.UsedCapacity + bytes >= destination.Capacity / 2);
  },
});

function hasTooFew({ source, destination }: Ends): string | undefined {
  if (source.ReplicaNum - destination.ReplicaNum >= 2) return undefined;
  return `the source has ${source.ReplicaNum} replicas and no fuller disks, the destination ${destination.ReplicaNum}`;
}

/** In a release the replicas of each partition are evened out by themselves (balancing.md#moves-by-tablet-count). */
function judgeCounts(step: Step, say: Say): void {
  const moves = newMoves(step).filter((task) => isForCounts(step, task));
  if (moves.length === 0 || hasUnknownPlacement(say, step)) return;
  const partitions = partitionsIn(step.before);
  for (const task of moves) {
    const surplus = surplusOf(step, task, partitions);
    if (surplus === undefined) continue;
    say.exercised();
    if (surplus < 2)
      about(say, withItsTablets(step.before, task.DestBe)).violated(
        'too few replicas to move one',
        `${describeMove(task)}: it has ${surplus} more of the partition`,
      );
  }
}
