import type { HealthRules } from './replication/decisions/health.ts';
import {
  documentedReasons,
  type RedundancyReason,
  releasedReasons,
} from './replication/decisions/redundancyReasons.ts';
import type { SnapshotProfile } from './snapshot/profile.ts';

/**
 * What differs between the documents and the releases, as data: the reference, the properties and the views all read
 * their numbers from here.
 */
export interface Profile extends HealthRules, SnapshotProfile {
  readonly name: ProfileName;
  /** The edition of the documents whose further clauses hold as well; absent: only those of 3.4 do. */
  readonly edition?: Edition;
  /** Period of heartbeats and of the reports that come with them. */
  readonly heartbeatIntervalMs: number;
  /** `heartbeat_retry_times`: a backend is dead after more missed heartbeats in a row than this. */
  readonly heartbeatRetryTimes: number;
  /**
   * Where the data of a load goes first: to each replica, or to one replica of each tablet, which passes it on. If the backend of
   * that one fails, so does the load, whatever the write quorum.
   */
  readonly loadsThrough: 'eachReplica' | 'primaryReplica';
  /** Period of the tablet checker (R06). */
  readonly checkerIntervalMs: number;
  /** Period of the tablet scheduler and of attempts to publish. */
  readonly schedulerIntervalMs: number;
  /** Whether that period is a promise. The documents give the scheduler none, so any that keeps up with the checker will do. */
  readonly keepsSchedulerInterval?: boolean;
  /** Whether a tablet is queued for a clone when no replica could be its source. */
  readonly queuesWithoutSource: boolean;
  /** A repair starts after this long without health, times 1 for HIGH, 2 for NORMAL, 3 for LOW priority. */
  readonly repairDelayMs: number;
  /** Clone slots of a storage path (R29). */
  readonly slotsPerPath: number;
  /** When another number of slots comes into force. */
  readonly slotsChange: 'atOnce' | 'nextRound';
  /** Slots of a path that only balance tasks use (R31); 0: repair and balance share one pool. */
  readonly balanceSlotsPerPath: number;
  /** Load statistics are at most this old (R25). */
  readonly statisticsIntervalMs: number;
  /** What moves between backends are decided by (R23): load scores, or the use of disks and then numbers of replicas. */
  readonly balanceBy: 'loadScore' | 'diskAndTablet';
  /** `capacity_used_percent_high_water`, a part of 1 (R26). */
  readonly capacityHighWater: number;
  /** `tablet_sched_balance_load_score_threshold`, a part of the average (R25). */
  readonly loadScoreThreshold: number;
  /** `tablet_sched_balance_load_disk_safe_threshold`, a part of 1: emptier disks need no balancing. */
  readonly diskSafeThreshold: number;
  /** What the used share of a medium is none of whose disks works: 0, or no number, so that nobody has a score there. */
  readonly withoutCapacity: 'unused' | 'noNumber';
  /** Whether load statistics count the files of other programs neither as used nor as capacity. */
  readonly leavesOutOtherFiles?: boolean;
  /** `tablet_sched_max_balancing_tablets`, when nobody has set it. */
  readonly maxBalancingTablets: number;
  /** `tablet_sched_max_scheduling_tablets`, when nobody has set it. */
  readonly maxSchedulingTablets: number;
  /** How long a repair hint holds (interpretation 15). */
  readonly hintLifetimeMs: number;
  /** Whether a repair hint also ends with a round of the checker in which no tablet of its partition waits for a task. */
  readonly hintsEndIdle: boolean;
  /** Whether ADMIN SET REPLICA STATUS gives a repair hint as well. */
  readonly statusGivesHint: boolean;
  /** How long a copy that a balance task has just made is repaired before anything of its tablet is removed. */
  readonly furtherRepairMs: number;
  /** A disk takes no tablet when it would be fuller than `share` and have less than `reserveBytes` left. */
  readonly diskLimit: { readonly share: number; readonly reserveBytes: number };
  /** Whether a second, higher limit refuses loads. The reference takes them all the same; `explain` asks `hardDiskLimitOf`. */
  readonly hasHardDiskLimit?: boolean;
  /** Which of the backends that fit gets a new replica: whichever is chosen, or the least loaded one. */
  readonly destinationBy: 'any' | 'loadScore';
  /**
   * Which lagging replica is repaired first, which healthy one is copied from, and which of several redundant ones goes: any of
   * those that will do, or the one that ranks first (scheduler.md#choosing-a-source, #repair-in-place).
   */
  readonly replicaBy: 'any' | 'rank';
  /** Why a replica goes when its tablet has one too many, the first reason first (R11). */
  readonly redundancyReasons: readonly RedundancyReason[];
  /** Whether a last complete copy is never removed. */
  readonly keepsLastCopy: boolean;
  /** Clones run at least and at most this long before they time out. */
  readonly cloneTimeoutMinMs: number;
  readonly cloneTimeoutMaxMs: number;
  /** How long a clone takes in the simulated backends. */
  readonly cloneDurationMs: number;
  /** A waiting task rises one priority after this long. */
  readonly priorityAgingMs: number;
  /** A system may look for such tasks only so often, however short its other intervals are. The reference looks in every round. */
  readonly priorityLookMs?: number;
  /** How many ended tasks the history keeps. */
  readonly historyLimit: number;
  /** Whether a decommissioned backend leaves the cluster once it is empty: `drop_backend_after_decommission`. */
  readonly dropsDecommissioned: boolean;
  /** Replicas of a tablet when CREATE TABLE does not say (R01). */
  readonly defaultReplicationNum: number;
  /** What becomes of a replica whose missing versions no source can give singly: a new one, or a full copy in place. */
  readonly tooFarBehind: 'replace' | 'copyInPlace';
  /** Which replicas let a committed load become visible: all that hold it, or only those that have missed no later one either. */
  readonly publishedBy: 'holders' | 'flawless';
  /** Which versions a repair in place brings: committed ones that its source holds as well, or only what is visible. */
  readonly repairsUpTo: 'committed' | 'visible';
  /** The unit in which the task lists print a timeout. */
  readonly timeoutUnit: 'second' | 'millisecond';
  /** Whether ADMIN SHOW REPLICA STATUS calls a replica on a decommissioned backend DEAD. */
  readonly decommissionedIsDead: boolean;
  /** Columns for which the row of a missing replica in ADMIN SHOW REPLICA STATUS has no cell. */
  readonly missingRowLacks: readonly string[];
  /** What SHOW TABLET FROM answers when LIMIT asks for more rows than there are: what is left, or all rows. */
  readonly pageBeyondEnd: 'rest' | 'everything';
  /** The time zone in which SHOW statements print moments: that of the session, or always the same one. */
  readonly showsTimesIn: 'session' | '+08:00';
  /** Which columns the views have: those of the documents, or those of the main branch. */
  readonly columns: 'documented' | 'main';
  /** Whether the task lists say what a move evens out, and '/cluster_balance' has the item balance_stat. */
  readonly showsBalanceTypes: boolean;
}

