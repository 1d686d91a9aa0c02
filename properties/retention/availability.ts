import { designOf } from '../../model/design.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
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
  isDeletionOverdue,
  isGivenUp,
  isSeen,
  isStillThere,
  jobBoundMs,
  jobsAreMarked,
  leaderAnswers,
  staysOn,
} from '../snapshots/conditions.ts';
import { isUnsettled, unknownSwitch, unsettled } from '../snapshots/excuses.ts';
import { failedUploads, watchLeftovers } from '../snapshots/leftovers.ts';
import { watchNextSnapshot } from '../snapshots/nextSnapshot.ts';

const described = { of: 'sharedData', level: 'must', suite: 'snapshot', needs: [] } as const;

/** Which snapshots there are, in the view and in the bucket (S03, S06, S08). */
export const availabilityProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SN-1',
    title: 'while automated snapshots are on, a snapshot is finished in every interval',
    clauses: ['S02', 'S03'],
    basis: declarable(
      stated(
        'Automated cluster snapshot',
        'automated_cluster_snapshot_interval_seconds gives the cycle of snapshots',
        'S03',
      ),
      'automated_cluster_snapshot_interval_seconds',
      'snapshot_step_ms',
    ),
    needs: ['advance'],
    form: 'eventually',
    start: () =>
      watchNextSnapshot({
        kind: 'no snapshot in time',
        message: 'automated snapshots are ON and the store works',
        concerns: ({ story }, reason) =>
          (reason === 'on' || reason === 'finished' || reason === 'other') && story.droppedVolumes.size === 0,
      }),
  },
  {
    ...described,
    id: 'SN-2',
    title:
      'from the first finished snapshot until snapshots are switched off, the bucket always has one that can be restored',
    titleFor: ({ keep }) =>
      keep > 1
        ? `until snapshots are switched off, the bucket always has the newest ${keep} that were finished`
        : undefined,
    clauses: ['S06'],
    basis: stated('Cluster Snapshot', 'there is never a moment without a snapshot to restore from', 'S06'),
    form: 'always',
    destroysSnapshot: ['no restorable snapshot'],
    judge: judgeRestorable,
  },
  {
    ...described,
    id: 'SN-3',
    title: 'from the first finished snapshot until snapshots are switched off, a snapshot is always listed',
    clauses: ['S06', 'S08'],
    basis: implied(
      'View cluster snapshot',
      'there is never a moment without a snapshot to restore from, and the view shows the latest',
    ),
    level: 'should',
    form: 'always',
    judge: (step, say) => {
      if (!mustHaveSnapshot(step) || !leaderAnswers(step) || mayListNone(say, step)) return;
      if (isAtRisk(step) || step.after.snapshots.length === 0) say.exercised();
      if (step.after.snapshots.length === 0)
        say.violated('nothing listed', 'a snapshot was finished since ON, but none is listed');
    },
  },
  {
    ...described,
    id: 'SN-4',
    title: 'the older snapshot expires once a newer one is finished',
    titleFor: ({ keep }) => (keep > 1 ? `a snapshot expires once ${keep} newer ones are finished` : undefined),
    clauses: ['S06', 'S08'],
    basis: stated('Cluster Snapshot', 'a new snapshot replaces the older ones at once', 'S06'),
    basisOfKinds: { 'superseded job not marked': jobsAreMarked },
    needs: ['advance'],
    form: 'eventually',
    start: watchSuperseded,
  },
  {
    ...described,
    id: 'SN-5',
    conclusive: true,
    title: 'while automated snapshots are on, the folders of older snapshots are deleted',
    clauses: ['S06'],
    basis: implied('Cluster Snapshot', 'only one snapshot is kept, so no older one stays in its place'),
    basisOfKinds: failedUploads,
    needs: ['advance'],
    form: 'eventually',
    start: () =>
      watchLeftovers({
        kind: 'folder left behind',
        message: 'nobody needs this folder, and the store has always worked',
        concerns: ({ story }, { hadTrouble }) => story.automation.state === 'on' && !hadTrouble,
      }),
  },
  {
    ...described,
    id: 'SN-6',
    title: 'the view lists the newest finished snapshot while ON, and none that is deleted, failed or unfinished',
    clauses: ['S06', 'S08'],
    basis: stated('View cluster snapshot', 'the view lists every snapshot that has not been removed', 'S08'),
    basisOfKinds: {
      'listed without a job': convention('ClusterSnapshotMgr', 'the row of a job stays as long as its snapshot does'),
    },
    form: 'always',
    judge: judgeListing,
  },
];

function mustHaveSnapshot(step: SharedDataStep): boolean {
  return step.story.hasLive && staysOn(step);
}

/** Whoever gives up the old snapshot too early shows it only while the next one is unfinished, or has failed. */
function isAtRisk(step: SharedDataStep): boolean {
  return Folders.isUploading(step.after) || Jobs.inOrder(step, step.after.jobs).at(-1)?.STATE === 'ERROR';
}

const mayListNone = excuses<[SharedDataStep]>({
  ...unsettled,
  'this release ends the old snapshot before it records the new one': ({ profile }) =>
    profile.handOver !== 'recordFirst',
});

