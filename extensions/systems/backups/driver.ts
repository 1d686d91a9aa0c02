/**
 * Declares `Backups`, the interface of a driver through which the kit runs a backup job, lists its snapshots and makes
 * its store refuse requests. The file also names the faults of a backup job and the retention that a job can promise.
 */

import type { SystemDriver } from '../scenarios/driver.ts';
import type { DataSort, SourceChange } from './data.ts';
import type { RunTimes } from './times.ts';

/** The requests that a store can deny. */
export type StoreRequest = 'put' | 'delete';

/** The faults of the store that holds the snapshots. `s3Proxy` supplies them. */
export interface StoreFaults {
  /** Refuses all such requests and no others, or allows them all again. */
  deny(request: StoreRequest, on: boolean): Promise<unknown>;
  /** Allows such requests for the next `after` objects. Refuses them for the following `count` objects, or for all, retries included. */
  denySome?(request: StoreRequest, after: number, count?: number): Promise<unknown>;
  /** How many requests were refused so far. It shows that a job has met the fault. */
  denied(): number | Promise<number>;
}

/** What the store has made of a request. */
export interface Served {
  /** That of HTTP, or for a file operation 0 or `errno`. */
  readonly status: number;
  /** The keys that were written or deleted. */
  readonly changed: readonly string[];
  /** It was a listing, and has a further page. */
  readonly isTruncated?: boolean;
  /** It was a listing with so many objects. */
  readonly objects?: number;
}

/** A request of the job that has not reached the store yet. In a folder, each file operation is one. */
export interface JobRequest {
  /** Such as `DELETE b1/manifest`. */
  readonly text: string;
  /** `start` is no request to the store, but the start of one of the job's programs. */
  readonly kind: StoreRequest | 'read' | 'list' | 'start';
  /** It is a file operation that a full disk refuses. */
  readonly needsRoom?: boolean;
  /** Carries it out or refuses it. `shorten` gives a listing only one entry, and `fill` leaves the disk no room. */
  serve(how: 'pass' | 'refuse' | 'shorten' | 'fill'): Promise<Served>;
}

/** Serves a request at most once, and says whether the job gets the answer. If not, its connection is cut. */
export type Interceptor = (request: JobRequest) => Promise<boolean>;

/** Faults at single requests. `s3Proxy` supplies them. */
export interface RequestFaults {
  /** Hands each request to the kit, until it is called without an argument. */
  intercept(interceptor?: Interceptor): void;
  /** Removes the locks that a disturbed run has left, as an operator would. */
  unlock?(): Promise<unknown>;
}

/** What can happen at one request of a run. */
export const requestFaults = [
  'refuse',
  'refuse-retries',
  'refuse-rest',
  'lose-answer',
  'full-disk',
  'kill',
  'power',
  'overlap',
] as const;

/** One of {@link requestFaults}. */
export type RequestFault = (typeof requestFaults)[number];

/**
 * What can be wrong with the data that a job saves. `unreachable` and `dying` are faults of a database server, and
 * `uploading` needs a source that has both a database and files.
 */
export const sourceFaults = [
  'unreadable',
  'missing',
  'empty',
  'unreachable',
  'dying',
  'changing',
  'unreadable-folder',
  'linked-source',
  'uploading',
] as const;

/** One of {@link sourceFaults}. */
export type SourceFault = (typeof sourceFaults)[number];

/** The faults that a job can declare to be out of its scope. */
export const faultNames = [
  ...requestFaults,
  ...sourceFaults,
  'short-pages',
  'neighbour',
  'full-tmp',
  'late-restore',
  'failed-restore',
  'lost-machine',
  'varied-data',
  'varied-times',
] as const;

/** One of {@link faultNames}. */
export type FaultName = (typeof faultNames)[number];

