import type { Observation } from '../../adapters/adapter.ts';
import { memoized } from '../../model/memo.ts';
import { priorities } from '../../model/replication/decisions/priority.ts';
import type { HintRow, TaskRow } from '../../model/views/replication.ts';
import type { Step } from './property.ts';

/** One task over its whole life: a tablet has at most one at a time. */
export const identity = memoized(({ TabletId, Create }: TaskRow): string => `${TabletId}@${Create}`);

/** The same task in another list. */
export function sameIn(tasks: readonly TaskRow[], task: TaskRow): TaskRow | undefined {
  return tasks.find((other) => other.Create === task.Create && other.TabletId === task.TabletId);
}

/** Tasks that wait or run. */
export function openIn({ pending, running }: Observation): TaskRow[] {
  return [...pending, ...running];
}

/** Tasks that wait, run, or ended in the latest step. */
export function allIn({ pending, running, ended }: Observation): TaskRow[] {
  return [...pending, ...running, ...ended];
}

/** The place of a priority among all: the more urgent, the higher; -1 for a name that none has. */
export function urgency(priority: string): number {
  const names: readonly string[] = priorities;
  return names.indexOf(priority);
}

/** The partition whose tasks a hint makes urgent. */
export function hintedPartition({ Table, Partition }: HintRow): string {
  return `${Table}/${Partition}`;
}

/** Whether the task moves a replica to another backend. */
export function isMove({ Type, SrcBe, DestBe }: TaskRow): boolean {
  return Type === 'BALANCE' && SrcBe !== DestBe;
}

/** Whether the task makes a new replica, as far as its status says. A move within a backend makes none. */
export function addsReplica(task: TaskRow): boolean {
  if (task.Type === 'BALANCE') return isMove(task);
  return task.Status === 'REPLICA_MISSING' || task.Status === 'REPLICA_RELOCATING';
}

export function removesReplica({ Status }: TaskRow): boolean {
  return Status === 'REDUNDANT' || Status === 'FORCE_REDUNDANT';
}

/** Whether the task only puts a replica on another disk of its backend. */
export function staysOnBackend({ Type, Status, SrcBe, DestBe, SrcPath, DestPath }: TaskRow): boolean {
  return (Type === 'BALANCE' || Status === 'DISK_MIGRATION') && SrcBe === DestBe && SrcPath !== DestPath;
}

/** Clones that this step has started and that run still. */
export function startedIn({ before, after }: Step): TaskRow[] {
  if (before.running === after.running) return [];
  return after.running.filter((task) => (task.LstSched ?? 0) > before.nowMs);
}