/** An edition of the two pages that promises more than that of 3.4. */
export type Edition = '4.0';

export type ProfileName =
  | 'documented-3.4'
  | 'documented-4.0'
  | 'starrocks-3.4'
  | 'starrocks-3.5'
  | 'starrocks-4.0'
  | 'starrocks-4.1'
  | 'starrocks-main';

/** The documents to the letter, where they are short as in `interpretations.md`. */
const documented: Profile = {
  name: 'documented-3.4',
  heartbeatIntervalMs: 5_000,
  // Interpretation 5: a dead backend is noticed at its next heartbeat, without further tolerance.
  heartbeatRetryTimes: 0,
  backendDownToleranceMs: 0,
  loadsThrough: 'eachReplica',
  forceRedundantBy: 'backend',
  checkerIntervalMs: 20_000,
  schedulerIntervalMs: 1_000,
  queuesWithoutSource: true,
  // Interpretation 6: no start delay.
  repairDelayMs: 0,
  slotsPerPath: 2,
  slotsChange: 'atOnce',
  balanceSlotsPerPath: 2,
  statisticsIntervalMs: 60_000,
  balanceBy: 'loadScore',
  capacityHighWater: 0.75,
  loadScoreThreshold: 0.1,
  diskSafeThreshold: 0.5,
  withoutCapacity: 'unused',
  maxBalancingTablets: 500,
  maxSchedulingTablets: 10_000,
  // Interpretation 15: 4 hours.
  hintLifetimeMs: 14_400_000,
  hintsEndIdle: false,
  statusGivesHint: false,
  furtherRepairMs: 1_200_000,
  // Nothing but the room itself limits a disk.
  diskLimit: { share: 1, reserveBytes: 0 },
  destinationBy: 'any',
  replicaBy: 'any',
  redundancyReasons: documentedReasons,
  keepsLastCopy: true,
  cloneTimeoutMinMs: 180_000,
  cloneTimeoutMaxMs: 7_200_000,
  cloneDurationMs: 3_000,
  priorityAgingMs: 900_000,
  priorityLookMs: 0,
  historyLimit: 1_000,
  // The default of releases; the documents leave it open (interpretation 5).
  dropsDecommissioned: true,
  defaultReplicationNum: 3,
  tooFarBehind: 'replace',
  // Interpretation 4.
  publishedBy: 'holders',
  // Interpretation 9.
  repairsUpTo: 'committed',
  timeoutUnit: 'second',
  decommissionedIsDead: false,
  missingRowLacks: [],
  pageBeyondEnd: 'rest',
  showsTimesIn: 'session',
  columns: 'documented',
  showsBalanceTypes: false,
  snapshotIntervalMs: 1_800_000,
  snapshotStepMs: 1_000,
  // Interpretation 20: until it succeeds.
  deleteRetryMs: 60_000,
  handOver: 'recordFirst',
  jobAtOff: 'ends',
  listed: 'notYetDeleted',
  missingVolume: 'skipped',
  defaultVolume: 'marked',
  firstJobAfter: 'on',
  guardsVolume: true,
  deletesOn: 'ownVolume',
  restoredFromMeta: 'newestComplete',
  restoreValidates: 'first',
  jobHistoryLimit: 100,
  beforeFirstSnapshot: 'collect',
  // The documents know no UPLOADING.
  showsUploading: false,
  measuredBy: 'elapsedTime',
  failedFolders: 'atOnce',
  trimsFailedJobs: false,
  fullVacuumKeepsSnapshots: true,
  stampsFinishTwice: false,
};

