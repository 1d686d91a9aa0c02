import { lengthMsOf } from '../../model/snapshot/interval.ts';
import type { SharedDataView } from '../../model/views/sharedData.ts';
import {
  about,
  convention,
  declarable,
  excuses,
  Folders,
  implied,
  Jobs,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import {
  canDelete,
  canWork,
  deletionBoundMs,
  isDeletionOverdue,
  isStillThere,
  jobBoundMs,
  jobsAreMarked,
  leaderAnswers,
  staysOn,
} from './conditions.ts';
import { faultyStore, isUnsettled, poisoned, unsettled } from './excuses.ts';
import { failedUploads, kindOfLeftover, watchLeftovers } from './leftovers.ts';

const described = { of: 'sharedData', level: 'must', suite: 'snapshot', needs: [] } as const;

/** What ON and OFF do and leave alone (S01, S02, S07). */
export const switchingProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SN-8',
    title: 'after OFF no snapshot is left, neither in the views nor in the bucket',
    clauses: ['S07'],
    basis: stated('Automated cluster snapshot', 'OFF removes the old snapshots', 'S07'),
    basisOfKinds: {
      'job not marked after OFF': jobsAreMarked,
      'not given up by OFF': convention('ClusterSnapshotMgr', 'OFF gives up the finished snapshots before it answers'),
      ...failedUploads,
    },
    conclusive: ['not given up by OFF'],
    needs: ['advance'],
    form: 'eventually',
    start: watchOff,
  },
  {
    ...described,
    id: 'SN-9',
    title: 'a snapshot from before snapshots were switched off is never listed again after they are switched on',
    clauses: ['S07', 'S08'],
    basis: implied('Automated cluster snapshot', 'what OFF has purged cannot be offered again'),
    level: 'should',
    form: 'always',
    judge: judgeStale,
  },
  {
    ...described,
    id: 'SN-10',
    conclusive: true,
    title:
      'a snapshot that could not be deleted when snapshots were switched off is deleted once the store works again',
    clauses: ['S07'],
    basis: declarable(
      implied('Automated cluster snapshot', 'the purge after OFF is automatic, so one failure must not end it'),
      'snapshot_delete_retry_ms',
    ),
    basisOfKinds: failedUploads,
    level: 'should',
    needs: ['advance'],
    form: 'eventually',
    start: () =>
      watchLeftovers({
        kind: 'not deleted after OFF',
        message: 'automated snapshots are OFF, and the store works again',
        concerns: ({ story }, { hadTrouble }) => story.automation.state === 'off' && hadTrouble,
      }),
  },
  {
    ...described,
    id: 'SN-11',
    title: 'ON is refused for an unknown volume, a refused ON or OFF changes nothing, and no job starts while OFF',
    clauses: ['S01', 'S02'],
    basis: implied('Automated cluster snapshot', 'snapshots are off until ON names a volume that stores them'),
    form: 'step',
    judge: judgeSwitch,
  },
  {
    ...described,
    id: 'SN-15',
    title: 'a snapshot cannot be made by hand',
    clauses: ['S01'],
    basis: stated('Cluster Snapshot', 'only the system starts a snapshot', 'S01'),
    conclusive: ['made by hand'],
    form: 'outcome',
    on: ['createSnapshot'],
    judge: (step, say) => {
      if (isUnanswered(say, step)) return;
      say.exercised();
      if (step.outcome.kind !== 'refused')
        say.violated('made by hand', 'a statement that makes a snapshot was accepted');
      judgeUnchanged(step, say);
    },
  },
];

const leaderDown = { 'the leader is down': ({ before }: SharedDataStep) => !before.isUp };
const isUnanswered = excuses<[SharedDataStep]>(leaderDown);

const survivingJob = {
  'this release lets a job go on after OFF': ({ profile, story }: SharedDataStep) =>
    profile.jobAtOff !== 'ends' && story.wasRunningAtOff,
};

/** So many steps are ample for marking a finished job as expired. */
const EXPIRY_STEPS = 10;

/** Since when OFF has held on a system without faults. */
interface Quiet {
  sinceMs: number;
  hadTrouble: boolean;
}

