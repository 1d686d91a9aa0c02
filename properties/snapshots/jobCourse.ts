import { designOf } from '../../model/design.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import {
  about,
  cases,
  convention,
  declines,
  excuses,
  Folders,
  implied,
  Jobs,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  type Watcher,
} from '../questions/index.ts';
import {
  firstRoundMs,
  isGivenUp,
  isHeldUp,
  jobBoundMs,
  leaderAnswers,
  mayBeStuck,
  staysOn,
  supersedes,
} from './conditions.ts';
import { mayLackObjects, poisoned, unsettled } from './excuses.ts';

const described = { of: 'sharedData', level: 'must', suite: 'snapshot', needs: [] } as const;

/** What the states of jobs say about the bucket and about each other (S06, S09). */
export const jobCourseProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SJ-7',
    conclusive: ['interrupted job goes on'],
    title: 'a job that was under way when the leader was lost ends as ERROR',
    clauses: ['S09'],
    basis: convention('ClusterSnapshotMgr', 'a new leader sets an unfinished job to ERROR'),
    level: 'should',
    form: 'eventually',
    start: watchInterrupted,
  },
  {
    ...described,
    id: 'SJ-8',
    title: 'a job is finished only when all of its objects are in the bucket',
    clauses: ['S05', 'S06'],
    basis: implied('Cluster Snapshot', 'the old snapshot goes when the new one is made, so that must be whole by then'),
    form: 'step',
    judge: judgeFinished,
  },
  {
    ...described,
    id: 'SJ-9',
    title: 'the folder of a deleted snapshot is empty and stays so',
    clauses: ['S06', 'S07'],
    basis: implied('Cluster Snapshot', 'a snapshot that is dropped is no longer in the store'),
    // The bucket was listed again after the job had been read.
    conclusive: true,
    form: 'always',
    judge: judgeDeleted,
  },
  {
    ...described,
    id: 'SJ-10',
    title: 'a snapshot expires only because a newer one has finished, or because snapshots are switched off',
    titleFor: ({ keep }) =>
      keep > 1
        ? `a snapshot expires only because ${keep} newer ones have finished, or because snapshots are switched off`
        : undefined,
    clauses: ['S06'],
    basis: implied('Cluster Snapshot', 'there is never a moment without a snapshot to restore from, until OFF'),
    form: 'step',
    judge: judgeExpired,
  },
  {
    ...described,
    id: 'SJ-11',
    title: 'a job that fails changes no other job',
    clauses: ['S06', 'S09'],
    basis: implied(
      'Cluster Snapshot',
      'there is never a moment without a snapshot to restore from, also when the next one fails',
    ),
    occasions: ['failStore', 'breakStore', 'crashFrontend', 'changeLeader'],
    form: 'step',
    judge: judgeFailed,
  },
];

/** Jobs that were under way when the leader was lost, with the time by which they must have ended. */
function watchInterrupted(): Watcher<SharedDataStep> {
  const interrupted = new Map<string, { readonly byMs: number; readonly mayHaveFinished: boolean }>();
  return (step, say) => {
    const { command, before, after, beforeMs, afterMs, story } = step;
    if (command.do === 'restore' || story.unsettled) {
      if (interrupted.size > 0) say.skipped?.('a restore has replaced the jobs');
      interrupted.clear();
      return;
    }
    const isLost = (before.isUp && !after.isUp) || (command.do === 'changeLeader' && step.outcome.kind !== 'refused');
    if (isLost) {
      for (const row of before.jobs.filter((each) => Jobs.isUnfinished(each) && !isLeftBehind(step, each)))
        interrupted.set(row.JOB_ID, { byMs: afterMs, mayHaveFinished: afterMs > beforeMs });
    }
    if (!after.isUp) return;
    for (const [id, { byMs, mayHaveFinished }] of interrupted) {
      const waits = !before.isUp || waitsForRound(step);
      const isLate = !waits && afterMs - byMs > jobBoundMs(step) + firstRoundMs(step);
      const isOver = judgeInterrupted(step, say, id, mayHaveFinished, isLate);
      if (isOver) interrupted.delete(id);
      else if (waits) interrupted.set(id, { byMs: afterMs, mayHaveFinished });
    }
  };
}

