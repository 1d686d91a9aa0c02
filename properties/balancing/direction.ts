import type { TabletView } from '../../adapters/adapter.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import { Cluster, type Property, type Say, type Step, stated, Tablets } from '../judging/index.ts';
import { countedOn, describeMove, endsOf, hasUnknownLoad, newMoves, shareOf } from './moves.ts';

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
  say.exercised();
  const given = Tablets.countOn(neighbours, move.SrcBe);
  const taken = countedOn(neighbours, move.DestBe);
  const isUphill = endsOf(step, move).every(
    ({ source, destination }) =>
      source.Score < destination.Score &&
      source.ReplicaNum < destination.ReplicaNum &&
      shareOf(source) <= shareOf(destination),
  );
  if (given < taken && isUphill)
    say.violated(
      'moves from low to high',
      `${describeMove(move)}: the source has the lower score, no fuller disks, and ${given} replicas of the partition against ${taken}`,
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