function watchOff(): Watcher<SharedDataStep> {
  let quiet: Quiet | undefined;
  let survivors: ReadonlySet<string> | undefined;
  return (step, say) => {
    const { story, command, outcome, beforeMs, afterMs } = step;
    if (command.do === 'disableSnapshots' && outcome.kind === 'done' && story.automation.state !== 'off') {
      survivors = survivorsOf(step);
      judgeGivenUp(step, say);
    }
    const endsOff = (command.do === 'enableSnapshots' || command.do === 'restore') && outcome.kind !== 'refused';
    const isOff = story.automation.state === 'off' && !endsOff;
    if (!isOff || story.finished.size === 0) {
      quiet = undefined;
      return;
    }
    quiet ??= { sinceMs: beforeMs, hadTrouble: false };
    if (!canWork(step)) quiet.sinceMs = afterMs;
    if (!canDelete(step)) quiet.hadTrouble = true;
    if (survivors !== undefined || !mayOutliveOff(say, step)) judgeOff(step, say, quiet, survivors ?? new Set());
  };
}

/** For a watcher that has not seen the OFF, and cannot tell the jobs apart. */
const mayOutliveOff = excuses<[SharedDataStep]>(survivingJob);

/** The snapshots whose jobs a release lets go on after this OFF. On a running system one may have begun since the look before. */
function survivorsOf(step: SharedDataStep): ReadonlySet<string> {
  const jobs = [...step.before.jobs.filter(Jobs.isUnfinished), ...Jobs.newIn(step)];
  return new Set(step.profile.jobAtOff === 'ends' ? [] : jobs.map((row) => row.SNAPSHOT_NAME));
}

/** What a job that goes on after OFF cleans up when it finishes would hide that OFF itself has not. */
function judgeGivenUp(step: SharedDataStep, say: Say): void {
  if (step.story.automation.state !== 'on' || !leaderAnswers(step) || isUnsettled(say, step)) return;
  for (const row of step.before.jobs.filter(({ STATE }) => STATE === 'FINISHED'))
    if (Jobs.withId(step.after, row.JOB_ID)?.STATE === 'FINISHED')
      about(say, row).violated(
        'not given up by OFF',
        `${Jobs.describe(row)} is still FINISHED when OFF has been answered`,
      );
}

function judgeOff(step: SharedDataStep, say: Say, quiet: Quiet, survivors: ReadonlySet<string>): void {
  const { sinceMs, hadTrouble } = quiet;
  const { after, afterMs, story, profile } = step;
  const folders = Folders.ownIn(step).filter(({ name }) => !survivors.has(name));
  const snapshots = after.snapshots.filter(({ SNAPSHOT_NAME }) => !survivors.has(SNAPSHOT_NAME));
  // On a running system few scenarios wait until the time is over, so what is gone sooner counts as well.
  if (!hadTrouble && snapshots.length + folders.length === 0) say.exercised();
  for (const row of after.jobs)
    if (row.STATE === 'FINISHED' && !survivors.has(row.SNAPSHOT_NAME)) judgeFinished(step, say, quiet, row);
  // SN-10 judges what is left then.
  if (hadTrouble) return void say.skipped?.('a deletion may have failed since OFF');
  if (afterMs - sinceMs <= deletionBoundMs(step)) return;
  say.exercised();
  const [listed] = snapshots.filter(({ STORAGE_VOLUME }) => !story.droppedVolumes.has(STORAGE_VOLUME));
  if (listed !== undefined)
    about(say, { job: listed.SNAPSHOT_NAME }).violated(
      'listed though OFF',
      `${listed.SNAPSHOT_NAME} is still listed, though automated snapshots are OFF`,
    );
  const left = folders.filter((folder) => !profile.trimsFailedJobs || Jobs.named(after, folder.name) !== undefined);
  for (const folder of left)
    about(say, { job: folder.name }).violated(
      kindOfLeftover(step, folder, 'folder left after OFF'),
      `the folder of ${folder.name} is still there after OFF, and the store worked`,
    );
}

/** A snapshot that was completed in spite of OFF has only a moment; an older one has the time of a deletion. */
function judgeFinished(step: SharedDataStep, say: Say, quiet: Quiet, row: SharedDataView['jobs'][number]): void {
  if (step.afterMs - quiet.sinceMs <= expiryBoundMs(step, row)) return;
  const mustBeGone = (step.story.wasRunningAtOff && !quiet.hadTrouble) || isDeletionOverdue(step, quiet.sinceMs);
  const kind = mustBeGone && isStillThere(step, row) ? 'finished though OFF' : 'job not marked after OFF';
  about(say, row).violated(kind, `${Jobs.describe(row)} is FINISHED, though automated snapshots are OFF`);
}

