/**
 * Decides when a scenario's wait may end early on a shared-data frontend in real time, because nothing more will happen in it.
 */

import type { SharedDataView } from '../../../../model/views/sharedData.ts';

/** What the snapshot jobs are doing at one moment of a wait. All times are values of `performance.now()`. */
export interface JobActivity {
  readonly nowMs: number;
  /** The names and states of the jobs. */
  readonly jobs: readonly Job[];
  /** When the frontend used the store last. */
  readonly usedMs: number;
  /** `failStore` has chosen a request that has not come yet. */
  readonly isArmed: boolean;
  /** The names of the snapshots that have files. */
  readonly stored: ReadonlySet<string>;
}

export type Job = Pick<SharedDataView['jobs'][number], 'SNAPSHOT_NAME'> & { readonly STATE: string };

/** What is known when a wait begins. */
export interface Wait {
  readonly startMs: number;
  readonly limitMs: number;
  readonly jobs: readonly Job[];
  readonly isOn: boolean;
  /** A request has just failed. */
  readonly hasFailed: boolean;
  readonly intervalMs: number;
  /** Until this time, the frontend may still delete the files of data that was dropped or replaced. */
  readonly cleanUpDeadlineMs: number;
}

/** A job shows FINISHED before it cleans up, so only silence tells that it is over. */
const QUIET_MS = 700;
/** A job that is due starts within this time. */
const START_MS = 2_000;

/** Whether a wait is over before its time: a job or a failure has come to its end, or nothing more will happen. */
export function isOver(wait: Wait, activity: JobActivity): boolean {
  const { nowMs, jobs, usedMs } = activity;
  if (jobs.some(isUnderWay) || nowMs - Math.max(usedMs, wait.hasFailed ? wait.startMs : 0) < QUIET_MS) return false;
  if (activity.isArmed && wait.isOn && wait.intervalMs <= START_MS) return false;
  const ended = new Set(wait.jobs.filter((job) => !isUnderWay(job)).map(({ SNAPSHOT_NAME }) => SNAPSHOT_NAME));
  if (wait.hasFailed || jobs.some(({ SNAPSHOT_NAME }) => !ended.has(SNAPSHOT_NAME))) return true;
  return !mayStartJob(wait, nowMs) && nowMs > wait.cleanUpDeadlineMs && !hasSurplus(wait, activity);
}

/** While snapshots are off, one interval shows that none starts. */
function mayStartJob({ intervalMs, limitMs, isOn, startMs }: Wait, nowMs: number): boolean {
  return intervalMs <= limitMs && (isOn || nowMs < startMs + intervalMs + START_MS);
}

function hasSurplus({ isOn }: Wait, { jobs, stored }: JobActivity): boolean {
  const kept = isOn ? jobs.findLast(({ STATE }) => STATE === 'FINISHED') : undefined;
  return jobs.some((job) => job !== kept && (job.STATE === 'FINISHED' || stored.has(job.SNAPSHOT_NAME)));
}

function isUnderWay({ STATE }: Job): boolean {
  return ['INITIALIZING', 'SNAPSHOTING', 'UPLOADING'].includes(STATE);
}
