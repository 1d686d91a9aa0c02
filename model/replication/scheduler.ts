import { moveReplica } from '../balancing/move.ts';
import { repair } from '../clones/repair.ts';
import { designOf } from '../design.ts';
import { scheduleInTurn } from '../slots/inTurn.ts';
import { updated } from '../util/lists.ts';
import { openTask } from './change.ts';
import { type Draft, tabletAt } from './draft.ts';
import { diagnosisOf, homeOf } from './facts.ts';
import { isStuck } from './shortcuts/stuckTasks.ts';
import type { Partition, Task } from './state.ts';
import { end, retry } from './tasks.ts';

/** Why a task waits while the schema of its table changes. */
export const ALTERING = 'table is in alter process';

/** One round of the tablet scheduler (R09): every waiting task is visited, in order of priority. */
export function scheduleTasks(draft: Draft): void {
  if (draft.state.pending.length === 0) return;
  draft.state.pending = updated(draft.state.pending, (task) => aged(draft, task));
  if (designOf(draft.state.profile).slots === 'in turn') {
    scheduleInTurn(draft, (task) => visit(draft, task));
    return;
  }
  for (const task of inOrder(draft)) {
    visit(draft, task);
    if (draft.planted.endsRound?.(draft, task)) return;
  }
}

function inOrder(draft: Draft): readonly Task[] {
  const ready = draft.state.pending.filter((task) => !isStuck(draft.state, task));
  return ready.length < 2 ? ready : ready.sort(draft.rules.compareTasks);
}

/** When the priority of the next waiting task rises. */
export function nextAgingMs(draft: Draft): number {
  let nextMs = Number.POSITIVE_INFINITY;
  for (const task of draft.state.pending) {
    if (task.lastAdjustedMs >= 0) nextMs = Math.min(nextMs, task.lastAdjustedMs + draft.state.config.priorityAgingMs);
  }
  return nextMs;
}

/** A task that has waited long rises one priority (R21; scheduler.md#priorities). */
function aged(draft: Draft, task: Task): Task {
  const { nowMs, config } = draft.state;
  const isNew = task.lastAdjustedMs < 0;
  if (!isNew && !draft.rules.isAged(nowMs - task.lastAdjustedMs, config.priorityAgingMs)) return task;
  const adjusted = openTask(task);
  adjusted.lastAdjustedMs = nowMs;
  if (!isNew) adjusted.priority = draft.rules.raisePriority(task.priority, task.originalPriority);
  return adjusted;
}

/** The tablet is diagnosed anew, because it may have changed while the task was waiting. */
function visit(draft: Draft, waiting: Task): void {
  const tablet = tabletAt(draft, waiting.ordinal);
  const diagnosis = tablet && diagnosisOf(draft, tablet);
  const home = tablet && homeOf(draft.state, tablet);
  if (tablet === undefined || diagnosis === undefined || home === undefined) {
    end(draft, waiting, 'CANCELLED', 'tablet does not exist');
    return;
  }
  const { status } = waiting.type === 'BALANCE' ? waiting : diagnosis;
  const task = visited(waiting, status, home.partition, draft.state.nowMs);
  if (task.type === 'BALANCE') moveReplica(draft, task, tablet, diagnosis, home);
  else if (home.table.altering && !draft.rules.repairsDuringSchemaChange(status)) {
    retry(draft, task, `${ALTERING}, but tablet status is ${status}`);
  } else repair(draft, task, tablet, home.partition);
}

function visited(waiting: Task, status: Task['status'], partition: Partition, nowMs: number): Task {
  const task = openTask(waiting);
  task.status = status;
  task.lastVisitedMs = nowMs;
  task.visibleVersion = partition.visibleVersion;
  task.committedVersion = partition.committedVersion;
  return task;
}
