import { releaseHeld, releaseSlots } from '../slots/slots.ts';
import { openTask, tabletWith, taskWith } from './change.ts';
import type { Diagnosis } from './decisions/healthFacts.ts';
import { backendById, type Draft, putTablet, tabletAt, takeId, withoutCopy } from './draft.ts';
import { isHinted } from './facts.ts';
import { markOfStuck } from './shortcuts/stuckTasks.ts';
import { suspect } from './shortcuts/suspects.ts';
import type { BalanceKind, CloneEnd, Tablet, Task, TaskState } from './state.ts';

/** Why a task waits whose clone finds no free slot. */
export const PATH_BUSY = 'path busy, wait for next round';

/** Puts a new repair task into the queue (R09), unless that is full. */
export function enqueue(draft: Draft, tablet: Tablet, { status, priority }: Diagnosis): void {
  const { state, rules } = draft;
  const urgent = isHinted(draft, tablet);
  const queued = Math.max(state.pending.length, state.running.length);
  if (!rules.admitsTask(queued, state.config.maxSchedulingTablets, urgent)) return;
  const origin = urgent ? rules.hintedPriority(priority) : priority;
  queue(draft, newTask(draft, tablet, status, origin));
}

/** Puts a move into the queue (R27). */
export function enqueueMove(draft: Draft, tablet: Tablet, { balance, source, destination }: Move): void {
  queue(draft, taskWith(newTask(draft, tablet), { type: 'BALANCE', balance, source, destination }));
}

/** Which replica a move is about, where it goes, and what that evens out. */
export interface Move {
  readonly balance: BalanceKind;
  readonly source: CloneEnd;
  readonly destination: CloneEnd;
}

function queue(draft: Draft, task: Task): void {
  const { state } = draft;
  state.pending = [...state.pending, task];
  draft.changes += 1;
  ownScheduled(draft).add(task.ordinal);
}

function ownScheduled({ own, state }: Draft): Set<number> {
  if (own.scheduled === undefined || own.scheduled !== state.scheduled) own.scheduled = new Set(state.scheduled);
  state.scheduled = own.scheduled;
  return own.scheduled;
}

function addToHistory({ own, state, planted }: Draft, task: Task): void {
  if (own.history === undefined || own.history !== state.history) own.history = state.history.slice();
  state.history = own.history;
  if (own.history.length >= planted.historyLength(state.config.historyLimit)) own.history.shift();
  own.history.push(task);
}

/** A repair task that has not been tried yet. */
export function newTask(
  draft: Draft,
  tablet: Tablet,
  status: Task['status'] = 'HEALTHY',
  priority: Task['priority'] = 'LOW',
): Task {
  return {
    id: takeId(draft),
    ordinal: tablet.ordinal,
    tabletId: tablet.id,
    type: 'REPAIR',
    status,
    state: 'PENDING',
    originalPriority: priority,
    priority,
    source: undefined,
    destination: undefined,
    held: undefined,
    clone: undefined,
    replicaId: -1,
    medium: tablet.medium,
    balance: undefined,
    timeoutMs: 0,
    createdMs: draft.state.nowMs,
    lastScheduledMs: -1,
    lastVisitedMs: -1,
    lastAdjustedMs: -1,
    finishedMs: -1,
    copiedBytes: -1,
    failedScheduling: 0,
    failedRunning: 0,
    visibleVersion: -1,
    committedVersion: -1,
    message: '',
    forgotten: false,
    stuckOn: undefined,
  };
}

/** Replaces a pending or running task by a newer form of itself. */
export function putTask(draft: Draft, task: Task): void {
  const replaced = (other: Task): Task => (other.id === task.id ? task : other);
  if (task.state === 'PENDING') draft.state.pending = draft.state.pending.map(replaced);
  else draft.state.running = draft.state.running.map(replaced);
}

