import { type Cited, cited } from '../clauses.ts';
import { isUnfinished } from '../snapshot/jobRules.ts';
import type { SnapshotProfile } from '../snapshot/profile.ts';
import type { Job } from '../snapshot/state.ts';

/** What a clean-up knows of a job when it decides about it. */
export interface CleanUpFacts {
  readonly job: Job;
  /** The newest FINISHED job, or the one that is about to be; undefined without one. */
  readonly keep: Job | undefined;
  /** The FINISHED jobs beside that one, the oldest first. */
  readonly others: readonly Job[];
  /** How many snapshots stay. */
  readonly most: number;
}

/** What happens once the images of a new snapshot are there: its objects are put, it is recorded, the old one goes. */
export type HandOverStep = 'upload' | 'show' | 'record' | 'cleanUp';

/** How a folder was found after its deletion. */
export interface DeletionFacts {
  readonly failed: boolean;
  readonly remaining: number;
}

/** When deletes that failed may be tried again; in scenario time. */
export interface RetryFacts {
  readonly nowMs: number;
  readonly retryMs: number;
  readonly isOn: boolean;
}

/** The decisions about what follows on a finished or failed job (S06, S07, S09). */
export interface RetentionRules {
  /** In which order the hand-over runs once the images are there (interpretation 24). */
  handOver(profile: SnapshotProfile): readonly HandOverStep[];
  /** Whether a clean-up expires this job. */
  expires(facts: CleanUpFacts): boolean;
  /** Whether a clean-up deletes the folder of this job. */
  deletesFolder(facts: CleanUpFacts, profile: SnapshotProfile): boolean;
  /** What keys of objects that a deletion removes begin with. */
  deletionPrefix(dir: string): string;
  /** Whether the job is DELETED now. */
  isDeleted(facts: DeletionFacts): boolean;
  /** The volume on which a job's folder is deleted, given the job's and the one in force. */
  volumeOfDeletion(own: string, inForce: string | undefined, profile: SnapshotProfile): string;
  /** Whether a folder whose volume is gone makes every clean-up fail that comes to it. */
  failsWithoutVolume(profile: SnapshotProfile): boolean;
  /** Whether failed deletes are tried again now (interpretation 24). */
  retriesDeletes(facts: RetryFacts): boolean;
  /** Whether what a failed job has left behind is deleted at once (interpretation 24). */
  deletesAfterFailure(profile: SnapshotProfile): boolean;
  /** The jobs that are kept when another one was added. */
  trimHistory(jobs: readonly Job[], limit: number, profile: SnapshotProfile): readonly Job[];
  /** The jobs as a restarted or another FE finds them (interpretation 25). */
  jobsAfterRestart(jobs: readonly Job[]): readonly Job[];
  /** Whether a restarted or another FE goes on with the clean-up. */
  cleansUpAfterRestart(jobs: readonly Job[], profile: SnapshotProfile): boolean;
}

const handOvers: Readonly<Record<SnapshotProfile['handOver'], readonly HandOverStep[]>> = {
  recordFirst: ['upload', 'record', 'cleanUp'],
  showFirst: ['upload', 'show', 'cleanUp', 'record'],
  expireFirst: ['upload', 'cleanUp', 'record', 'cleanUp'],
};

const INTERRUPTED = 'Snapshot job has been failed because of FE restart or leader change';

/** Whether nothing can become of the job any more and nothing is left of it. */
function isOver({ state, leftovers }: Job, { trimsFailedJobs }: SnapshotProfile): boolean {
  if (state === 'DELETED') return true;
  return state === 'ERROR' && (trimsFailedJobs || leftovers !== 'unknown');
}

function trimmed(jobs: readonly Job[], limit: number, profile: SnapshotProfile): readonly Job[] {
  let surplus = jobs.length - Math.max(limit, 2);
  if (surplus <= 0) return jobs;
  return jobs.filter((job) => {
    if (surplus <= 0 || !isOver(job, profile)) return true;
    surplus -= 1;
    return false;
  });
}

/** Whether a finished snapshot has to go, given the newest finished ones. Those have to stay (S06). */
export function isExpired<Id>(snapshot: Id, newest: readonly Id[]): boolean {
  return !newest.includes(snapshot);
}

export const referenceRetentionRules: Cited<RetentionRules> = {
  handOver: cited(['S06'], ({ handOver }) => handOvers[handOver]),
  expires: cited(['S06'], ({ job, keep, others, most }) => {
    if (job.state !== 'FINISHED') return false;
    const newest = [...others, keep].slice(-most);
    return isExpired(
      job.id,
      newest.map((each) => each?.id),
    );
  }),
  deletesFolder: cited(['S06', 'S07'], ({ job }, { failedFolders }) => {
    if (job.leftovers === 'abandoned') return false;
    return (
      job.state === 'EXPIRED' ||
      (job.state === 'ERROR' && (failedFolders === 'everyCleanUp' || job.leftovers === 'unknown'))
    );
  }),
  deletionPrefix: cited(['S05', 'S06'], (dir) => `${dir}/`),
  isDeleted: cited(['S06', 'S07'], ({ failed }) => !failed),
  volumeOfDeletion: cited(['S02', 'S06'], (own, inForce, { deletesOn }) =>
    deletesOn === 'ownVolume' ? own : (inForce ?? own),
  ),
  failsWithoutVolume: cited(['S02', 'S06'], ({ missingVolume }) => missingVolume === 'poison'),
  retriesDeletes: cited(['S06', 'S07'], ({ nowMs, retryMs }) => nowMs >= retryMs),
  deletesAfterFailure: cited(['S06', 'S09'], ({ failedFolders }) => failedFolders === 'atOnce'),
  trimHistory: cited(['S09'], trimmed),
  jobsAfterRestart: cited(['S09'], (jobs) =>
    jobs.map((job) => (isUnfinished(job) ? { ...job, state: 'ERROR', error: INTERRUPTED } : job)),
  ),
  cleansUpAfterRestart: cited(
    ['S06'],
    (jobs, { failedFolders }) => failedFolders === 'atOnce' || jobs.some(({ state }) => state === 'FINISHED'),
  ),
};
