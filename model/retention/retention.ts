/*
 * Single-snapshot retention (S06, S07). The cluster keeps one snapshot, or as many as its design says. The oldest goes only
 * when the new one is safe.
 *
 * A job goes from INITIALIZING through SNAPSHOTING to FINISHED, or to ERROR. When a newer job is FINISHED, a clean-up makes the
 * older one EXPIRED, deletes the objects of its folder one by one, and then makes it DELETED. Each of these is a task in
 * `state.work`, and the leader does one task a second, so it can crash between any two. A crash loses the tasks, but not the
 * states of the jobs. No job starts while tasks are left.
 */

import { designOf } from '../design.ts';
import { keysUnder, withoutObject } from '../snapshot/bucket.ts';
import { addWork, asks, clockOf, dirOf, jobOf, putJob, type SharedDataDraft, volumeNamed } from '../snapshot/draft.ts';
import { newestFinished } from '../snapshot/shownRules.ts';
import type { Job, Task } from '../snapshot/state.ts';
import type { HandOverStep } from './rules.ts';

type Deletion = Extract<Task, { do: 'delete' }>;

/** What follows once the images of a job are made: they are uploaded, the job is recorded as FINISHED, and then the clean-up runs. */
export function planHandOver({ rules, state }: SharedDataDraft, jobId: number): readonly Task[] {
  const tasks: Readonly<Record<HandOverStep, Task>> = {
    upload: { do: 'upload', jobId, parts: rules.uploads() },
    show: { do: 'show', jobId },
    record: { do: 'finish', jobId },
    cleanUp: { do: 'cleanUp', jobId },
  };
  return rules.handOver(state.profile).map((step) => tasks[step]);
}

/** A clean-up keeps the newest FINISHED jobs and expires the others. It also deletes what earlier clean-ups and failed jobs have left. */
export function planCleanUp({ rules, state }: SharedDataDraft, jobId: number | undefined): readonly Task[] {
  const { jobs } = state.meta.manager;
  const keep = jobOf(state, jobId) ?? newestFinished(jobs);
  const others = jobs.filter((job) => job.state === 'FINISHED' && job.id !== keep?.id);
  const tasks: Task[] = [];
  for (const job of jobs) {
    const facts = { job, keep, others, most: designOf(state.profile).keep };
    const expires = rules.expires(facts);
    if (expires || rules.deletesFolder(facts, state.profile)) tasks.push(...tasksFor(job, jobId, expires));
  }
  return tasks;
}

/** OFF ends the job that is under way (`switching.ts`) and keeps no snapshot. It does these tasks before it answers, and succeeds even if a delete fails. */
export function planOff({ rules, state }: SharedDataDraft): readonly Task[] {
  return state.meta.manager.jobs.flatMap((job) => {
    if (rules.offExpires(job)) return tasksFor(job, undefined, true);
    return rules.deletesFolder({ job, keep: undefined, others: [], most: 0 }, state.profile)
      ? tasksFor(job, undefined, false)
      : [];
  });
}

/** A job that fails expires nothing, so the old snapshot stays. What the job has uploaded is deleted. */
export function cleanUpAfterFailure(draft: SharedDataDraft, failed: Job, jobs: readonly Job[]): void {
  if (failed.leftovers !== 'unknown' || !draft.rules.deletesAfterFailure(draft.state.profile)) return;
  addWork(draft, tasksFor(draft.planted.deletedAfterFailure(failed, newestFinished(jobs)), undefined, false));
}

/** A restarted or another leader has made the job that was under way an ERROR. It then runs a clean-up. */
export function cleanUpAfterRestart(draft: SharedDataDraft, jobs: readonly Job[]): void {
  if (draft.rules.cleansUpAfterRestart(jobs, draft.state.profile))
    addWork(draft, [{ do: 'cleanUp', jobId: undefined }]);
}

function tasksFor({ id: target }: Job, jobId: number | undefined, expires: boolean): readonly Task[] {
  const deletion: readonly Task[] = [
    { do: 'delete', jobId, target, keys: undefined },
    { do: 'markDeleted', jobId, target },
  ];
  return expires ? [{ do: 'expire', jobId, target }, ...deletion] : deletion;
}