/** The state in which a power loss has left a folder. */
export interface DiskCrash {
  /** How many states were possible; 0 if the run could not be recorded, and the folder is as the run has left it. */
  readonly states: number;
  /** What was lost, or why the run could not be recorded. */
  readonly text: string;
  /** Whether the job has turned out to keep its backups on no disk whose power could fail. */
  readonly hasNoDisk?: boolean;
}

/** Which snapshots a job promises to keep. Those by days, weeks and months need the clock of a job file. */
export interface RetentionPromise {
  /** How many snapshots it keeps. */
  readonly keep: number;
  /** For a job that expires whole chains, or before it uploads: how many snapshots may stay. `keep` when absent. */
  readonly keepAtMost?: number;
  /** The job never deletes a snapshot. */
  readonly keepsAll?: boolean;
  /** Snapshots also stay for so many days. */
  readonly keepDays?: number;
  /** A snapshot stays of each of so many days, the present one included. */
  readonly keepDaily?: number;
  /** The same for weeks from Monday to Sunday, if the job has worked on each of their days. */
  readonly keepWeekly?: number;
  /** The same for months. */
  readonly keepMonthly?: number;
}

/** What the kit can do where it owns the source, the clock and the store, as it does for a job file. */
export interface JobControls {
  /** Moves the clock by so many days, and changes the source. Gives its new version, which is the number of the day. */
  renewSource(days: number, fault?: SourceFault): Promise<number>;
  /** Has all later runs begin at these times of day. The first zone that it gets stays. */
  setTimes(times: RunTimes): unknown;
  /** The local time at which the latest run has begun, once `setTimes` has been called. */
  beganAt(): string | undefined;
  /** Has the next version, and those after it, differ by these changes. Gives false if it still has only its plain data. */
  changeData(changes: readonly SourceChange[]): unknown;
  /** The kind of source, as a job file names it. */
  readonly source: string;
  /** The service of a compose file in whose container the job runs. */
  readonly service: string;
  /** Whether the user has given data of their own, which the change `sample` adds. */
  readonly hasSample: boolean;
  /** Hands each start of a program to the kit, until it is called without an argument. File operations are not seen meanwhile. */
  interceptPrograms(interceptor?: Interceptor): void;
  /** Restores a backup, and hands the kit each of its requests, each read of the store and each write to its disk. */
  restoreThrough(id: string, interceptor: Interceptor): Promise<TriedRestore>;
  /** Gives all later commands a new machine. Says whether the job had to be set up again there. */
  loseMachine(): Promise<boolean>;
  /** What the job has done to its source since `renewSource`. */
  sourceDamage(): string | undefined | Promise<string | undefined>;
  /** Whether the fault of the source has taken effect since then. Some strike only when the job reads certain data. */
  hasSourceFaultStruck(): boolean;
  /** Gives a running job the database or the room for which it waits. */
  endFault(): Promise<unknown>;
  /** Stores the objects of other jobs under similar prefixes and gives their keys, or removes them. */
  neighbour(on: boolean): Promise<readonly string[]>;
  /** Kills the running job. */
  killRun(): Promise<unknown>;
  /** Leaves so many bytes for all that the job writes outside its store. Without a number, there is room again. */
  limitTemporaryFiles(bytes?: number): Promise<unknown>;
  /** Has the next `list` restore a snapshot, even if nothing has changed. Gives false if none is due for that. */
  restoreAgain(): unknown;
  /** The keys or files that the restores of the latest `list` have deleted. */
  deletedByRestores(): readonly string[];
  /** Has the file operations of the next run recorded. */
  recordDisk(): void;
  /** Gives the store a state that a power loss at the end of the recorded run can leave. `choice` counts from 0. */
  crashDisk(choice: number): DiskCrash | Promise<DiskCrash>;
  /** The store is a folder. A file operation goes on by itself once it is served, so a kill comes before it. */
  readonly storesFiles: boolean;
  /** The date of version 0, in days since 1970. */
  readonly firstDay: number;
  /** The faults that apply to this source and this store. When absent, those of files that are saved into a bucket. */
  readonly faults: readonly FaultName[];
  /** `backup` throws a `DriverError` if the job is set up wrongly, so that any other failure of a first run is the job's own. */
  readonly judgesFirstRun: boolean;
  /** The faults that are tried only to tell the user what they cost, since sound tools do not cope with them. */
  readonly unpromised: readonly FaultName[];
  /** What cannot or shall not be tried, with the reasons: faults and sorts of data by their names, `clock`, `hours`, `fence`, `programs` and `leftovers`. */
  readonly without: Readonly<Record<string, string>>;
  /** Why the job may see no day pass, if it promises to keep backups for some time and the user has not waived that check. */
  readonly agesObstacle: string;
}

