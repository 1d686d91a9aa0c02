import { queueMoves } from '../../model/balancing/balance.ts';
import { taskWith } from '../../model/replication/change.ts';
import { backendById, type Draft, tabletAt } from '../../model/replication/draft.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import { putTask, removeReplica } from '../../model/replication/tasks.ts';
import { isFree } from '../../model/slots/slots.ts';
import { countOf } from '../../model/util/lists.ts';

/** A balancer that pauses, that evades busy disks, that picks moves by older statistics, or that removes a replica before its copy is made. */
export const balancingEffects: Effects<Draft> = {
  holdsBalancing({ state, planted }) {
    const failed = countOf(state.history, (task) => task.type === 'BALANCE' && task.state !== 'FINISHED');
    return !planted.balancesAfter(failed) || !planted.balancesBeside(state.pending.length);
  },
  betweenStatistics(draft) {
    const { statistics, replicaCounts } = draft.state;
    // Older statistics will do as long as they count every replica where it is.
    if (draft.planted.picksInEveryRound() && statistics.seen?.replicaCounts === replicaCounts) queueMoves(draft);
  },
  holdsMove(draft, task, source, destination) {
    if (draft.planted.movesYieldToRepairs()) return [source, destination].some((end) => !isFree(draft, end, 'REPAIR'));
    if (!draft.planted.evadesBusyDisk() || isFree(draft, destination, 'BALANCE')) return false;
    const disks = backendById(draft.state, destination.backendId)?.disks ?? [];
    const other = disks
      .map(({ pathHash }) => ({ ...destination, pathHash }))
      .find((end) => isFree(draft, end, 'BALANCE'));
    if (other !== undefined) putTask(draft, taskWith(task, { destination: other }));
    return other !== undefined;
  },
  afterMoveStarts(draft, ordinal, source) {
    const tablet = draft.planted.removesBeforeCopying() ? tabletAt(draft, ordinal) : undefined;
    const replica = tablet?.replicas.find(({ backendId }) => backendId === source.backendId);
    if (tablet !== undefined && replica !== undefined) removeReplica(draft, tablet, replica.id);
  },
};
