import { type Cited, cited } from '../clauses.ts';
import { designOf } from '../design.ts';
import type { SnapshotProfile } from './profile.ts';
import type { Job, SnapshotManager } from './state.ts';

/** The decisions about what the two views show (S08, S09). */
export interface ShownRules {
  /** The jobs whose snapshots `cluster_snapshots` lists, by id (interpretation 26). */
  listedSnapshots(manager: SnapshotManager, profile: SnapshotProfile): readonly Job[];
  /** The jobs that `cluster_snapshot_jobs` lists, by id. */
  listedJobs(jobs: readonly Job[]): readonly Job[];
  /** SNAPSHOT_TYPE. */
  shownType(profile: SnapshotProfile): string;
  /** CREATED_TIME, on the scale of the rows' times. */
  shownCreatedTime(job: Job): number;
  /** FE_JOURNAL_ID and STARMGR_JOURNAL_ID. */
  shownIds(job: Job): readonly [feJournalId: number, starmgrJournalId: number];
  /** STORAGE_VOLUME, given the job's and the one in force. */
  shownVolume(own: string, inForce: string | undefined): string;
  /** STORAGE_PATH; the location is undefined when the volume is gone. */
  shownPath(location: string | undefined, serviceId: string, name: string, profile: SnapshotProfile): string;
  /** FINISHED_TIME, on the scale of the rows' times. */
  shownFinishedTime(job: Job): number | null;
  /** STATE. */
  shownState(job: Job): Job['state'];
  /** ERROR_MESSAGE. */
  shownError(job: Job): string;
  /** The feature as an FE that is not the leader knows it. */
  followerManager(manager: SnapshotManager): SnapshotManager;
}

function flooredToSeconds(ms: number): number {
  return Math.floor(ms / 1000) * 1000;
}

/** The newest snapshot that is finished; undefined without one. */
export function newestFinished(jobs: readonly Job[]): Job | undefined {
  return jobs.findLast(({ state }) => state === 'FINISHED');
}

/** The finished snapshots that stay, the oldest first. */
export function keptFinished(jobs: readonly Job[], profile: SnapshotProfile): readonly Job[] {
  return jobs.filter(({ state }) => state === 'FINISHED').slice(-designOf(profile).keep);
}

function listed({ volume, jobs }: SnapshotManager, profile: SnapshotProfile): readonly Job[] {
  if (profile.listed === 'newestFinished') return volume === undefined ? [] : keptFinished(jobs, profile);
  return jobs.filter(
    ({ state, leftovers }) => state === 'FINISHED' || (state === 'EXPIRED' && leftovers !== 'abandoned'),
  );
}

export const referenceShownRules: Cited<ShownRules> = {
  listedSnapshots: cited(['S08'], listed),
  listedJobs: cited(['S09'], (jobs) => jobs),
  shownType: cited(['S08'], ({ listed: by }) => (by === 'notYetDeleted' ? 'automated' : 'AUTOMATED')),
  shownCreatedTime: cited(['S08', 'S09'], ({ createdMs }) => flooredToSeconds(createdMs)),
  shownIds: cited(['S08'], ({ feJournalId, starmgrJournalId }) => [feJournalId, starmgrJournalId]),
  shownVolume: cited(['S08'], (own) => own),
  shownPath: cited(['S05', 'S08'], (location, serviceId, name) =>
    location === undefined ? '' : `${location}/${serviceId}/meta/image/${name}`,
  ),
  shownFinishedTime: cited(['S09'], ({ finishedMs }) => (finishedMs === null ? null : flooredToSeconds(finishedMs))),
  shownState: cited(['S09'], ({ state }) => state),
  shownError: cited(['S09'], ({ error }) => error),
  followerManager: cited(['S08', 'S09'], (manager) => manager),
};
