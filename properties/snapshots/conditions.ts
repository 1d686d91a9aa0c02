import { countOf } from '../../model/util/lists.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import { convention, Folders, hasOneLeader, Jobs, Restores, type SharedDataStep } from '../questions/index.ts';

const SLACK_MS = 5_000;

/** How long a job, the hand-over after it or one pass of deletions may take at most, on a store that works. */
export function jobBoundMs(step: SharedDataStep): number {
  return (20 + 2 * step.story.mostFiles + 2 * foldersDeletedAgain(step)) * step.profile.snapshotStepMs + SLACK_MS;
}

/** In every pass, a release goes through the folders of all failed jobs that it still lists. */
function foldersDeletedAgain({ profile, after }: SharedDataStep): number {
  return profile.failedFolders === 'everyCleanUp' ? countOf(after.jobs, ({ STATE }) => STATE === 'ERROR') : 0;
}

/** How long it may take until a folder that nobody needs is gone, with a retry for every request that may fail. */
export function deletionBoundMs(step: SharedDataStep): number {
  const { story, profile } = step;
  return (1 + story.armedDeletes) * ((profile.deleteRetryMs ?? 0) + 2 * jobBoundMs(step));
}

/** Whether there has been time enough to delete what was given up at this moment, and since deletions were last held up. */
export function isDeletionOverdue(step: SharedDataStep, sinceMs: number): boolean {
  return canWork(step) && step.afterMs - Math.max(sinceMs, step.story.troubleMs) > deletionBoundMs(step);
}

/** Whether a snapshot is still listed, or has a folder. */
export function isStillThere(step: SharedDataStep, { SNAPSHOT_NAME: name }: ClusterSnapshotJobRow): boolean {
  return Jobs.listed(step.after, name) !== undefined || Folders.ownNamed(step, name).length > 0;
}

/** The documentation lists the states of jobs, but does not say when a job leaves FINISHED. */
export const jobsAreMarked = convention('ClusterSnapshotMgr', 'a job leaves FINISHED when its snapshot is given up');

/** How much longer than the interval a cycle may take: the rest of one job, the next job, and the wait for two images. */
export function cycleSlackMs(step: SharedDataStep): number {
  return 2 * jobBoundMs(step) + 2 * (step.profile.imageWaitMs ?? 0);
}

/** How long it may take until the next snapshot is finished, with a new job for every request that may fail. */
export function nextSnapshotBoundMs(step: SharedDataStep): number {
  const { story, after } = step;
  return (1 + story.armed) * (after.intervalMs + cycleSlackMs(step)) + firstRoundMs(step);
}

/** How long another FE may lag behind the leader. */
export const followerBoundMs = 60_000;

/** Whether the leader answers after the step, and no restore has replaced it within the step. */
export function leaderAnswers({ command, after }: SharedDataStep): boolean {
  return after.isUp && command.do !== 'restore';
}

/** Whether what the views show is current, and the cluster the same as before. */
export function isSeen(step: SharedDataStep): boolean {
  return step.after.isUp && Restores.areAbsent(step);
}

/** Whether that holds both before and after the step. */
export function isSeenThroughout(step: SharedDataStep): boolean {
  return step.before.isUp && isSeen(step);
}

/** Whether automation was on before and after the step, as far as was acknowledged. */
export function staysOn({ command, story }: SharedDataStep): boolean {
  return story.automation.state === 'on' && command.do !== 'disableSnapshots' && command.do !== 'restore';
}

/** Whether the interval is surely that of the configuration: no statement has named another one. */
export function followsConfiguration({ profile, story: { automation } }: SharedDataStep): boolean {
  return automation.intervalMs === undefined && (profile.edition === undefined || automation.state !== 'unknown');
}

/** Whether the store works throughout the step. */
export function isStoreUsable({ command, story }: SharedDataStep): boolean {
  return !story.storeBroken && !(command.do === 'breakStore' && command.on);
}

/** Whether the step counts towards the time that a committed load may take. */
export function canPublish(step: SharedDataStep): boolean {
  const { command, after, story } = step;
  const isSwitched = command.do === 'holdPublish' || command.do === 'heal';
  return after.isUp && isStoreUsable(step) && !story.publishHeld && !isSwitched;
}

/** Whether the step counts towards the time that a deletion may take. */
export function canWork(step: SharedDataStep): boolean {
  return hasOneLeader(step) && isSeen(step) && isStoreUsable(step);
}

/** Whether a job waits for a broken store. A system may try again for ever, so that none of its jobs fails. */
export function isHeldUp({ story, after, beforeMs, afterMs }: SharedDataStep): boolean {
  return story.storeBroken && afterMs > beforeMs && after.jobs.some(Jobs.isUnfinished);
}

/** Whether no deletion can have failed in the step. */
export function canDelete(step: SharedDataStep): boolean {
  const { command, story } = step;
  const isArmed = command.do === 'failStore' && (command.request === 'delete' || command.request === 'list');
  return isStoreUsable(step) && story.armedDeletes === 0 && !isArmed;
}

/** Whether no request to the store can have failed in the step. */
export function isStoreSound(step: SharedDataStep): boolean {
  return isStoreUsable(step) && step.story.armed === 0 && step.command.do !== 'failStore';
}

/** Whether OFF has given the snapshot up, even if ON has come before the system got round to it. */
export function isGivenUp(step: SharedDataStep, { SNAPSHOT_NAME: name }: ClusterSnapshotJobRow): boolean {
  return !staysOn(step) || step.story.olderJobs.has(name);
}

/** Whether a job may replace older snapshots. A release ends them first, while the new one is under way or is about to fail. */
export function supersedes({ profile }: SharedDataStep, row: ClusterSnapshotJobRow): boolean {
  return Jobs.hasFinished(row) || (profile.handOver !== 'recordFirst' && row.STATE !== 'INITIALIZING');
}

/** Whether a clean-up may break off in the middle because the volume of a job is gone (snapshots.md#dropped-volumes). */
export function isPoisoned(step: SharedDataStep): boolean {
  const { profile, story, before, after } = step;
  if (profile.missingVolume !== 'poison' || !story.volumesLost) return false;
  const mayLackVolume = (row: ClusterSnapshotJobRow): boolean =>
    !hasKept(step, story.places.get(row.SNAPSHOT_NAME)?.volume);
  const lacksOwn = story.automation.state !== 'off' && !hasKept(step, story.automation.volume);
  return lacksOwn || before.jobs.some(mayLackVolume) || after.jobs.some(mayLackVolume);
}

/** Whether the cluster is known to have this volume, and not another one of its name. */
function hasKept({ story, after }: SharedDataStep, volume: string | undefined): boolean {
  return after.catalog.volumes.some(({ name }) => name === volume && !story.droppedVolumes.has(name));
}

/** How much longer a release may wait for its first job: a round in which the leader only looks, or the sleep by an older interval (snapshots.md#first-job). */
export function firstRoundMs({ profile, after, story }: SharedDataStep): number {
  return profile.firstJobAfter === 'firstRound'
    ? Math.max(after.intervalMs, story.sleepMs ?? 0) + story.clockBackMs
    : 0;
}

/**
 * Whether the job may never end because it was under way when the volume for snapshots went away
 * (snapshots.md#off-during-a-job).
 */
export function mayBeStuck(
  { profile, story }: SharedDataStep,
  { SNAPSHOT_NAME: name }: ClusterSnapshotJobRow,
): boolean {
  if (profile.jobAtOff !== 'losesVolume') return false;
  return story.automation.state !== 'on' || story.olderJobs.has(name) || story.volumesLost;
}