/**
 * What the main branch (commit 70d1c246) does; each difference with the page that describes it.
 */
const starrocksMain: Profile = {
  ...documented,
  name: 'starrocks-main',
  // loads.md#after-a-crash
  heartbeatRetryTimes: 3,
  // loads.md#failing-writes
  loadsThrough: 'primaryReplica',
  // health.md#dead-backends: tablet_sched_be_down_tolerate_time_s = 900.
  backendDownToleranceMs: 900_000,
  // health.md#removal-before-repair: counts of replicas and backends are compared, not which backend holds what.
  forceRedundantBy: 'count',
  // scheduler.md#one-round
  keepsSchedulerInterval: true,
  // checker.md#what-is-checked
  queuesWithoutSource: false,
  // health.md#repair-delay: tablet_sched_repair_delay_factor_second = 60.
  repairDelayMs: 60_000,
  // clones.md#slots: tablet_sched_slot_num_per_path = 8.
  slotsPerPath: 8,
  // clones.md#changing-the-slots
  slotsChange: 'nextRound',
  // clones.md#no-slots-for-moves: repair and balance compete for the same slots.
  balanceSlotsPerPath: 0,
  // balancing.md#load-statistics: every 20 s.
  statisticsIntervalMs: 20_000,
  // balancing.md#which-moves-are-chosen: the load score neither triggers nor selects a move.
  balanceBy: 'diskAndTablet',
  // balancing.md#load-statistics.
  withoutCapacity: 'noNumber',
  // balancing.md#capacity-coefficient
  leavesOutOtherFiles: true,
  // checker.md#lifetime-of-a-hint: 14,400 seconds are stored and compared as milliseconds.
  hintLifetimeMs: 14_400,
  hintsEndIdle: true,
  // checker.md#repair-hints
  statusGivesHint: true,
  // scheduler.md#choosing-a-destination: storage_usage_soft_limit_percent and storage_usage_soft_limit_reserve_bytes.
  diskLimit: { share: 0.9, reserveBytes: 214_748_364_800 },
  // loads.md#planning
  hasHardDiskLimit: true,
  // scheduler.md#choosing-a-destination: backends in ascending order of their mixed load score.
  destinationBy: 'loadScore',
  // scheduler.md#choosing-a-source, #repair-in-place, #redundant-replicas.
  replicaBy: 'rank',
  // scheduler.md#redundant-replicas.
  redundancyReasons: releasedReasons,
  // scheduler.md#priorities
  priorityLookMs: 20_000,
  // scheduler.md#forced-removal.
  keepsLastCopy: false,
  // clones.md#incremental-and-full-clones: an incremental copy that fails falls back to a full copy into the existing tablet.
  tooFarBehind: 'copyInPlace',
  // loads.md#publication
  publishedBy: 'flawless',
  // clones.md#incremental-and-full-clones: exactly the versions up to the visible one are asked for, if there are any.
  repairsUpTo: 'visible',
  // statements.md#lists-of-tasks: Timeout is printed in milliseconds.
  timeoutUnit: 'millisecond',
  // statements.md#admin-show-replica-status: DEAD means not available, which a decommissioned backend is not.
  decommissionedIsDead: true,
  // statements.md#missing-replicas: 11 cells under 13 columns.
  missingRowLacks: ['VersionNum', 'IsBad'],
  // statements.md#show-tablet-from
  pageBeyondEnd: 'everything',
  // statements.md#answers
  showsTimesIn: '+08:00',
  columns: 'main',
  // statements.md#show-proc-cluster_balance, statements.md#lists-of-tasks
  showsBalanceTypes: true,
  // snapshots.md#interval
  snapshotIntervalMs: 600_000,
  // snapshots.md#failed-deletions: only with another clean-up.
  deleteRetryMs: null,
  // snapshots.md#hand-over
  handOver: 'expireFirst',
  // snapshots.md#off-during-a-job
  jobAtOff: 'goesOn',
  // snapshots.md#view-cluster_snapshots
  listed: 'newestFinished',
  // snapshots.md#dropped-volumes
  missingVolume: 'poison',
  // snapshots.md#default-volume
  defaultVolume: 'builtin',
  // snapshots.md#first-job
  firstJobAfter: 'leaderStart',
  // restore.md#steps-of-the-leader
  restoredFromMeta: 'firstListed',
  restoreValidates: 'late',
  // storage.md#before-the-first-snapshot
  beforeFirstSnapshot: 'keepAll',
  // snapshots.md#job-states
  showsUploading: true,
  // snapshots.md#interval, storage.md#kept-data
  measuredBy: 'wallClock',
  // snapshots.md#failed-deletions, snapshots.md#history
  failedFolders: 'everyCleanUp',
  trimsFailedJobs: true,
  // storage.md#full-vacuum
  fullVacuumKeepsSnapshots: false,
  // snapshots.md#finish-time
  stampsFinishTwice: true,
};

