import type { Designed } from '../design.ts';

/**
 * What differs between the documents and the releases about snapshots, as data. Field names say the decision.
 */
export interface SnapshotProfile extends Designed {
  /** `automated_cluster_snapshot_interval_seconds` when nobody has set it (S03; snapshots.md#interval). */
  readonly snapshotIntervalMs: number;
  /** How long one step of a job takes in the simulated cluster: a capture, an image, an object that is put or deleted. */
  readonly snapshotStepMs: number;
  /** How long a job of a real frontend may wait for each of its two images, besides its steps (snapshots.md#images). */
  readonly imageWaitMs?: number;
  /**
   * A failed delete is tried again after this long; null: only when another snapshot finishes or OFF is said
   * (snapshots.md#failed-deletions).
   */
  readonly deleteRetryMs: number | null;
  /**
   * What comes first in the hand-over: the record of the new snapshot, what the leader shows of it though nothing is recorded
   * yet, or the end of the old one (snapshots.md#hand-over).
   */
  readonly handOver: 'recordFirst' | 'showFirst' | 'expireFirst';
  /**
   * What becomes of a job that is under way at OFF: it ends at once, it goes on to its end, or it has no volume any more when
   * it comes to put its objects and stays as it is, or fails after it has put them (snapshots.md#off-during-a-job).
   */
  readonly jobAtOff: 'ends' | 'goesOn' | 'losesVolume';
  /** Which jobs the view lists while ON (snapshots.md#view-cluster_snapshots). */
  readonly listed: 'notYetDeleted' | 'newestFinished';
  /**
   * What lies in the folder of a volume that is gone cannot be deleted: given up, or an error for good
   * (snapshots.md#dropped-volumes).
   */
  readonly missingVolume: 'skipped' | 'poison';
  /** The volume of ON without a name (snapshots.md#default-volume). */
  readonly defaultVolume: 'marked' | 'builtin';
  /**
   * Since when the interval counts for the first job: ON, the start of the leader, or a first round of the leader while ON,
   * which only looks after jobs that were interrupted (snapshots.md#first-job, snapshots.md#new-leader; interpretation 23).
   */
  readonly firstJobAfter: 'on' | 'leaderStart' | 'firstRound';
  /** Whether the volume that snapshots go to is protected from DROP (snapshots.md#dropping-the-volume). */
  readonly guardsVolume: boolean;
  /**
   * Where the folder of an old job is deleted: on the volume of the job, or on the one that is in force
   * (storage.md#old-volumes).
   */
  readonly deletesOn: 'ownVolume' | 'volumeInForce';
  /** Which folder of `meta` is restored (restore.md#steps-of-the-leader). */
  readonly restoredFromMeta: 'newestComplete' | 'firstListed';
  /** Whether a restore looks at everything before it touches local state (restore.md#steps-of-the-leader). */
  readonly restoreValidates: 'first' | 'late';
  /** How many ended jobs the history keeps (snapshots.md#history). */
  readonly jobHistoryLimit: number;
  /**
   * Garbage when no snapshot has ever finished while ON: kept for good, or collected
   * (storage.md#before-the-first-snapshot).
   */
  readonly beforeFirstSnapshot: 'keepAll' | 'collect';
  /** Whether a job that uploads shows it, or still says SNAPSHOTING (snapshots.md#job-states). */
  readonly showsUploading: boolean;
  /**
   * By which clock intervals and garbage are measured: one that only goes forward, or the FE's wall clock
   * (snapshots.md#interval, snapshots.md#names-and-ids).
   */
  readonly measuredBy: 'elapsedTime' | 'wallClock';
  /**
   * When the objects of a failed job go: at once, or with the next clean-up, and again with each one after it
   * (snapshots.md#failed-deletions).
   */
  readonly failedFolders: 'atOnce' | 'everyCleanUp';
  /**
   * Which rows the history gives up: only those without anything left in the bucket, or failed ones too
   * (snapshots.md#history).
   */
  readonly trimsFailedJobs: boolean;
  /** Whether a full vacuum keeps what live snapshots need (storage.md#full-vacuum). */
  readonly fullVacuumKeepsSnapshots: boolean;
  /**
   * Whether the time at which a snapshot was finished is stamped anew by the leader after the clean-up
   * (snapshots.md#finish-time).
   */
  readonly stampsFinishTwice: boolean;
}
