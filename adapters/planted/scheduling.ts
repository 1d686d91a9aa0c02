import type { Draft } from '../../model/replication/draft.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import { isOf } from '../../model/replication/hints.ts';
import type { Task } from '../../model/replication/state.ts';
import { isAvailable } from '../../model/replication/state.ts';
import { end, PATH_BUSY, putTask, wait } from '../../model/replication/tasks.ts';
import { freeAllSlots, takeSlotOf } from '../../model/slots/slots.ts';

/** A scheduler that loses slots, stops early, ends tasks that should go on, or goes by old statistics. */
export const schedulingEffects: Effects<Draft> = {
  withoutSource(draft, destination) {
    if (!draft.planted.attemptLeavesSlots()) takeSlotOf(draft, 'REPAIR', destination);
  },
  endsRound(draft, visited) {
    const { state, planted } = draft;
    forgetVisit(draft, visited);
    return (
      !planted.goesOnAfterBusy() && state.pending.some(({ id, message }) => id === visited.id && message === PATH_BUSY)
    );
  },
  beforeTaskEnds(draft, task, ended) {
    if (task.state === 'PENDING' && ended !== 'FINISHED' && !draft.planted.purgeKeepsSlots()) freeAllSlots(draft);
  },
  keepsTaskAfterRemoval(draft, task) {
    if (!draft.planted.rebuildsInOneTask()) return false;
    wait(draft, task, 'the lost replica has made room', undefined);
    draft.changes += 1;
    return true;
  },
  afterCancelRepair(draft, partitionIds) {
    if (!draft.planted.cancelEndsTasks()) return;
    for (const task of draft.state.pending) {
      if (isOf(draft, task, partitionIds)) end(draft, task, 'CANCELLED', 'repair is cancelled');
    }
  },
  backendAsKnown({ state, planted }, backend) {
    // A backend that the statistics do not know yet is taken as it is, and so is one that has come back since.
    if (!planted.trustsStatistics() || isAvailable(backend)) return backend;
    return state.statistics.backends?.find(({ id }) => id === backend.id) ?? backend;
  },
};

function forgetVisit(draft: Draft, { id, lastVisitedMs }: Task): void {
  for (const list of ['pending', 'running'] as const) {
    const task = draft.planted.forgetsVisit(list) ? draft.state[list].find((each) => each.id === id) : undefined;
    if (task !== undefined) putTask(draft, { ...task, lastVisitedMs });
  }
}