/**
 * What the releases 3.4 and 3.5 do other than the main branch, from the source of May 2025 that lies between
 * them. Types of moves are shown from 3.5.3 on, as its release notes say.
 */
const may2025 = {
  ...starrocksMain,
  showsTimesIn: 'session',
  // snapshots.md#hand-over: the leader shows the new snapshot before it ends the old one, and records it afterwards.
  handOver: 'showFirst',
  // snapshots.md#off-during-a-job
  jobAtOff: 'losesVolume',
  // snapshots.md#first-job, snapshots.md#new-leader
  firstJobAfter: 'firstRound',
  // snapshots.md#dropping-the-volume
  guardsVolume: false,
  // storage.md#old-volumes
  deletesOn: 'volumeInForce',
  // snapshots.md#finish-time: the time is taken once, before the clean-up.
  stampsFinishTwice: false,
} as const satisfies Profile;

/** The branches of 4.0 and 4.1 change the state of a job first, and record it afterwards (snapshots.md#hand-over). */
const release4 = { ...starrocksMain, handOver: 'showFirst', stampsFinishTwice: false } as const satisfies Profile;

/** Every profile, by its name. */
export const profiles: Readonly<Record<ProfileName, Profile>> = {
  'documented-3.4': documented,
  'documented-4.0': {
    ...documented,
    name: 'documented-4.0',
    edition: '4.0',
    snapshotIntervalMs: 600_000,
    defaultVolume: 'builtin',
  },
  'starrocks-3.4': { ...may2025, name: 'starrocks-3.4', showsBalanceTypes: false },
  'starrocks-3.5': { ...may2025, name: 'starrocks-3.5' },
  // statements.md#answers: only later versions show moments in one zone.
  'starrocks-4.0': { ...release4, name: 'starrocks-4.0', showsTimesIn: 'session' },
  'starrocks-4.1': { ...release4, name: 'starrocks-4.1' },
  'starrocks-main': starrocksMain,
};

/** Names of all profiles, the default first. */
export const profileNames: readonly ProfileName[] = [
  'documented-3.4',
  'documented-4.0',
  'starrocks-3.4',
  'starrocks-3.5',
  'starrocks-4.0',
  'starrocks-4.1',
  'starrocks-main',
];

/** The profile of that name. A literal must be a known name; any other string gives undefined if it is none. */
export function profileNamed(name: ProfileName): Profile;
export function profileNamed<Name extends string>(name: string extends Name ? Name : never): Profile | undefined;
export function profileNamed(name: string): Profile | undefined {
  const known = profileNames.find((candidate) => candidate === name);
  return known === undefined ? undefined : profiles[known];
}
