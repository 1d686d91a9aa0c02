import { cleanUpAfterFailure, planHandOver } from '../retention/retention.ts';
import { memoizedByValue } from '../util/memo.ts';
import { hasFolder, stored, withObject } from './bucket.ts';
import type { SnapshotPart } from './commands.ts';
import { runLoadJob } from './data.ts';
import {
  addWork,
  asks,
  clockOf,
  dirOf,
  jobOf,
  measureOf,
  putJob,
  putManager,
  type SharedDataDraft,
  takeId,
  volumeNamed,
} from './draft.ts';
import { imageMeta } from './images.ts';
import { epochMs, isUnfinished } from './jobRules.ts';
import type { Cut, Job, StoredObject, Task } from './state.ts';

const ATTEMPTS = 10;

/** Why a job ends that was under way at OFF. */
export const TURNED_OFF = 'cancelled because automated cluster snapshots were turned off';

/** A job starts: it is recorded, and what it has to do is planned (S03, S09). */
export function startJob(draft: SharedDataDraft, volume: string): void {
  const { rules, state } = draft;
  const job = newJob(draft, volume);
  const jobs = [...state.meta.manager.jobs, job];
  putManager(draft, { jobs: rules.trimHistory(jobs, state.config.historyLimit, state.profile) });
  state.lastStartedHereMs = job.startedMs;
  const location = volumeNamed(state.meta, volume)?.location ?? '';
  const { serviceId } = state.star;
  state.launched = [...state.launched, { name: job.name, volume, location, serviceId }];
  const jobId = job.id;
  addWork(draft, [
    { do: 'capture', jobId },
    { do: 'feImage', jobId },
    { do: 'starmgrImage', jobId },
    ...planHandOver(draft, jobId),
  ]);
}

function newJob(draft: SharedDataDraft, volume: string): Job {
  const { rules, state } = draft;
  const { jobs } = state.meta.manager;
  const last = jobs.at(-1);
  const lastMs = jobs.length === 0 ? undefined : epochMs(Math.max(...jobs.map(({ createdMs }) => createdMs)));
  // Where names are coarser than the clock, thousands of moments have the same one.
  const isUsed = memoizedByValue((name: string) => {
    const dir = dirOf(draft, volume, name);
    return dir !== undefined && hasFolder(state.bucket, dir);
  });
  const isTaken = (ms: number): boolean => isUsed(rules.snapshotName(ms));
  const createdMs = rules.createdTime(epochMs(clockOf(state)), lastMs, isTaken, state.profile);
  return {
    id: draft.planted.jobId(takeId(draft), last?.id),
    name: rules.snapshotName(createdMs),
    volume,
    createdMs: createdMs - epochMs(0),
    startedMs: measureOf(state),
    state: 'INITIALIZING',
    feJournalId: 0,
    starmgrJournalId: 0,
    finishedMs: null,
    journaledFinishedMs: null,
    detail: '',
    error: '',
    leftovers: 'none',
  };
}

/** Both journals are read until neither has moved meanwhile (snapshots.md#capture). */
export function capture(draft: SharedDataDraft, job: Job): void {
  const { rules, state } = draft;
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    const before: Cut = { meta: state.meta, star: state.star };
    if (attempt === 0) mayDisturb(draft);
    const cut = rules.capturePair(before, { meta: state.meta, star: state.star });
    if (cut === undefined) continue;
    state.captured = cut;
    putJob(draft, { ...job, ...rules.recordedIds(cut), state: rules.nextJobState('captured', state.profile) });
    return;
  }
  failJob(draft, job.id, 'failed to capture consistent journal id for checkpoint');
}

/** A continuous load commits while the journals are read, or does not. */
function mayDisturb(draft: SharedDataDraft): void {
  const { loadJobs } = draft.state.meta;
  if (loadJobs.length === 0 || draft.state.faults.isBroken) return;
  const disturbing = loadJobs[draft.choose(loadJobs.length + 1) - 1];
  if (disturbing !== undefined) runLoadJob(draft, disturbing);
}

/** A checkpoint to exactly the journal id that was captured (snapshots.md#images). */
export function makeImage(draft: SharedDataDraft, job: Job, of: 'feImage' | 'starmgrImage'): void {
  const { rules, state } = draft;
  const { captured, images, profile } = state;
  if (captured === undefined) return;
  if (of === 'feImage') {
    state.images = { ...images, meta: draft.planted.imageOf(captured.meta, images.meta) };
    return;
  }
  state.images = { ...images, star: draft.planted.imageOf(captured.star, images.star) };
  // Recorded before the first object is put, so that whoever comes after a crash knows what to look for.
  putJob(draft, { ...job, state: rules.nextJobState('imaged', profile), leftovers: 'unknown' });
}

/** Puts one of the parts that are left; which one is open (storage.md#upload-and-deletion). */
export function upload(draft: SharedDataDraft, job: Job, task: Extract<Task, { do: 'upload' }>): void {
  const { rules, state } = draft;
  const { parts, dir = dirOf(draft, job.volume, job.name) } = task;
  const part = parts[parts.length < 2 ? 0 : draft.choose(parts.length)];
  const problem = part === undefined ? undefined : putPart(draft, job, part, dir);
  if (problem !== undefined && !draft.planted.ignoresFailedPut?.(draft)) {
    failJob(draft, job.id, problem, parts.length < rules.uploads().length ? 'unknown' : 'none');
    return;
  }
  const rest = parts.filter((other) => other !== part);
  if (rest.length > 0) state.work = [{ do: 'upload', jobId: job.id, parts: rest, dir }, ...state.work];
  else if (state.profile.stampsFinishTwice) noteFinish(draft, job);
}

