import { referenceSnapshotRules as reference } from '../../model/snapshot/rules.ts';
import type { SoundVariant } from './variant.ts';

/** Other ways to make, keep and show snapshots. */
export const snapshotVariants: readonly SoundVariant[] = [
  {
    name: 'job-steps-take-1-second',
    clauses: ['S03'],
    story: 'each step of a job takes a second',
    profile: { snapshotStepMs: 1_000 },
  },
  {
    name: 'first-job-by-the-start-of-the-leader',
    clauses: ['S03'],
    story: 'the interval of the first job counts from the start of the leader, not from ON',
    profile: { firstJobAfter: 'leaderStart' },
  },
  {
    name: 'job-ids-with-gaps',
    clauses: ['S09'],
    story: 'the ids of jobs have gaps between them',
    snapshotRules: { jobId: (nextId) => nextId * 10 },
  },
  {
    name: 'uploading-is-shown',
    clauses: ['S09'],
    story: 'a job that puts its files into the bucket is shown as UPLOADING',
    profile: { showsUploading: true },
  },
  {
    name: 'job-errors-in-other-words',
    clauses: ['S09'],
    story: 'the reason of a failed job is given in other words',
    snapshotRules: { errorMessage: (reason) => `error 17: ${reason}` },
  },
  {
    name: 'history-of-20-jobs',
    clauses: ['S09'],
    story: 'the history keeps 20 jobs',
    stated: { jobHistoryLimit: 20 },
  },
  {
    name: 'history-of-500-jobs',
    clauses: ['S09'],
    story: 'the history keeps 500 jobs',
    stated: { jobHistoryLimit: 500 },
  },
  {
    name: 'deletion-tried-every-5-seconds',
    clauses: ['S06', 'S07'],
    story: 'a deletion that failed is tried again after 5 seconds',
    profile: { deleteRetryMs: 5_000 },
  },
  {
    name: 'deletion-tried-every-minute',
    clauses: ['S06', 'S07'],
    story: 'a deletion that failed is tried again after a minute',
    profile: { deleteRetryMs: 60_000 },
  },
  {
    name: 'newest-snapshot-listed-alone',
    clauses: ['S08'],
    story: 'the view lists the newest finished snapshot alone, and none that is still being deleted',
    profile: { listed: 'newestFinished' },
  },
  {
    name: 'refused-switches-in-other-words',
    clauses: ['S01', 'S02', 'S07'],
    story: 'ON, OFF and snapshots by hand are refused in other words',
    snapshotRules: {
      onRefusal: (facts) => (reference.onRefusal(facts) === undefined ? undefined : 'not now'),
      offRefusal: (isOn) => (isOn ? undefined : 'nothing to switch off'),
      manualRefusal: () => 'unknown statement',
    },
  },
  {
    name: 'volume-in-use-refused-in-other-words',
    clauses: ['S02'],
    story: 'dropping the volume that snapshots go to is refused in other words',
    snapshotRules: {
      dropVolumeRefusal: (facts, profile) =>
        reference.dropVolumeRefusal(facts, profile) === undefined ? undefined : 'this volume stays',
    },
  },
  {
    name: 'files-in-another-order',
    clauses: ['S05'],
    story: 'the files of a snapshot are put in the opposite order',
    snapshotRules: { uploads: () => [...reference.uploads()].reverse() },
  },
  {
    name: 'garbage-collected-before-the-first-snapshot',
    clauses: ['S11'],
    story: 'as long as there is no snapshot, old versions go as without snapshots',
    profile: { beforeFirstSnapshot: 'collect' },
  },
  {
    name: 'old-versions-kept',
    clauses: ['S11'],
    story: 'no version is ever collected',
    snapshotRules: { mayVacuum: () => false },
  },
  {
    name: 'empty-tables-without-objects',
    clauses: ['S05', 'S11'],
    story: 'a table has no object in the bucket before its first load',
    snapshotRules: { storesEmptyTables: () => false },
  },
  {
    name: 'job-steps-take-a-tenth-of-a-second',
    clauses: ['S03'],
    story: 'each step of a job takes 100 milliseconds',
    profile: { snapshotStepMs: 100 },
  },
  {
    name: 'snapshots-every-10-minutes',
    clauses: ['S03'],
    story: 'the interval is 10 minutes when nothing is configured',
    profile: { snapshotIntervalMs: 600_000 },
  },
  {
    name: 'second-off-accepted',
    clauses: ['S07'],
    story: 'OFF is accepted while snapshots are off already',
    snapshotRules: { offRefusal: () => undefined },
  },
  {
    name: 'files-deleted-in-another-order',
    clauses: ['S06'],
    story: 'the files of an old snapshot are deleted in the opposite order',
    snapshotRules: { keysToDelete: (keys) => keys.toReversed() },
  },
];
