import { suffers } from '../replication/backendFaults.ts';
import { taskWith } from '../replication/change.ts';
import type { Draft } from '../replication/draft.ts';
import { forEachAbandoned } from '../replication/shortcuts/silentClones.ts';
import type { CloneEnd, Task } from '../replication/state.ts';
import { end, putTask } from '../replication/tasks.ts';
import { destinationOf, finishClone } from './finish.ts';

/** Lets every running clone go on to the present: reports arrive, silent ones time out (R10, R28). */
export function progressClones(draft: Draft): void {
  for (const task of draft.state.running) progress(draft, task);
  forEachAbandoned(draft, reportLate);
}

/** When the next running clone reports or runs out of time. */
export function nextReportMs(draft: Draft): number {
  let nextMs = Number.POSITIVE_INFINITY;
  for (const task of draft.state.running) {
    const waitsMs = reports(draft, task) ? draft.state.config.cloneDurationMs : task.timeoutMs + 1;
    nextMs = Math.min(nextMs, task.lastScheduledMs + waitsMs);
  }
  return nextMs;
}

/** Truth: a process that ends forgets the clones that it was running. */
export function forgetClones(draft: Draft, backendId: number): void {
  for (const task of draft.state.running) {
    if (task.destination?.backendId === backendId) putTask(draft, taskWith(task, { forgotten: true }));
  }
  draft.state.abandoned = draft.state.abandoned.filter((task) => task.destination?.backendId !== backendId);
}

/** A backend left the cluster: clones from and to it end. */
export function cancelClonesOf(draft: Draft, backendId: number): void {
  for (const task of draft.state.running) {
    if (task.destination?.backendId === backendId || task.source?.backendId === backendId) {
      end(draft, task, draft.rules.endOfClone(), `backend ${backendId} is dropped`);
    }
  }
}

/** A path is gone: clones from and to it end. */
export function cancelClonesOn(draft: Draft, path: CloneEnd): void {
  const isOn = (end: CloneEnd | undefined): boolean =>
    end?.backendId === path.backendId && end.pathHash === path.pathHash;
  for (const task of draft.state.running) {
    if (isOn(task.source) || isOn(task.destination)) {
      end(draft, task, 'CANCELLED', `the disk ${path.pathHash} of backend ${path.backendId} is broken`);
    }
  }
}

function progress(draft: Draft, task: Task): void {
  const { nowMs, config } = draft.state;
  if (nowMs - task.lastScheduledMs >= config.cloneDurationMs && reports(draft, task)) finishClone(draft, task);
  else if (draft.rules.timesOut(nowMs, task.lastScheduledMs, task.timeoutMs)) giveUp(draft, task);
}

function reports(draft: Draft, task: Task): boolean {
  const backend = destinationOf(draft, task);
  return (
    backend?.running === true &&
    !suffers(backend, 'clones stall') &&
    !suffers(backend, 'clone answers lost') &&
    !task.forgotten
  );
}

function giveUp(draft: Draft, task: Task): void {
  end(draft, task, 'TIMEOUT', `no report of the clone within ${task.timeoutMs / 1000} s`);
  if (!task.forgotten) draft.state.abandoned = [...draft.state.abandoned, task];
}

/** A report for a task that has ended changes nothing (interpretation 9). */
function reportLate(draft: Draft, task: Task): void {
  if (!reports(draft, task)) return;
  draft.state.abandoned = draft.state.abandoned.filter((other) => other.id !== task.id);
  draft.planted.afterLateReport?.(draft, task);
}