/** Answers why the part is not in the bucket, or undefined. */
function putPart(draft: SharedDataDraft, job: Job, part: SnapshotPart, dir: string | undefined): string | undefined {
  const { rules, state } = draft;
  if (dir === undefined) return `Unknown storage volume: ${job.volume}`;
  if (!draft.planted.canPut(asks(draft, 'put')))
    return `upload image failed, err msg: Failed to copy local image to ${dir}`;
  const key = `${dir}/${rules.partPath(part, state.images)}`;
  state.bucket = withObject(state.bucket, key, objectFor(draft, job, part));
  return undefined;
}

/**
 * A job that is under way has no volume any more: nobody catches the exception when it comes to put its objects, so that it
 * stays as it is; when it has begun to, it fails at the end (snapshots.md#off-during-a-job).
 */
export function loseVolume({ rules, state }: SharedDataDraft): void {
  // Older ones may have stayed as they were.
  const job = state.meta.manager.jobs.findLast(isUnfinished);
  if (job === undefined) return;
  const [next] = state.work.filter((task) => task.jobId === job.id);
  const others = state.work.filter((task) => task.jobId !== job.id);
  const isUploading = next?.do === 'show' || (next?.do === 'upload' && next.parts.length < rules.uploads().length);
  const rest: readonly Task[] = next?.do === 'upload' ? [next] : [];
  state.work = isUploading ? [...rest, { do: 'cancel', jobId: job.id }, ...others] : others;
  if (!isUploading) state.captured = undefined;
}

/** The leader calls the job finished before that is journaled (snapshots.md#hand-over). */
export function showFinished(draft: SharedDataDraft, job: Job): void {
  const { rules, state } = draft;
  const { manager } = state.meta;
  const finishedMs = rules.finishedTime(clockOf(state), job.finishedMs);
  const shown: Job = { ...job, state: rules.nextJobState('uploaded', state.profile), finishedMs };
  const jobs = manager.jobs.map((other) => (other.id === job.id ? shown : other));
  state.meta = { ...state.meta, manager: { ...manager, jobs } };
}

/** The main branch makes the record before the clean-up and writes it after that (snapshots.md#finish-time). */
function noteFinish({ state }: SharedDataDraft, job: Job): void {
  const { manager } = state.meta;
  const noted = { ...job, journaledFinishedMs: clockOf(state) };
  const jobs = manager.jobs.map((other) => (other.id === job.id ? noted : other));
  state.meta = { ...state.meta, manager: { ...manager, jobs } };
}

function objectFor({ planted, state }: SharedDataDraft, job: Job, part: SnapshotPart): StoredObject {
  const { meta, star } = state.images;
  const image = imageMeta(planted, meta);
  const again = job.state === 'FINISHED' ? '-again' : '';
  const feTag = `fe-${image.serial}-${image === meta ? 'all' : 'part'}${again}`;
  switch (part) {
    case 'feImage':
      return stored({ kind: 'feImage', meta: image }, feTag, 4096);
    case 'checksum':
      return stored({ kind: 'checksum', of: feTag }, `crc-${feTag}`, 10);
    case 'starmgrImage':
      return stored({ kind: 'starmgrImage', star }, `star-${star.serial}${again}`, 1024);
    default: {
      const text = part === 'VERSION' ? star.serviceId : state.host;
      return stored({ kind: part, text }, `${part}-${text}${again}`, 128);
    }
  }
}

/** The job is FINISHED, whatever lies in the bucket by now. */
export function finishJob(draft: SharedDataDraft, job: Job): void {
  const { rules, state } = draft;
  // Between the two, OFF may have taken away a snapshot that was shown before it was recorded.
  if (job.state === 'EXPIRED' || job.state === 'DELETED') return;
  const finishedMs = rules.finishedTime(clockOf(state), job.finishedMs);
  const journaledFinishedMs = job.journaledFinishedMs ?? finishedMs;
  putJob(draft, { ...job, state: rules.nextJobState('uploaded', state.profile), finishedMs, journaledFinishedMs });
  state.captured = undefined;
  draft.planted.afterFinish?.(draft, job.id);
}

/**
 * The job is over without a snapshot; what else it had to do is dropped.
 * @param leftovers what may lie in its folder, when that is better known than from the records
 */
export function failJob(draft: SharedDataDraft, jobId: number, reason: string, leftovers?: Job['leftovers']): void {
  const { rules, state } = draft;
  const job = jobOf(state, jobId);
  state.work = state.work.filter((task) => task.jobId !== jobId);
  if (job === undefined) return;
  state.captured = undefined;
  const failed: Job = {
    ...job,
    state: rules.stateOfFailed(),
    error: draft.planted.errorMessage(reason),
    finishedMs: null,
    journaledFinishedMs: null,
    leftovers: leftovers ?? job.leftovers,
  };
  const jobs = state.meta.manager.jobs.map((other) => (other.id === jobId ? failed : other));
  putManager(draft, { jobs: draft.planted.othersAfterFailure(jobs) });
  cleanUpAfterFailure(draft, failed, jobs);
}
