import { designOf } from '../../../model/design.ts';
import type { Story } from '../../../model/history/story.ts';
import { memoized, memoizedLatest } from '../../../model/util/memo.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { ClusterSnapshotJobRow, ClusterSnapshotRow } from '../../../model/views/snapshot.ts';
import type { SharedDataStep } from '../property.ts';

export type JobState = ClusterSnapshotJobRow['STATE'];

/** What may become of a state within any time (snapshots.md#job-states). */
export const reachable: Readonly<Record<JobState, readonly JobState[]>> = {
  INITIALIZING: ['INITIALIZING', 'SNAPSHOTING', 'UPLOADING', 'FINISHED', 'EXPIRED', 'DELETED', 'ERROR'],
  SNAPSHOTING: ['SNAPSHOTING', 'UPLOADING', 'FINISHED', 'EXPIRED', 'DELETED', 'ERROR'],
  UPLOADING: ['UPLOADING', 'FINISHED', 'EXPIRED', 'DELETED', 'ERROR'],
  FINISHED: ['FINISHED', 'EXPIRED', 'DELETED'],
  EXPIRED: ['EXPIRED', 'DELETED'],
  DELETED: ['DELETED'],
  ERROR: ['ERROR'],
};

/** Whether a job is under way (snapshots.md#job-states). */
export function isUnfinished({ STATE }: ClusterSnapshotJobRow): boolean {
  return STATE === 'INITIALIZING' || STATE === 'SNAPSHOTING' || STATE === 'UPLOADING';
}

/** Whether a job has made a snapshot, whatever became of it. A system may call a failed job DELETED once its files are gone. */
export function hasFinished({ STATE, FINISHED_TIME, ERROR_MESSAGE }: ClusterSnapshotJobRow): boolean {
  if (STATE === 'DELETED') return FINISHED_TIME !== null && ERROR_MESSAGE === '';
  return STATE === 'FINISHED' || STATE === 'EXPIRED';
}

/** Whether nothing more becomes of a job. */
export function isTerminal({ STATE }: ClusterSnapshotJobRow): boolean {
  return STATE === 'DELETED' || STATE === 'ERROR';
}

/** Order of ids, which are 64-bit numbers as text: negative when the first one is smaller. */
export function compareIds(one: string, other: string): number {
  // Rounding keeps the order, so only ids that it makes equal need all their digits.
  const roughly = Math.sign(Number(one) - Number(other));
  if (roughly !== 0) return roughly;
  const [a, b] = [BigInt(one), BigInt(other)];
  return a < b ? -1 : Number(a > b);
}

type Rows = readonly ClusterSnapshotJobRow[];

/** Rows in the order of their ids. */
export const byId = memoized((rows: Rows): Rows => rows.toSorted((one, other) => compareIds(one.JOB_ID, other.JOB_ID)));

/**
 * Whether every job up to the end of the step has got a greater id than those before it. The documentation does not promise that,
 * but where it holds, ids order even the jobs that a restore brings back unseen.
 */
export const doIdsGrow = memoizedLatest((step: SharedDataStep): boolean => {
  const { before, after, story, command } = step;
  if (story.haveIdsFallen === true) return false;
  if (before.jobs === after.jobs) return true;
  const isRestoring = story.unsettled && (!before.isUp || story.restoration?.isOver === false);
  // Which jobs are new nobody can tell then, but times order them all, unless the clock was set back.
  if (command.do === 'restore' || isRestoring) return story.clockBackMs > 0 || areByTime(byId(after.jobs));
  const fresh = byId(after.jobs).filter((row) => isNew(step, row));
  const [first, greatest] = [fresh[0], byId(before.jobs).at(-1)];
  if (first !== undefined && greatest !== undefined && compareIds(first.JOB_ID, greatest.JOB_ID) < 0) return false;
  return areByTime(fresh);
});

function areByTime(rows: Rows): boolean {
  return rows.every((row, nth) => compareTimes(rows[nth - 1] ?? row, row) <= 0);
}

