import type { TabletView } from '../../adapters/adapter.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  Faults,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
  Tasks,
} from '../questions/index.ts';
import { describeMove, endsOf, goesToLoss, hasUnknownLoad, newMoves, shareOf, surelyCountedOn } from './moves.ts';
import { basisOfSource, kindByOrigin } from './origins.ts';

/** The direction of moves, whatever a balancer takes for load (R23). */
export const directionProperties: readonly Property[] = [
  {
    id: 'LB-22',
    title: 'no replica moves to a backend that has more load by every measure',
    clauses: ['R23'],
    level: 'should',
    suite: 'balancing',
    needs: ['advance'],
    basis: stated('Replica balancing', 'a tablet is moved from a backend with high load to one with low load', 'R23'),
    basisOfKinds: basisOfSource,
    form: 'step',
    of: 'all',
    only: ['advance'],
    judge: (step, say) => {
      for (const move of newMoves(step)) judgeMove(step, say, move);
    },
  },
];

/** StarRocks evens out each partition by itself, and so rightly moves against the load score at times. Never against all of these. */
function judgeMove(step: Step, say: Say, move: TaskRow): void {
  const tablet = Cluster.tabletWithId(step.before, move.TabletId);
  if (tablet === undefined || hasUnknownLoad(say, step, move)) return;
  const neighbours = Cluster.tabletsIn(step.before, tablet.table, [tablet.partition]) ?? [];
  if (hasChangedBefore(step, move, neighbours))
    return void say.skipped?.('replicas came or went before the move was picked');
  if (Faults.mayLackFirstReport(step)) return void say.skipped?.('a new leader may still wait for a tablet report');
  if (goesToLoss(step, move)) return void say.skipped?.('the destination has lost a replica');
  say.exercised();
  const isWrong = (task: TaskRow): boolean => isUphill(step, task, neighbours);
  if (isWrong(move))
    about(say, move).violated(
      kindByOrigin(step, move, 'moves from low to high', isWrong),
      `${describeMove(move)}: the source has the lower score, no fuller disks, and ${Tablets.countOn(neighbours, move.SrcBe)} replicas of the partition against ${countedAtDestination(step, move, neighbours)}`,
    );
}

function isUphill(step: Step, move: TaskRow, neighbours: readonly TabletView[]): boolean {
  return (
    Tablets.countOn(neighbours, move.SrcBe) < countedAtDestination(step, move, neighbours) &&
    endsOf(step, move).every(
      ({ source, destination }) =>
        source.Score < destination.Score &&
        source.ReplicaNum < destination.ReplicaNum &&
        shareOf(source) <= shareOf(destination),
    )
  );
}

/** A removal that was queued before the move may have marked its replica by then, and a balancer no longer counts that one. */
function countedAtDestination({ after }: Step, { DestBe, Create }: TaskRow, neighbours: readonly TabletView[]): number {
  const earlier = Tasks.allIn(after).filter((task) => task.Type === 'REPAIR' && (task.Create ?? 0) <= (Create ?? 0));
  const mayBeMarked = ({ tabletId }: TabletView): boolean =>
    earlier.some(({ TabletId }) => TabletId === tabletId) &&
    Tablets.rowOn(Cluster.tabletWithId(after, tabletId), DestBe)?.State !== 'NORMAL';
  return surelyCountedOn(
    neighbours.filter((tablet) => !mayBeMarked(tablet)),
    DestBe,
  );
}

/** Whether another task of the partition has finished between the last look and the choice of this move. */
function hasChangedBefore({ after }: Step, { Create }: TaskRow, neighbours: readonly TabletView[]): boolean {
  return after.ended.some(
    (task) =>
      task.State === 'FINISHED' &&
      (task.Finished ?? 0) <= (Create ?? 0) &&
      neighbours.some(({ tabletId }) => tabletId === task.TabletId),
  );
}
