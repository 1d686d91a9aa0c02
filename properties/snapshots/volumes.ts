import { memoized } from '../../model/util/memo.ts';
import {
  about,
  cases,
  convention,
  excuses,
  type Facts,
  Folders,
  implied,
  Jobs,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  together,
  type Watcher,
} from '../questions/index.ts';
import { followerBoundMs, isSeenThroughout, leaderAnswers, staysOn } from './conditions.ts';
import { brokenStore, isUnsettled, mayLackObjects, poisoned, unsettled } from './excuses.ts';
import { failedUploads, watchLeftovers } from './leftovers.ts';
import { watchNextSnapshot } from './nextSnapshot.ts';

const described = {
  of: 'sharedData',
  level: 'must',
  suite: 'snapshot',
  needs: ['advance'],
  form: 'eventually',
} as const;

/** Where snapshots go, and what outlasts a leader or a volume (S02, S07). */
export const volumeProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SN-12',
    title:
      'snapshots go to the volume that was named when they were switched on, and an old snapshot is deleted on the volume where it lies',
    clauses: ['S02'],
    basis: stated(
      'Automated cluster snapshot',
      'ON names the volume that stores the snapshots, or else the default one does',
      'S02',
    ),
    basisOfKinds: failedUploads,
    start: () => together(watchVolumes(), watchOldVolume()),
  },
  {
    ...described,
    id: 'SN-13',
    title: 'automated snapshots go on under another leader, and other FEs show what the leader shows',
    clauses: ['S02', 'S08'],
    basis: implied('Automated cluster snapshot', 'snapshots are automated until OFF, whichever FE leads'),
    occasions: ['crashFrontend', 'changeLeader'],
    start: () => together(watchNewLeader(), watchFollower()),
  },
  {
    ...described,
    id: 'SN-14',
    title:
      'the volume in use cannot be dropped, and a volume that was dropped blocks neither new snapshots nor switching them off',
    clauses: ['S02', 'S07'],
    basis: implied('Automated cluster snapshot', 'snapshots go on until OFF, and OFF has no condition'),
    basisOfKinds: {
      'volume in use dropped': convention(
        'SharedDataStorageVolumeMgr',
        'the volume of automated snapshots cannot be dropped',
      ),
    },
    level: 'should',
    start: () => together(judgeDrop, judgeRefusedOff, watchAfterDrop()),
  },
];

/** Jobs remember the volume that was in force when they were created. */
function watchVolumes(): Watcher<SharedDataStep> {
  const expected = new Map<string, string>();
  const overtaken = new Set<string>();
  return (step, say) => {
    const { after, story, command } = step;
    if (command.do === 'restore') expected.clear();
    for (const name of overtakenIn(step)) overtaken.add(name);
    if (!leaderAnswers(step) || isUnsettled(say, step)) return;
    const isChanging = command.do === 'enableSnapshots' || command.do === 'setDefaultVolume';
    const volume = isChanging ? undefined : story.automation.volume;
    for (const job of staysOn(step) ? Jobs.newIn(step) : []) {
      if (volume === undefined) say.skipped?.('which volume is in force is left open');
      else expected.set(job.SNAPSHOT_NAME, volume);
    }
    for (const { SNAPSHOT_NAME: name, STORAGE_VOLUME: is } of cases(say, after.snapshots)) {
      const wanted = expected.get(name);
      if (wanted === undefined) continue;
      say.exercised();
      if (is !== wanted)
        about(say, { job: name }).violated(
          'wrong volume',
          `${name} was begun while snapshots went to ${wanted}, but lies on ${is}`,
        );
      else judgePlace(step, say, name, wanted, overtaken.has(name) ? { switchedOnBeforeUpload: true } : {});
    }
  };
}

/** The jobs of an earlier ON that have not begun to upload when the next one comes (storage.md#old-volumes). */
function overtakenIn({ command, outcome, before }: SharedDataStep): readonly string[] {
  if (command.do !== 'enableSnapshots' || outcome.kind !== 'done') return [];
  return before.jobs
    .filter((row) => Jobs.isUnfinished(row) && row.STATE !== 'UPLOADING')
    .map((row) => row.SNAPSHOT_NAME);
}