/** A name holds the time more exactly than the view shows it. */
function compareTimes(one: ClusterSnapshotJobRow, other: ClusterSnapshotJobRow): number {
  const [a, b] = [one.SNAPSHOT_NAME, other.SNAPSHOT_NAME];
  return (one.CREATED_TIME ?? 0) - (other.CREATED_TIME ?? 0) || (a < b ? -1 : Number(a > b));
}

/**
 * Negative when the first job is the older one. Once the clock was set back, times alone do not tell. Until then they tell better than the
 * order of first sight, for a restore brings back old jobs.
 */
function compareAges(step: SharedDataStep, one: ClusterSnapshotJobRow, other: ClusterSnapshotJobRow): number {
  if (doIdsGrow(step)) return compareIds(one.JOB_ID, other.JOB_ID);
  const bySight = step.story.clockBackMs > 0 ? firstSight(step, one) - firstSight(step, other) : 0;
  return bySight || compareTimes(one, other) || compareIds(one.JOB_ID, other.JOB_ID);
}

/** The place of a job among those that were seen before the step; all that are new come after them. */
function firstSight({ before, after, story, command }: SharedDataStep, row: ClusterSnapshotJobRow): number {
  const hasAppeared = withId(before, row.JOB_ID) === undefined && withId(after, row.JOB_ID) !== undefined;
  const isNew = hasAppeared && command.do !== 'restore' && !story.unsettled;
  const place = isNew ? -1 : story.numbered.lastIndexOf(row.SNAPSHOT_NAME);
  return place < 0 ? story.numbered.length : place;
}

/** Rows of the step in the order in which the jobs were created. */
export function inOrder(step: SharedDataStep, rows: Rows): Rows {
  return doIdsGrow(step) ? byId(rows) : rows.toSorted((one, other) => compareAges(step, one, other));
}

/** Whether the first job was created after the other one. */
export function isNewer(step: SharedDataStep, one: ClusterSnapshotJobRow, other: ClusterSnapshotJobRow): boolean {
  return compareAges(step, one, other) > 0;
}

/** Whether as many newer jobs have made a snapshot, by the end of the step, as the design keeps. */
export function isReplaced(step: SharedDataStep, row: ClusterSnapshotJobRow): boolean {
  const oldest = oldestKept(step);
  return oldest !== undefined && oldest !== row && isNewer(step, oldest, row);
}

/** A restore brings back the rows of older snapshots, whose folders may have been deleted since. So only the newest is sure after one. */
const oldestKept = memoizedLatest((step: SharedDataStep) => {
  const isRestored = step.story.generation > 0 || step.command.do === 'restore';
  const made = inOrder(step, step.after.jobs).filter(hasFinished);
  return made.at(isRestored ? -1 : -designOf(step.profile).keep);
});

/**
 * Whether the snapshot of a job must be kept after the step. Its state alone does not tell: the documentation lets a job stay
 * FINISHED when its snapshot is deleted for a newer one, or for OFF.
 */
export function isLive(step: SharedDataStep, row: ClusterSnapshotJobRow | undefined): boolean {
  return row?.STATE === 'FINISHED' && !isPurged(step, row) && !isReplaced(step, row);
}

function isPurged(
  { command, outcome, story }: SharedDataStep,
  { SNAPSHOT_NAME: name }: ClusterSnapshotJobRow,
): boolean {
  // A story begins with OFF, also for somebody who only watches a cluster and has never seen it switched.
  const wasSwitchedOff = story.automation.state === 'off' && story.offSinceMs > 0;
  if (wasSwitchedOff || (command.do === 'disableSnapshots' && outcome.kind === 'done')) return true;
  return story.olderJobs.has(name) && story.runningAtOn?.includes(name) !== true;
}

export function withId({ jobs }: SharedDataView, id: string): ClusterSnapshotJobRow | undefined {
  return jobs.find((row) => row.JOB_ID === id);
}