/** The same list if it does not have the task, so that its rows are not made and judged again. */
function without(tasks: readonly Task[], { id }: Task): readonly Task[] {
  return tasks.some((other) => other.id === id) ? tasks.filter((other) => other.id !== id) : tasks;
}

/** Moves a task from the queue to the running ones. */
export function start(draft: Draft, task: Task): void {
  draft.changes += 1;
  draft.state.pending = without(draft.state.pending, task);
  draft.state.running = [...draft.state.running, task];
}

/** Leaves the task in the queue, with the reason. It is tried again when something has changed that may help it. */
export function retry(draft: Draft, task: Task, message: string): void {
  wait(draft, task, message, markOfStuck(draft, task));
}

/** Leaves the task in the queue after a failed attempt. */
export function wait(draft: Draft, task: Task, message: string, stuckOn: Task['stuckOn']): void {
  const waiting = openTask(task);
  waiting.message = message;
  waiting.failedScheduling += 1;
  waiting.stuckOn = stuckOn;
  putTask(draft, waiting);
}

/** Ends a task: slots and tablet are free again, an unfinished copy goes, the history gets a row (R28). */
export function end(draft: Draft, task: Task, ended: TaskState, message: string): void {
  const { state } = draft;
  draft.changes += 1;
  if (task.state === 'RUNNING' && draft.planted.releasesSlots(ended, task.type)) releaseSlots(draft, task);
  if (task.held !== undefined) releaseHeld(draft, task);
  draft.planted.beforeTaskEnds?.(draft, task, ended);
  state.pending = without(state.pending, task);
  state.running = without(state.running, task);
  if (draft.planted.freesTablet(ended, task.type)) ownScheduled(draft).delete(task.ordinal);
  if (ended !== 'FINISHED' && draft.planted.removesUnfinishedCopy(ended, task.type)) removeUnfinishedCopy(draft, task);
  const row = openTask(task);
  row.state = ended;
  row.finishedMs = state.nowMs;
  row.message = draft.planted.reasonFor(ended, message);
  addToHistory(draft, row);
  suspect(draft, task.ordinal);
}

/** Ends every task of a tablet, because there is nothing left to do for it. */
export function endTasksOf(draft: Draft, ordinal: number, message: string): void {
  for (const task of [...draft.state.pending, ...draft.state.running]) {
    if (task.ordinal === ordinal) end(draft, task, 'CANCELLED', message);
  }
  draft.state.abandoned = draft.state.abandoned.filter((task) => task.ordinal !== ordinal);
}

/** Deletes the record of a replica and the data behind it, at once or when its backend is back. */
export function removeReplica(draft: Draft, tablet: Tablet, replicaId: number): void {
  const replica = tablet.replicas.find((other) => other.id === replicaId);
  if (replica === undefined) return;
  const { backendId } = replica;
  const without = tabletWith(tablet, { replicas: tablet.replicas.filter((other) => other.id !== replicaId) });
  const running = backendById(draft.state, backendId)?.running === true;
  putTablet(draft, running ? withoutCopy(without, backendId) : without);
  suspect(draft, tablet.ordinal);
  if (!running) draft.state.garbage = [...draft.state.garbage, { ordinal: tablet.ordinal, backendId }];
  draft.state.lost = draft.state.lost.filter(
    (placement) => placement.ordinal !== tablet.ordinal || placement.backendId !== backendId,
  );
}

/** Takes away what a full clone has copied so far. */
export function removeUnfinishedCopy(draft: Draft, task: Task): void {
  const tablet = tabletAt(draft, task.ordinal);
  const unfinished = tablet?.replicas.find((replica) => replica.id === task.replicaId && replica.state === 'CLONE');
  if (tablet !== undefined && unfinished !== undefined) removeReplica(draft, tablet, unfinished.id);
}

/** Forgets which replica of a tablet a move has made superfluous. */
export function forgetMoved(draft: Draft, ordinal: number): void {
  const moved = new Map(draft.state.moved);
  moved.delete(ordinal);
  draft.state.moved = moved;
}
