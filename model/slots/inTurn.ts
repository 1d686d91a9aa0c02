/*
 * Slots that are taken in turn, which is a design other than that of StarRocks. A repair that has found a path busy takes the slot of
 * one end, and holds it while it waits for the other. All tasks take their slots in one order of the paths, so none can wait for
 * another in a circle.
 *
 * Only a repair in place holds a slot. The ends of a full clone are not known before a destination is free.
 */

import { taskWith } from '../replication/change.ts';
import { endOf } from '../replication/choices/destinations.ts';
import { laggingReplicas } from '../replication/choices/lagging.ts';
import { healthyReplicas } from '../replication/choices/sources.ts';
import { type Draft, tabletAt } from '../replication/draft.ts';
import type { CloneEnd, Task } from '../replication/state.ts';
import { PATH_BUSY, putTask } from '../replication/tasks.ts';
import { isFree, releaseHeld, slotKey, takeSlotOf } from './slots.ts';

/** One round of the scheduler: first each waiting task takes its first slot, and then each is tried. */
export function scheduleInTurn(draft: Draft, visit: (task: Task) => void): void {
  const inOrder = (): readonly Task[] => draft.state.pending.toSorted(draft.rules.compareTasks);
  for (const task of inOrder()) if (task.held === undefined) hold(draft, task, firstEndOf(draft, task));
  for (const task of inOrder()) {
    // The slot is free for the moment of the attempt, in which only this task can take it.
    const tried = releaseHeld(draft, task);
    visit(tried);
    const waiting = draft.state.pending.find(({ id }) => id === task.id);
    if (waiting === undefined) continue;
    const first = firstEndOf(draft, waiting);
    hold(draft, waiting, first);
    // Another task may be waiting for a slot that this one needs no longer.
    if (task.held !== undefined && (first === undefined || slotKey(first) !== slotKey(task.held))) draft.changes += 1;
  }
}

function hold(draft: Draft, task: Task, end: CloneEnd | undefined): void {
  if (end === undefined || !isFree(draft, end, 'REPAIR')) return;
  takeSlotOf(draft, 'REPAIR', end);
  putTask(draft, taskWith(task, { held: end }));
}

/** The end whose slot a task takes first; undefined unless it lacks nothing but slots. */
function firstEndOf(draft: Draft, task: Task): CloneEnd | undefined {
  const tablet = tabletAt(draft, task.ordinal);
  if (tablet === undefined || task.status !== 'VERSION_INCOMPLETE' || task.message !== PATH_BUSY) return undefined;
  const [lagging, another] = laggingReplicas(draft, tablet, task.visibleVersion);
  if (lagging === undefined || another !== undefined) return undefined;
  const [source] = healthyReplicas(draft, tablet, draft.rules.versionToCopy(task.visibleVersion, lagging));
  if (source === undefined) return undefined;
  const ends = [endOf(source), endOf(lagging)] as const;
  return ends.every((end) => draft.state.slots.has(slotKey(end))) ? draft.rules.firstSlot(...ends) : undefined;
}