export function named({ jobs }: SharedDataView, name: string): ClusterSnapshotJobRow | undefined {
  return byName(jobs).get(name);
}

/** The first job of each name. Names share a long beginning, which makes comparing them slow. */
const byName = memoized(
  (jobs: readonly ClusterSnapshotJobRow[]) => new Map(jobs.map((row) => [row.SNAPSHOT_NAME, row] as const).reverse()),
);

export function listed({ snapshots }: SharedDataView, name: string): ClusterSnapshotRow | undefined {
  return snapshots.find((row) => row.SNAPSHOT_NAME === name);
}

/** The finished snapshot of the newest job. */
export function newestFinished(step: SharedDataStep, { jobs }: SharedDataView): ClusterSnapshotJobRow | undefined {
  return inOrder(step, jobs).findLast((row) => row.STATE === 'FINISHED');
}

/** Jobs that were seen first after the step, in order of creation. */
export function newIn(step: SharedDataStep): readonly ClusterSnapshotJobRow[] {
  const { before, after } = step;
  if (before.jobs === after.jobs) return [];
  return inOrder(step, after.jobs).filter((row) => isNew(step, row));
}

/** A replay of the journal brings back rows that had left the history, if its limit was raised since (snapshots.md#history). */
function isNew({ before, story }: SharedDataStep, row: ClusterSnapshotJobRow): boolean {
  if (withId(before, row.JOB_ID) !== undefined) return false;
  const isOld = isTerminal(row) && before.jobs.some((other) => compareTimes(row, other) < 0);
  return before.isUp || !isOld || story.clockBackMs > 0;
}

/** Jobs that came into a state in the step, as far as both ends of it show. */
export function turned({ before, after }: SharedDataStep, state: JobState): readonly ClusterSnapshotJobRow[] {
  return after.jobs.filter((row) => row.STATE === state && withId(before, row.JOB_ID)?.STATE !== state);
}

/** A job in words. */
export function describe({ JOB_ID, SNAPSHOT_NAME }: ClusterSnapshotJobRow): string {
  return `job ${JOB_ID} (${SNAPSHOT_NAME})`;
}

/**
 * Whether only the leader that is gone knew that the job had finished (snapshots.md#hand-over). The main branch did so until the end of
 * 2025, so its profile allows for it where the clean-up was seen to be under way.
 */
export function isForgotten(
  { profile, before, command }: SharedDataStep,
  was: ClusterSnapshotJobRow,
  is: ClusterSnapshotJobRow,
): boolean {
  if (profile.handOver === 'recordFirst' || (before.isUp && command.do !== 'changeLeader')) return false;
  if (was.STATE !== 'FINISHED' || (is.STATE !== 'UPLOADING' && is.STATE !== 'ERROR')) return false;
  return profile.handOver === 'showFirst' || before.bucket.folders.some(({ name }) => name !== was.SNAPSHOT_NAME);
}

/**
 * Whether a job may have come and gone within the step: the history is full, has given up what had ended before the step, and
 * there was time for more jobs than are seen. A job that starts gives up the row of an older one.
 */
export function mayHaveMissed(step: SharedDataStep): boolean {
  const { before, after, beforeMs, afterMs, story, profile } = step;
  const limit = Math.max(story.historyLimit ?? profile.jobHistoryLimit, 2);
  const fresh = newIn(step);
  if (fresh.length === 0 || after.jobs.length < limit) return false;
  const hasTime = afterMs - beforeMs >= fresh.length * Math.min(before.intervalMs, after.intervalMs);
  return hasTime && !before.jobs.some((row) => row.STATE === 'DELETED' && withId(after, row.JOB_ID) !== undefined);
}

/**
 * Whether several jobs have borne this name. A cluster that was restored and whose clock was set back cannot know which names
 * it had used before, so that such a name alone tells neither which snapshot nor which folder is meant.
 */
export function isNameRepeated({ numbered }: Story, name: string): boolean {
  return numbered.indexOf(name) !== numbered.lastIndexOf(name);
}
