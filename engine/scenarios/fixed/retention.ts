import { heal, snapshotInterval, snapshotsOn, times, wait } from '../../../model/commands/script.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { ClusterSnapshotJobRow } from '../../../model/views/snapshot.ts';
import { Folders, Jobs } from '../../../properties/questions/index.ts';
import { failing } from '../scripts/goals/snapshots/snapshotSteps.ts';
import type { Attempt, FixedScenario } from './attempt.ts';
import { bug, type Goal, ObstacleError, type Script, type Setup } from './definition.ts';
import { carryOut, expectTimeFor, ifSupported, waitFor, waitUntil } from './steps.ts';

const succession: Goal = {
  id: 'retention/succession',
  situation: 'three snapshots in a row, after each of which the older ones are gone',
  decides: ['SN-1', 'SN-2', 'SN-4', 'SN-5'],
  exposes: [
    bug('snapshots that stop', 'SN-1', 'one-job-and-no-more', 'uploads-always-fail'),
    bug('old snapshots that stay', 'SN-4', 'never-expires'),
    bug('a clean-up that takes the newest snapshot', 'SN-2', 'all-expire', 'live-folder-deleted'),
  ],
};

const failedUpload: Goal = {
  id: 'retention/failedUpload',
  situation: 'an upload fails after the job could have deleted the old snapshot',
  decides: ['SN-2'],
  exposes: [bug('the old snapshot deleted before the upload', 'SN-2', 'old-deleted-before-upload')],
};

const recovery: Goal = {
  id: 'retention/recovery',
  situation: 'a snapshot after a failed job',
  decides: ['SN-1'],
  exposes: [bug('no snapshot after a failed job', 'SN-1', 'scheduler-dies-with-a-failed-job')],
};

const failedDeletion: Goal = {
  id: 'retention/failedDeletion',
  situation: 'the deletion of an old snapshot fails twice',
  decides: ['SN-4', 'SN-5'],
  exposes: [],
};

/** Where it can be set, snapshots in real time come this often. */
const INTERVAL_SECONDS = 10;

/** A client may repeat a request that has failed. It gives up after so many. */
const MOST_RETRIES = 12;

/** So many uploads of a job are made to fail. */
const MOST_UPLOADS = 8;

type Job = ClusterSnapshotJobRow;

function viewOf({ seen }: Attempt): SharedDataView {
  if (seen.sharedData === undefined) throw new ObstacleError('the target shows no `sharedData`');
  return seen.sharedData;
}

/** Longer than the properties let the next snapshot or a deletion take, so that a target which is too late fails them. */
function limitMs(attempt: Attempt): number {
  const { snapshotStepMs, deleteRetryMs, imageWaitMs = 0 } = attempt.profile;
  const cycleMs = viewOf(attempt).intervalMs + 2 * imageWaitMs + (deleteRetryMs ?? 0) + 100 * snapshotStepMs + 15_000;
  return (attempt.can('heal') ? 2 : 6) * cycleMs;
}

/** Waits for a job that fits and did not before. On a virtual clock, the time until it is due passes in one piece. */
function* awaitJob(attempt: Attempt, what: string, fits: (job: Job) => boolean): Script {
  const { jobs, intervalMs } = viewOf(attempt);
  const earlier = new Set(jobs.filter(fits).map(({ JOB_ID }) => JOB_ID));
  const hasCome = (): boolean => viewOf(attempt).jobs.some((job) => fits(job) && !earlier.has(job.JOB_ID));
  const idleMs =
    Math.max(...jobs.map(({ CREATED_TIME }) => CREATED_TIME ?? 0)) + intervalMs - attempt.seen.nowMs - 1000;
  if (!attempt.isRealTime && idleMs > 0 && idleMs < intervalMs && !jobs.some(Jobs.isUnfinished)) yield wait(idleMs);
  yield* waitUntil(what, hasCome, limitMs(attempt), Math.max(1000, intervalMs / 2));
}

function hasEnded(job: Job): boolean {
  return !Jobs.isUnfinished(job);
}

/** Waits for the next snapshot, and until the bucket holds only as many as the design keeps. */
function* nextSnapshot(attempt: Attempt): Script {
  const { keep } = attempt.design;
  const older = new Set(
    viewOf(attempt)
      .jobs.filter(Jobs.hasFinished)
      .map(({ SNAPSHOT_NAME }) => SNAPSHOT_NAME),
  );
  yield* awaitJob(attempt, 'a job has finished', Jobs.hasFinished);
  const isAlone = ({ jobs, bucket } = viewOf(attempt)): boolean => {
    const finished = new Set(jobs.filter(Jobs.hasFinished).map(({ SNAPSHOT_NAME }) => SNAPSHOT_NAME));
    const kept = new Set(
      bucket.folders.map(({ name }) => name).filter((name) => finished.has(name) || older.has(name)),
    );
    return kept.size === Math.min(keep, Math.max(1, finished.size));
  };
  yield* waitUntil(
    `the bucket holds ${keep === 1 ? 'exactly one snapshot' : `the newest ${keep} snapshots`}`,
    isAlone,
    limitMs(attempt),
  );
}