/** A job that OFF has stranded is not under way once there is a newer one, and a new leader looks only at the newest. */
function isLeftBehind(step: SharedDataStep, row: ClusterSnapshotJobRow): boolean {
  return mayBeStuck(step, row) && step.before.jobs.some((other) => Jobs.isNewer(step, other, row));
}

/** Some releases look after interrupted jobs only while ON, once an interval (snapshots.md#new-leader). */
function waitsForRound({ profile, before, after, story }: SharedDataStep): boolean {
  if (profile.firstJobAfter !== 'firstRound') return false;
  return story.automation.state !== 'on' || before.intervalMs !== after.intervalMs;
}

/** Whether there is nothing more to see of it. */
function judgeInterrupted(
  { after }: SharedDataStep,
  say: Say,
  id: string,
  mayHaveFinished: boolean,
  isLate: boolean,
): boolean {
  const row = Jobs.withId(after, id);
  const lost = 'was under way when the leader was lost';
  if (row !== undefined && Jobs.isUnfinished(row)) {
    if (isLate) about(say, row).violated('interrupted job goes on', `${Jobs.describe(row)} ${lost}, and still is`);
    return isLate;
  }
  say.exercised();
  const excuse = mayHaveFinished ? 'the job may have finished before the leader was lost' : undefined;
  if (row === undefined && !after.jobs.some((other) => Jobs.compareIds(other.JOB_ID, id) > 0))
    say.violated('interrupted job vanished', `job ${id} ${lost}, and is gone`);
  if (row !== undefined && Jobs.hasFinished(row) && !declines(say, excuse))
    about(say, row).violated('interrupted job finished', `${Jobs.describe(row)} ${lost}, but is ${row.STATE}`);
  return true;
}

const mayBeDeleted = excuses<[SharedDataStep, ClusterSnapshotJobRow]>({
  'the snapshot was made and given up between two observations': (step, row) =>
    !Jobs.isLive(step, row) && !step.story.finished.has(row.SNAPSHOT_NAME),
});

function judgeFinished(step: SharedDataStep, say: Say): void {
  const { after } = step;
  if (!leaderAnswers(step)) return;
  for (const row of cases(say, Jobs.turned(step, 'FINISHED'))) {
    if (mayLackObjects(say, step, row.SNAPSHOT_NAME) || mayBeDeleted(say, step, row)) continue;
    say.exercised();
    const folders = after.bucket.folders.filter((folder) => folder.name === row.SNAPSHOT_NAME);
    if (folders.length === 0) {
      about(say, row).violated(
        'finished without objects',
        `${Jobs.describe(row)} is FINISHED, but has no folder in the bucket`,
      );
    } else if (folders.every((folder) => Folders.missingParts(folder).length > 0)) {
      about(say, row).violated(
        'finished too early',
        `${Jobs.describe(row)} is FINISHED, but its folder ${Folders.damageText(folders)}`,
      );
    }
  }
}

const mayShowOldFolders = excuses<[SharedDataStep]>({
  ...unsettled,
  'the kit brings folders into sight': ({ command }) => command.do === 'copyVolume' || command.do === 'createVolume',
});

function judgeDeleted(step: SharedDataStep, say: Say): void {
  const { after } = step;
  if (!leaderAnswers(step) || mayShowOldFolders(say, step)) return;
  for (const row of after.jobs) {
    if (row.STATE !== 'DELETED') continue;
    say.exercised();
    const left = Folders.ownNamed(step, row.SNAPSHOT_NAME).find((folder) => folder.files.length > 0);
    if (left !== undefined)
      about(say, row).violated(
        'deleted but there',
        `${Jobs.describe(row)} is DELETED, but ${left.files.length} files of it are there`,
      );
  }
}

