import { at } from '../../util/vector.ts';
import { type Draft, tableById } from '../draft.ts';
import type { Replica, State, Surroundings, Task } from '../state.ts';

/** Notes what a task that cannot be scheduled was tried in. */
export function markOfStuck(draft: Draft, task: Task): Surroundings | undefined {
  // The pools are compared by identity, so this step must not write to them any more.
  draft.own.slots = undefined;
  return surroundingsOf(draft.state, task);
}

/** What decides whether a task can be scheduled; undefined if more does. */
export function surroundingsOf(state: State, { ordinal }: Task): Surroundings | undefined {
  const { backends, slots, balanceSlots, usedBytes } = state;
  const tablet = at(state.tablets, ordinal);
  const table = tablet === undefined ? undefined : tableById(state, tablet.tableId);
  if (tablet === undefined || table === undefined || tablet.replicas.some(isMarked)) return undefined;
  return { tablet, table, backends, slots, balanceSlots, usedBytes };
}

/** Whether trying to schedule the task again is in vain: what it was tried in are these very objects. */
export function isStuck(state: State, { stuckOn }: Task): boolean {
  if (stuckOn === undefined || stuckOn.backends !== state.backends || stuckOn.slots !== state.slots) return false;
  if (stuckOn.balanceSlots !== state.balanceSlots || stuckOn.usedBytes !== state.usedBytes) return false;
  if (at(state.tablets, stuckOn.tablet.ordinal) !== stuckOn.tablet) return false;
  return state.tables.includes(stuckOn.table);
}

/** What depends on time as well is tried again. */
function isMarked({ furtherRepairUntilMs }: Replica): boolean {
  return furtherRepairUntilMs >= 0;
}
