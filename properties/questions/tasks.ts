import type { Observation } from '../../adapters/adapter.ts';
import { priorities } from '../../model/replication/decisions/priority.ts';
import { memoized, memoizedLatest } from '../../model/util/memo.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import type { HintRow, TaskRow } from '../../model/views/replication.ts';
import type { Step } from './property.ts';
import { TaskMap } from './taskMap.ts';

/** One task over its whole life. Two that are made for a tablet in one moment have the same; see `Twins`. */
export function identity({ TabletId, Create }: TaskRow): string {
  return `${TabletId}@${Create}`;
}

/** Whether two rows show the same task. */
export function isSame(one: TaskRow, other: TaskRow): boolean {
  return one.Create === other.Create && one.TabletId === other.TabletId;
}

/** The same task in another list. */
export function sameIn(tasks: readonly TaskRow[], task: TaskRow): TaskRow | undefined {
  const place = placeIn(tasks, task);
  return place < 0 ? undefined : tasks[place];
}

/** Longer lists are not searched, but get an index. */
const MOST_SEARCHED = 64;

/** Where a list has this task first, or -1. */
export function placeIn(tasks: readonly TaskRow[], task: TaskRow): number {
  return tasks.length > MOST_SEARCHED
    ? (placesIn(tasks).get(task) ?? -1)
    : tasks.findIndex((other) => isSame(other, task));
}

const placesIn = memoized((tasks: readonly TaskRow[]) => {
  const places = new TaskMap<number>();
  for (const [place, task] of tasks.entries()) places.put(task, places.get(task) ?? place);
  return places;
});

/** Tasks that wait or run; the same list for as long as they stay the same. */
export function openIn({ pending, running }: Observation): readonly TaskRow[] {
  return joinOpen(pending, running);
}

/** Tasks that wait, run, or ended in the latest step. */
export function allIn(seen: Observation): readonly TaskRow[] {
  return joinEnded(openIn(seen), seen.ended);
}

/** Whether this task waits or runs. */
export function isOpenIn({ pending, running }: Observation, task: TaskRow): boolean {
  return (sameIn(pending, task) ?? sameIn(running, task)) !== undefined;
}

/** Whether a running scheduler was working on a task of the tablet, so that the lists do not tell what has become of it. */
export function isInHand({ inHand }: Observation, tabletId: string): boolean {
  return inHand?.includes(tabletId) === true;
}

/** Ids of the tablets that are held as scheduled, although no task of them waits or runs. */
export function idsWithoutTask(seen: Observation): readonly string[] {
  const listed = new Set(openIn(seen).map((task) => task.TabletId));
  return seen.scheduled.filter((id) => !listed.has(id) && id !== '-1' && !isInHand(seen, id));
}

/** Joins two lists. Most properties ask for the same two, so the latest result is kept. */
function joiner(): (first: readonly TaskRow[], second: readonly TaskRow[]) => readonly TaskRow[] {
  let latest: Readonly<Record<'first' | 'second' | 'both', readonly TaskRow[]>> | undefined;
  return (first, second) => {
    if (second.length === 0) return first;
    if (first.length === 0) return second;
    if (latest?.first !== first || latest.second !== second) latest = { first, second, both: [...first, ...second] };
    return latest.both;
  };
}

const joinOpen = joiner();
const joinEnded = joiner();

/** Whether a step has left all lists of tasks as they were. */
export function areUnchanged({ before, after }: Step): boolean {
  return before.pending === after.pending && before.running === after.running && after.ended.length === 0;
}

/** Whether so many tasks have ended in a step, those of other people's tablets included, that the history may not show all of them. */
export function hasHistoryOverflowed({ before, after, profile }: Step): boolean {
  return after.ended.length >= profile.historyLimit || before.historyGaps !== after.historyGaps;
}

/**
 * For watchers that note each task once: tells of one observation after the other whether it lists anything else than the last.
 * Unlike `areUnchanged` it counts the first as new.
 */
export function newsDetector(): (seen: Observation) => boolean {
  let last: Observation | undefined;
  return (seen) => {
    const isNew = seen.ended.length > 0 || seen.pending !== last?.pending || seen.running !== last.running;
    last = seen;
    return isNew;
  };
}

/** The tasks of a tablet that ended in the latest step. A long wait ends hundreds, and touches every tablet. */
export function endedFor({ ended }: Observation, tabletId: string): readonly TaskRow[] {
  return ended.length === 0 ? ended : (byTablet(ended).get(tabletId) ?? []);
}

const byTablet = memoizedLatest((tasks: readonly TaskRow[]) => {
  const groups = new Map<string, TaskRow[]>();
  for (const task of tasks) {
    const group = groups.get(task.TabletId);
    if (group === undefined) groups.set(task.TabletId, [task]);
    else group.push(task);
  }
  return groups;
});

/** The place of a priority among all: the more urgent, the higher; -1 for a name that none has. */
export function urgency(priority: string): number {
  const names: readonly string[] = priorities;
  return names.indexOf(priority);
}

/** The partition whose tasks a hint makes urgent. */
export function hintedPartition({ Table, Partition }: HintRow): string {
  return pairKey(Table, Partition);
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

/** Whether the task has a source and a destination, as a clone has. A move that has turned into a removal only goes on showing them. */
export function hasEnds(task: TaskRow): boolean {
  return task.SrcBe !== '-1' && task.DestBe !== '-1' && !removesReplica(task);
}

/** Whether the task has copied a replica, for a repair or for a move. */
export function isFinishedClone(task: TaskRow): boolean {
  return task.State === 'FINISHED' && hasEnds(task);
}

/** Whether the task has copied a replica for a repair. */
export function isFinishedRepair(task: TaskRow): boolean {
  return task.Type === 'REPAIR' && isFinishedClone(task);
}

/** Whether the task only puts a replica on another disk of its backend. */
export function staysOnBackend({ Type, Status, SrcBe, DestBe, SrcPath, DestPath }: TaskRow): boolean {
  return (Type === 'BALANCE' || Status === 'DISK_MIGRATION') && SrcBe === DestBe && SrcPath !== DestPath;
}

/** Clones that this step has started and that run still. A running cluster shows whole seconds, so there the look before must tell as well. */
export function startedIn({ before, after, isRunning }: Step): TaskRow[] {
  if (before.running === after.running) return [];
  const isNew = (task: TaskRow): boolean =>
    isRunning === true && (task.LstSched ?? 0) + 1_000 > before.nowMs && sameIn(before.running, task) === undefined;
  return after.running.filter((task) => (task.LstSched ?? 0) > before.nowMs || isNew(task));
}

/** Whether a clone has failed in the step whose ends no row shows any more, because its task went back into the queue. */
export function hasHiddenClone({ before, after }: Pick<Step, 'before' | 'after'>): boolean {
  return allIn(after).some((task) => {
    if (task.FailedRunning === 0) return false;
    const failures = task.FailedRunning - (sameIn(openIn(before), task)?.FailedRunning ?? 0);
    const endsWithFailure = after.ended.includes(task) && task.State !== 'FINISHED' && hasEnds(task);
    return failures > (endsWithFailure ? 1 : 0);
  });
}