/** A job that was running at OFF tells how long it took. After that it only has to be marked as expired. */
function expiryBoundMs(step: SharedDataStep, { CREATED_TIME, FINISHED_TIME }: SharedDataView['jobs'][number]): number {
  const tookMs = FINISHED_TIME === null || CREATED_TIME === null ? -1 : FINISHED_TIME - CREATED_TIME;
  if (!step.story.wasRunningAtOff || tookMs < 0) return jobBoundMs(step);
  return Math.min(jobBoundMs(step), tookMs + EXPIRY_STEPS * step.profile.snapshotStepMs);
}

const mayStillOffer = excuses<[SharedDataStep]>({
  ...unsettled,
  ...survivingJob,
  'the purge may still be under way': (step) => step.afterMs - step.story.offSinceMs <= jobBoundMs(step),
  'the purge may have failed': (step) => !isDeletionOverdue(step, step.story.offSinceMs),
});

function judgeStale(step: SharedDataStep, say: Say): void {
  const { after, story } = step;
  const isOnAgain = staysOn(step) && story.olderJobs.size > 0;
  if (!isOnAgain || !leaderAnswers(step) || mayStillOffer(say, step)) return;
  say.exercised();
  for (const { SNAPSHOT_NAME: name } of after.snapshots) {
    // A job that has outlasted the whole time of OFF has made no snapshot for it to purge.
    const isOld = story.olderJobs.has(name) && story.runningAtOn?.includes(name) !== true;
    if (isOld && Jobs.named(after, name)?.STATE === 'FINISHED')
      about(say, { job: name }).violated(
        'stale snapshot listed',
        `${name} is from before OFF, when nothing kept its data, but is listed`,
      );
  }
}

function judgeSwitch(step: SharedDataStep, say: Say): void {
  if (step.command.do === 'enableSnapshots') judgeOn(step, say, step.command.volume);
  else if (step.command.do === 'disableSnapshots' && step.outcome.kind === 'refused') {
    if (isUnanswered(say, step)) return;
    say.exercised();
    judgeUnchanged(step, say);
  } else judgeIdle(step, say);
}

function judgeOn(step: SharedDataStep, say: Say, volume: string | undefined): void {
  const { before, outcome, story } = step;
  if (isUnanswered(say, step) || isUnsettled(say, step)) return;
  say.exercised();
  const isKnown = volume === undefined || before.catalog.volumes.some(({ name }) => name === volume);
  if (!isKnown && outcome.kind !== 'refused')
    say.violated('unknown volume accepted', `ON was accepted with the volume ${volume}, which there is not`);
  const isRight = isKnown && story.automation.state === 'off' && hasRightInterval(step);
  if (isRight && outcome.kind === 'refused' && !mayRefuseOn(say, step, volume))
    say.violated('ON refused', `the volume is there and automated snapshots were OFF, but: ${outcome.message}`);
  if (outcome.kind === 'refused') judgeUnchanged(step, say);
}

/** SJ-18 judges wrong intervals. */
function hasRightInterval({ command, profile }: SharedDataStep): boolean {
  if (command.do !== 'enableSnapshots' || command.interval === undefined) return true;
  return profile.edition !== undefined && lengthMsOf(command.interval) !== undefined;
}

const mayRefuseOn = excuses<[SharedDataStep, string | undefined]>({
  // A system may try the volume out before it agrees.
  ...faultyStore,
  'the built-in volume may be gone': ({ profile, story }, volume) =>
    volume === undefined && profile.defaultVolume === 'builtin' && (story.volumesLost || story.generation > 0),
});

function judgeIdle(step: SharedDataStep, say: Say): void {
  const { story, command } = step;
  const staysOff = story.automation.state === 'off' && command.do !== 'disableSnapshots';
  if (!staysOff || !leaderAnswers(step) || isUnsettled(say, step)) return;
  if (command.do === 'advance') say.exercised();
  const [job] = Jobs.newIn(step);
  if (job !== undefined)
    about(say, job).violated('job while OFF', `${Jobs.describe(job)} was created, though automated snapshots are OFF`);
}

const mayChangeAnyway = excuses<[SharedDataStep]>({
  'time has passed meanwhile': ({ beforeMs, afterMs }) => afterMs !== beforeMs,
  ...poisoned,
});

/** Statements that are answered at once: what they change must show by then. */
function judgeUnchanged(step: SharedDataStep, say: Say): void {
  if (mayChangeAnyway(say, step)) return;
  if (shown(step.before) !== shown(step.after))
    say.violated('refused but changed', 'a statement was refused, but the views of snapshots or the bucket changed');
}

function shown({ snapshots, jobs, bucket }: SharedDataView): string {
  return JSON.stringify([
    snapshots,
    jobs,
    bucket.folders.map((folder) => [folder.volume, folder.name, Folders.contentOf(folder)]),
  ]);
}