function* firstSnapshot(attempt: Attempt): Script {
  if (attempt.isRealTime && attempt.profile.snapshotIntervalMs > 1000 * INTERVAL_SECONDS)
    yield* ifSupported(attempt, snapshotInterval(INTERVAL_SECONDS));
  yield* carryOut(attempt, snapshotsOn);
  expectTimeFor(attempt, 'each snapshot', viewOf(attempt).intervalMs, 'automated_cluster_snapshot_interval_seconds');
  if (!viewOf(attempt).jobs.some(Jobs.hasFinished)) yield* nextSnapshot(attempt);
  // Nothing is deleted before the design has all the snapshots that it keeps.
  for (let count = 1; count < attempt.design.keep; count += 1) yield* nextSnapshot(attempt);
}

function* successiveSnapshots(attempt: Attempt): Script {
  yield* firstSnapshot(attempt);
  const whyUnchecked = attempt.watchChecks('SN-1');
  yield* nextSnapshot(attempt);
  yield* nextSnapshot(attempt);
  attempt.conclude(succession, whyUnchecked());
}

/** Injects faults, and says whether the next job fails. Gives a clean-up that follows the failure the time to show. */
function* failsWith(attempt: Attempt, ...faults: readonly Command[]): Script<boolean> {
  yield* carryOut(attempt, ...faults);
  yield* awaitJob(attempt, 'a job has ended', hasEnded);
  const hasFailed = hasLatestFailed(attempt);
  yield wait(attempt.profile.snapshotStepMs);
  return hasFailed;
}

/** A loss by a failed job shows only until the next one has finished. */
function hasLatestFailed(attempt: Attempt): boolean {
  const ended = viewOf(attempt).jobs.filter(hasEnded);
  const latest = ended.toSorted((one, other) => (one.CREATED_TIME ?? 0) - (other.CREATED_TIME ?? 0)).at(-1);
  return latest !== undefined && !Jobs.hasFinished(latest);
}

/** A job may delete between any two of its uploads. So each fails in turn, until a job has none left. */
function* failUploads(attempt: Attempt): Script {
  const denied = (first: number, count: number): Command[] => [
    ...(attempt.can('heal') ? [heal] : []),
    ...times(count, (nth) => [failing('put', first + nth - 1)]),
  ];
  const tries = (yield* failsWith(attempt, ...denied(1, 1))) ? 1 : MOST_RETRIES;
  if (tries > 1 && !(yield* failsWith(attempt, ...denied(1, tries))))
    throw new ObstacleError('no job failed, although failStore denied its uploads');
  for (let nth = 2; nth <= MOST_UPLOADS; nth += 1) if (!(yield* failsWith(attempt, ...denied(nth, tries)))) break;
  yield* ifSupported(attempt, heal);
}

/** An outage blocks deletions too, so it must begin while a job uploads. */
function* breakDuringUpload(attempt: Attempt): Script {
  yield* awaitJob(attempt, 'a job has begun', () => true);
  const isUploading = (): boolean => Folders.isUploading(viewOf(attempt));
  yield* waitFor(() => isUploading() || viewOf(attempt).jobs.every(hasEnded), limitMs(attempt), 1000);
  if (!isUploading())
    attempt.conclude(failedUpload, { reason: 'breakStore also blocks the deletion', unable: ['failStore'] });
  yield* outage(attempt);
}

function* outage(attempt: Attempt): Script {
  yield* carryOut(attempt, { do: 'breakStore', on: true });
  yield* awaitJob(attempt, 'a job has failed', (job) => hasEnded(job) && !Jobs.hasFinished(job));
  yield* carryOut(attempt, { do: 'breakStore', on: false });
  yield wait(attempt.profile.snapshotStepMs);
}

function* failedJobs(attempt: Attempt): Script {
  yield* firstSnapshot(attempt);
  const whyUnchecked = attempt.watchChecks('SN-2');
  yield* attempt.can('failStore') ? failUploads(attempt) : breakDuringUpload(attempt);
  attempt.conclude(failedUpload, whyUnchecked());
  yield* nextSnapshot(attempt);
  attempt.conclude(recovery);
}

function* failedCleanUp(attempt: Attempt): Script {
  yield* firstSnapshot(attempt);
  yield* failsWith(attempt, failing('delete', 1), failing('delete', 2));
  yield* nextSnapshot(attempt);
  attempt.conclude(failedDeletion);
}

const topology: Topology = {
  backends: [],
  sharedData: { volumes: [{ name: 'v1', location: 's3://bucket/v1' }], frontends: ['fe1'], computeNodes: ['cn1'] },
};

const basics = ['enableSnapshots', 'advance'] as const;

/** In real time an outage may begin before a job has come to its deletion. */
function withStoreFault({ capabilities }: Setup) {
  return [
    ...basics,
    capabilities.has('breakStore') && capabilities.has('virtualTime') ? 'breakStore' : 'failStore',
  ] as const;
}

/** The fixed scenarios of snapshot retention. */
export const retentionScenarios: readonly FixedScenario[] = [
  { name: 'uploads fail', goals: [failedUpload, recovery], topology, needs: withStoreFault, script: failedJobs },
  {
    name: 'snapshots follow each other',
    goals: [succession],
    topology,
    needs: () => basics,
    script: successiveSnapshots,
  },
  {
    name: 'a deletion fails',
    goals: [failedDeletion],
    topology,
    needs: () => [...basics, 'failStore'],
    isAdditional: true,
    script: failedCleanUp,
  },
];