/** The snapshot is no longer valid. `cluster_snapshots` still lists it until it is DELETED. */
export function expire(draft: SharedDataDraft, target: number): void {
  const job = jobOf(draft.state, target);
  if (job?.state !== 'FINISHED') return;
  const finishedMs = draft.rules.finishedTime(clockOf(draft.state), job.finishedMs);
  putJob(draft, { ...job, state: 'EXPIRED', finishedMs, journaledFinishedMs: job.journaledFinishedMs ?? finishedMs });
}

/** Deletes one object of a folder; the rest is put back in front of the work. */
export function deleteNext(draft: SharedDataDraft, task: Deletion): Done {
  const { rules, state } = draft;
  const job = jobOf(state, task.target);
  if (job === undefined) return 'done';
  const volume = rules.volumeOfDeletion(job.volume, state.meta.manager.volume, state.profile);
  if (volumeNamed(state.meta, volume) === undefined) return onMissingVolume(draft, job);
  const keys = task.keys ?? listed(draft, job, volume);
  if (keys === undefined) return failedDelete(draft, task, job);
  const [key, ...rest] = keys;
  if (key === undefined) return 'done';
  if (asks(draft, 'delete')) state.bucket = withoutObject(state.bucket, key);
  else if (draft.planted.noticesFailedDelete()) return failedDelete(draft, task, job);
  if (rest.length > 0)
    state.work = [{ do: 'delete', jobId: task.jobId, target: task.target, keys: rest }, ...state.work];
  return 'done';
}

function listed(draft: SharedDataDraft, { name }: Job, volume: string): readonly string[] | undefined {
  const { rules, state } = draft;
  const dir = dirOf(draft, volume, name);
  if (dir === undefined || !asks(draft, 'list')) return undefined;
  return draft.planted.keysToDelete(keysUnder(state.bucket, rules.deletionPrefix(dir)));
}

/** The folder is gone. An EXPIRED job becomes DELETED; a failed one stays ERROR. */
export function markDeleted(draft: SharedDataDraft, target: number): void {
  const { rules, state } = draft;
  const job = jobOf(state, target);
  if (job === undefined) return;
  const dir = dirOf(draft, job.volume, job.name);
  const remaining = dir === undefined ? 0 : keysUnder(state.bucket, `${dir}/`).length;
  if (!rules.isDeleted({ failed: false, remaining })) return;
  if (job.state === 'EXPIRED') putJob(draft, { ...job, state: 'DELETED', leftovers: 'none' });
  else if (job.state === 'ERROR' && state.profile.failedFolders === 'atOnce') {
    putJob(draft, { ...job, leftovers: 'none' });
  }
}

/** The old job stays EXPIRED and the new one FINISHED. A minute later a clean-up tries again, also after OFF (`clock.ts`). */
function failedDelete(draft: SharedDataDraft, { jobId, target }: Deletion, job: Job): Done {
  const { rules, state } = draft;
  const dir = dirOf(draft, job.volume, job.name) ?? job.name;
  const remaining = keysUnder(state.bucket, `${dir}/`).length;
  if (rules.isDeleted({ failed: true, remaining })) return 'done';
  dropTasksFor(draft, target);
  const { deleteRetryMs } = state.profile;
  if (deleteRetryMs !== null) state.retryMs = state.nowMs + deleteRetryMs;
  draft.planted.afterFailedDelete?.(draft, jobId, dir);
  return 'done';
}

/** A folder whose volume was dropped cannot be deleted, and is given up. In releases the clean-up throws instead. */
function onMissingVolume(draft: SharedDataDraft, job: Job): Done {
  if (draft.rules.failsWithoutVolume(draft.state.profile)) return 'poisoned';
  dropTasksFor(draft, job.id);
  putJob(draft, { ...job, leftovers: 'abandoned' });
  return 'done';
}

function dropTasksFor({ state }: SharedDataDraft, target: number): void {
  state.work = state.work.filter((task) => !('target' in task) || task.target !== target);
}

/** What the main branch throws when the volume of a job is gone (snapshots.md#dropped-volumes). */
export const POISON = 'java.lang.NullPointerException';

/** Whether a task could be done at all. */
export type Done = 'done' | 'poisoned';