function judgePlace(step: SharedDataStep, say: Say, name: string, wanted: string, facts: Facts): void {
  const { after } = step;
  const found = Folders.ownNamed(step, name);
  const isGone = !after.catalog.volumes.some((other) => other.name === wanted);
  if (found.length === 0 || mayLackObjects(say, step, name)) return;
  if (isGone) return void say.skipped?.('the location of a dropped volume is unknown');
  const placeOf = (volume: string): string =>
    Folders.normalised(after.catalog.volumes.find((other) => other.name === volume)?.location ?? volume);
  if (!found.some((folder) => placeOf(folder.volume) === placeOf(wanted)))
    about(say, { job: name }).violated(
      'folder on another volume',
      `the folder of ${name} should be on ${wanted}, but is not there`,
      facts,
    );
}

function watchOldVolume(): Watcher<SharedDataStep> {
  return watchLeftovers({
    kind: 'left on the old volume',
    message: 'snapshots go to another volume now, and the store works',
    concerns: ({ story }, { folder }) =>
      story.automation.state === 'on' &&
      story.automation.volume !== undefined &&
      folder.volume !== story.automation.volume,
  });
}

function watchNewLeader(): Watcher<SharedDataStep> {
  return watchNextSnapshot({
    kind: 'no snapshot under a new leader',
    message: 'automated snapshots were ON when the leader changed or was restarted',
    concerns: ({ story }, reason) => reason === 'leader' && story.droppedVolumes.size === 0,
  });
}

function watchFollower(): Watcher<SharedDataStep> {
  let sinceMs: number | undefined;
  let shownBefore: string | undefined;
  return (step, say) => {
    const { before, after, afterMs, profile } = step;
    const isSettled = isSeenThroughout(step) && after.frontends.length > 1;
    const leader = isSettled ? leaderShows(after, profile.stampsFinishTwice) : undefined;
    const isStill = leader !== undefined && leader === (shownBefore ?? leaderShows(before, profile.stampsFinishTwice));
    shownBefore = leader;
    if (!isStill) {
      sinceMs = undefined;
      return;
    }
    sinceMs ??= step.beforeMs;
    const mustHaveCaughtUp = after.jobs.length > 0 && afterMs - sinceMs > followerBoundMs;
    if (!mustHaveCaughtUp) return;
    say.exercised();
    if (followerShows(after, profile.stampsFinishTwice) !== leader)
      say.violated(
        'follower does not converge',
        'another FE shows other snapshots or jobs than the leader, and stays so',
      );
  };
}

type View = SharedDataStep['after'];
type Rows = readonly [snapshots: View['snapshots'], jobs: View['jobs']];

function leaderShows({ snapshots, jobs }: View, ignoresFinish: boolean): string {
  return shown([snapshots, jobs], ignoresFinish);
}

function followerShows({ followerSnapshots, followerJobs }: View, ignoresFinish: boolean): string {
  return shown([followerSnapshots, followerJobs], ignoresFinish);
}

function shown([snapshots, jobs]: Rows, ignoresFinish: boolean): string {
  return `${printed(snapshots)} ${ignoresFinish ? printedWithoutFinish(jobs) : printed(jobs)}`;
}

const printed = memoized((rows: readonly object[]) =>
  rows
    .map((row) => JSON.stringify(row))
    .sort()
    .join(),
);
const printedWithoutFinish = memoized((jobs: Rows[1]) => printed(jobs.map((row) => ({ ...row, FINISHED_TIME: null }))));

function judgeDrop({ command, outcome, before, story, profile }: SharedDataStep, say: Say): void {
  const dropsVolumeInUse = command.do === 'dropVolume' && story.automation.volume === command.volume;
  if (!dropsVolumeInUse || !before.isUp) return;
  if (!profile.guardsVolume) return void say.skipped?.('this release does not guard the volume');
  say.exercised();
  if (outcome.kind !== 'refused')
    say.violated('volume in use dropped', `snapshots go to ${command.volume}, but it could be dropped`);
}

/** The store may have a say in OFF, a volume that is gone may not. */
const mayRefuseOff = excuses<[SharedDataStep]>({ ...unsettled, ...brokenStore, ...poisoned });

function judgeRefusedOff(step: SharedDataStep, say: Say): void {
  const { command, outcome, before, story } = step;
  const switchesOff = command.do === 'disableSnapshots' && story.automation.state === 'on' && before.isUp;
  if (!switchesOff || mayRefuseOff(say, step)) return;
  say.exercised();
  if (outcome.kind === 'refused')
    say.violated('OFF refused', `automated snapshots are ON, but cannot be switched off: ${outcome.message}`);
}

function watchAfterDrop(): Watcher<SharedDataStep> {
  return watchNextSnapshot({
    kind: 'no snapshot after a volume was dropped',
    message: 'automated snapshots are ON, and only a volume that they do not use was dropped',
    concerns: ({ story }) => story.droppedVolumes.size > 0,
  });
}