/** Snapshots that were finished before the step and are not any more. */
function ended(step: SharedDataStep): readonly ClusterSnapshotJobRow[] {
  const { before, after } = step;
  return before.jobs.filter((was) => {
    const is = Jobs.withId(after, was.JOB_ID);
    if (is !== undefined && Jobs.isForgotten(step, was, is)) return false;
    return was.STATE === 'FINISHED' && (is === undefined || is.STATE !== 'FINISHED');
  });
}

const mayEndJobs = excuses<[SharedDataStep]>({ ...unsettled, ...poisoned });

const mayExpireAlone = excuses({ 'OFF has given the snapshot up': isGivenUp });

function judgeExpired(step: SharedDataStep, say: Say): void {
  const expired = leaderAnswers(step) ? ended(step) : [];
  if (expired.length === 0 || mayEndJobs(say, step)) return;
  for (const row of cases(say, expired)) {
    say.exercised();
    const { length } = step.after.jobs.filter((other) => Jobs.isNewer(step, other, row) && supersedes(step, other));
    const { keep } = designOf(step.profile);
    if (length < keep && !mayExpireAlone(say, step, row))
      about(say, row).violated(
        'expired without a successor',
        `${Jobs.describe(row)} is not FINISHED any more, but ${length === 0 ? 'nothing replaced it' : `it is one of the newest ${keep}`}`,
      );
  }
}

const mayChangeOthers = excuses<[SharedDataStep]>({
  'another job has finished as well': (step) => Jobs.turned(step, 'FINISHED').length > 0 || hasSuccessor(step),
  'this release may have cleaned up before the job failed': (step) =>
    step.profile.handOver !== 'recordFirst' && step.beforeMs !== step.afterMs && mayHaveUploaded(step),
});

/** A release ends the old snapshot only when all files of the new one are in the store (snapshots.md#hand-over). */
function mayHaveUploaded(step: SharedDataStep): boolean {
  const { before, after, story } = step;
  const unrecorded = [...Jobs.turned(step, 'ERROR'), ...after.jobs.filter(Jobs.isUnfinished)];
  const whole = [...before.bucket.folders, ...after.bucket.folders].filter(
    (folder) => Folders.missingParts(folder).length === 0,
  );
  return unrecorded.some(
    ({ SNAPSHOT_NAME: name }) => story.damaged.has(name) || whole.some((folder) => folder.name === name),
  );
}

function judgeFailed(step: SharedDataStep, say: Say): void {
  const { before, after } = step;
  if (!staysOn(step) || !leaderAnswers(step)) return;
  const failed = Jobs.turned(step, 'ERROR');
  if ((failed.length === 0 && !isHeldUp(step)) || mayEndJobs(say, step)) return;
  if (mayChangeOthers(say, step)) return;
  say.exercised();
  const when = failed.length > 0 ? 'when another job failed' : 'while another job waited for the store';
  for (const was of before.jobs) {
    const is = Jobs.withId(after, was.JOB_ID);
    if (is !== undefined && is.STATE !== was.STATE && !failed.includes(is) && !goesItsWay(step, was, is))
      about(say, was).violated('failure changed another job', `${Jobs.describe(was)} went to ${is.STATE} ${when}`);
  }
}

/** Whether the change would have come without the failure: progress of a job beside it, or the clean-up of what had ended. */
function goesItsWay(step: SharedDataStep, was: ClusterSnapshotJobRow, is: ClusterSnapshotJobRow): boolean {
  if (was.STATE === 'FINISHED') return isGivenUp(step, was);
  return Jobs.isUnfinished(was) ? !Jobs.hasFinished(is) : is.STATE === 'DELETED';
}

/** Whether a hand-over was under way, or came and went, in the step. */
function hasSuccessor({ before, after }: SharedDataStep): boolean {
  const newest = (rows: readonly ClusterSnapshotJobRow[]): number => rows.filter(Jobs.hasFinished).length;
  return newest(after.jobs) > newest(before.jobs) || before.jobs.filter((row) => row.STATE === 'FINISHED').length > 1;
}
