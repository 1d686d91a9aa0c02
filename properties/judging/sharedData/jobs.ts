import { memoized } from '../../../model/memo.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { ClusterSnapshotJobRow, ClusterSnapshotRow } from '../../../model/views/snapshot.ts';
import type { SharedDataStep } from '../property.ts';
import type { Story } from './story.ts';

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

/** Rows in the order in which the jobs were created. */
export const inOrder = memoized((rows: readonly ClusterSnapshotJobRow[]): readonly ClusterSnapshotJobRow[] => {
  return [...rows].sort((one, other) => compareIds(one.JOB_ID, other.JOB_ID));
});

export function isNewer(one: ClusterSnapshotJobRow, other: ClusterSnapshotJobRow): boolean {
  return compareIds(one.JOB_ID, other.JOB_ID) > 0;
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
export function newestFinished({ jobs }: SharedDataView): ClusterSnapshotJobRow | undefined {
  return inOrder(jobs).findLast((row) => row.STATE === 'FINISHED');
}

/** Jobs that were seen first after the step, in order of creation. */
export function newIn({ before, after }: SharedDataStep): readonly ClusterSnapshotJobRow[] {
  if (before.jobs === after.jobs) return [];
  return inOrder(after.jobs).filter((row) => withId(before, row.JOB_ID) === undefined);
}

/** Jobs that came into a state in the step, as far as both ends of it show. */
export function turned({ before, after }: SharedDataStep, state: JobState): readonly ClusterSnapshotJobRow[] {
  return after.jobs.filter((row) => row.STATE === state && withId(before, row.JOB_ID)?.STATE !== state);
}

/** A job in words. */
export function describe({ JOB_ID, SNAPSHOT_NAME }: ClusterSnapshotJobRow): string {
  return `job ${JOB_ID} (${SNAPSHOT_NAME})`;
}

/** Whether only the leader that is gone knew that the job had finished (snapshots.md#hand-over). */
export function isForgotten(
  { profile, before, command }: SharedDataStep,
  was: ClusterSnapshotJobRow,
  is: ClusterSnapshotJobRow,
): boolean {
  if (profile.handOver !== 'showFirst' || (before.isUp && command.do !== 'changeLeader')) return false;
  return was.STATE === 'FINISHED' && (is.STATE === 'UPLOADING' || is.STATE === 'ERROR');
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