const mayHaveNone = excuses<[SharedDataStep]>({
  ...unsettled,
  'the kit damages a snapshot': ({ command }) => command.do === 'damageSnapshot',
});

function judgeRestorable(step: SharedDataStep, say: Say): void {
  const { story, after } = step;
  if (!mustHaveSnapshot(step) || mayHaveNone(say, step)) return;
  // A release writes a snapshot into the folder of an older one with the same name.
  const shared = after.bucket.folders.filter(
    ({ name }) => Jobs.isNameRepeated(story, name) && Jobs.named(after, name) !== undefined,
  );
  const own = [...Folders.ownIn(step), ...shared];
  const hasOne = own.some(Folders.isRestorable);
  if (!hasOne || isAtRisk(step)) say.exercised();
  judgeKept(step, say);
  if (hasOne) return;
  const found = own.length === 0 ? 'none is there at all' : `${own.length} are there, and none is complete`;
  say.violated('no restorable snapshot', `a snapshot was finished since ON, but of folders in the bucket ${found}`);
}

/** Where the design keeps several, each of them must be whole until so many newer ones are finished. */
function judgeKept(step: SharedDataStep, say: Say): void {
  for (const row of keptIn(step)) {
    say.exercised();
    if (!Folders.ownNamed(step, row.SNAPSHOT_NAME).some(Folders.isRestorable))
      about(say, row).violated(
        'too few snapshots kept',
        `${Jobs.describe(row)} is one of the newest ${designOf(step.profile).keep} that finished, but cannot be restored`,
      );
  }
}

/** The snapshots that a design with several must have now. The kit may have damaged some, and a restore brings back rows without folders. */
function keptIn(step: SharedDataStep): readonly ClusterSnapshotJobRow[] {
  const { story, after, profile } = step;
  const { keep } = designOf(profile);
  const isUndisturbed = mustHaveSnapshot(step) && isSeen(step) && story.generation === 0 && !story.volumesLost;
  if (keep === 1 || !isUndisturbed || profile.handOver !== 'recordFirst') return [];
  return Jobs.inOrder(step, after.jobs)
    .filter(Jobs.hasFinished)
    .slice(-keep)
    .filter(({ SNAPSHOT_NAME: name }) => !story.olderJobs.has(name) && !story.damaged.has(name));
}

const mayKeepTwo = excuses<[SharedDataStep]>({ ...unsettled, ...unknownSwitch });

/** One more than is kept may be finished during the hand-over, but not for longer than that takes. */
function watchSuperseded(): Watcher<SharedDataStep> {
  const since = new Map<string, number>();
  return (step, say) => {
    if (!step.before.isUp || !leaderAnswers(step) || mayKeepTwo(say, step)) {
      since.clear();
      return;
    }
    const finished = Jobs.inOrder(step, step.after.jobs).filter((row) => row.STATE === 'FINISHED');
    const { keep } = designOf(step.profile);
    const superseded = finished.slice(0, -keep);
    for (const id of since.keys()) if (!superseded.some((row) => row.JOB_ID === id)) since.delete(id);
    if (finished.length === keep && staysOn(step)) say.exercised();
    for (const row of superseded) {
      const sinceMs = since.get(row.JOB_ID) ?? step.afterMs;
      since.set(row.JOB_ID, sinceMs);
      if (step.afterMs - sinceMs <= jobBoundMs(step)) continue;
      say.exercised();
      const told = `${Jobs.describe(row)} is still FINISHED, though ${keep === 1 ? 'a newer one is' : `${keep} newer ones are`}`;
      if (isStillThere(step, row) && isDeletionOverdue(step, sinceMs))
        say.violated('superseded stays finished', `${told}, and its snapshot is not deleted`);
      else say.violated('superseded job not marked', told);
    }
  };
}

function judgeListing(step: SharedDataStep, say: Say): void {
  const { after } = step;
  if (!leaderAnswers(step) || isUnsettled(say, step)) return;
  for (const { SNAPSHOT_NAME: name } of after.snapshots) {
    say.exercised();
    const row = Jobs.named(after, name);
    if (row === undefined)
      about(say, { job: name }).violated('listed without a job', `${name} is listed, but has no job`);
    else if (row.STATE !== 'FINISHED' && row.STATE !== 'EXPIRED')
      about(say, row).violated(
        'listed though not there',
        `${name} is listed, but ${Jobs.describe(row)} is ${row.STATE}`,
      );
  }
  for (const row of keptIn(step).slice(0, -1))
    if (row.STATE === 'FINISHED' && Jobs.listed(after, row.SNAPSHOT_NAME) === undefined)
      about(say, row).violated(
        'kept snapshot not listed',
        `${Jobs.describe(row)} is kept, but its snapshot is not listed`,
      );
  const newest = Jobs.newestFinished(step, after);
  if (newest === undefined || isGivenUp(step, newest)) return;
  say.exercised();
  if (Jobs.listed(after, newest.SNAPSHOT_NAME) === undefined)
    about(say, newest).violated(
      'newest not listed',
      `${Jobs.describe(newest)} is FINISHED, but its snapshot is not listed`,
    );
}