/** A snapshot in the store. */
export interface Snapshot {
  /** Never used for another snapshot. */
  readonly id: string;
  /** Whether a restore gives the data that was backed up. */
  readonly restorable: boolean;
  /** Marks the remains of an unfinished upload or deletion, which the tool does not offer for a restore. */
  readonly partial?: boolean;
}

/** A snapshot of a source that the kit owns. */
export interface ComparedSnapshot extends Snapshot {
  /** Why it cannot be restored. */
  readonly problem?: string;
  /** The version of the source that a restore gives. Ids may then be used again. */
  readonly version?: number;
  /** A restore gives all of that version but the files that could not be read, of which it may give earlier versions. */
  readonly lacksUnreadable?: boolean;
  /** A restore gives the plain data of that version, but not all that `changeData` has added or deleted. */
  readonly isIncomplete?: boolean;
  /** The restored database has rows whose files the restore has not given. Says when those files were written. */
  readonly lacksFiles?: 'older' | 'uploaded meanwhile';
  /** A restore succeeds, and gives no file at all. */
  readonly givesNothing?: boolean;
  /** The command that restores it in a compose file ends with an error. */
  readonly hasRestoreFailed?: boolean;
  /** A restore gives a symbolic link in the place of the source. */
  readonly isOnlyLink?: boolean;
  /** The sorts of data that a restore has not given, and that the job does not promise. */
  readonly notRestored?: readonly DataSort[];
  /** It lay on the disk of the database that it has saved, and was lost with that disk. */
  readonly isOnSourceDisk?: boolean;
  /** Nothing shows that the job has seen the kit's days pass, so it may take all its backups for those of one day. */
  readonly isUndated?: boolean;
  /** Set where the restore has followed the loss of the database's disk. */
  readonly recovery?: Recovery;
}

/** What it has cost to lose the disk of a database, and to restore a snapshot. */
export interface Recovery {
  /** From the empty disk until the database served again. */
  readonly ms: number;
  /** The size of the data. */
  readonly megabytes: number;
  /** How many acknowledged writes the database lacked afterwards. */
  readonly lostWrites: number;
  /** Whether restores also replay a log that the database has archived after the backup. */
  readonly replaysLog: boolean;
}

/** What a restore has given, or why it has reported failure. */
export type TriedRestore = Omit<ComparedSnapshot, 'id'> | { readonly failure: string };

/** A backup job that keeps its newest snapshots. It has either `backup` or `intervalMs`. */
export interface Backups
  extends SystemDriver,
    RetentionPromise,
    StoreFaults,
    Partial<RequestFaults>,
    Partial<JobControls> {
  /** Changes the data and runs the whole job once, clean-up included, as cron would. Rejects if the job fails. */
  backup?(): Promise<unknown>;
  /** For a job that runs by itself: the time from one run to the next. `list` must take much less. */
  readonly intervalMs?: number;
  /** Whether a run may start beside another. By default it may if `backup` starts the job by `Processes`. */
  readonly overlaps?: boolean;
  /** How long a sweep goes on beyond the points that it must try. Without it, a sweep tries only those. */
  readonly sweepMs?: number;
  /** What the store holds now, in any order. It must work while requests are denied. */
  list(): Promise<readonly Snapshot[]>;
}
