import type { SystemDriver } from '../driver.ts';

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
  readonly status: number;
  /** The keys that were written or deleted. */
  readonly changed: readonly string[];
  /** It was a listing, and has a further page. */
  readonly isTruncated?: boolean;
}

/** A request of the job that has not reached the store yet. */
export interface JobRequest {
  /** Such as `DELETE b1/manifest`. */
  readonly text: string;
  readonly kind: StoreRequest | 'read' | 'list';
  /** Carries it out or refuses it. `shorten` gives a listing only one entry. */
  serve(how: 'pass' | 'refuse' | 'shorten'): Promise<Served>;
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

/** What can be wrong with the data that a job saves. */
export const sourceFaults = ['unreadable', 'missing'] as const;

/** One of {@link sourceFaults}. */
export type SourceFault = (typeof sourceFaults)[number];

/** What the kit can do where it owns the source, the clock and the bucket, as it does for a job file. */
export interface JobControls {
  /** Moves the clock by so many days, and changes the source. Gives its new version, which is the number of the day. */
  renewSource(days: number, fault?: SourceFault): Promise<number>;
  /** What the job has done to its source since then. */
  sourceDamage(): string | undefined;
  /** Stores the objects of other jobs under similar prefixes and gives their keys, or removes them. */
  neighbour(on: boolean): Promise<readonly string[]>;
  /** Kills the running job. */
  killRun(): Promise<unknown>;
  /** Snapshots also stay for so many days. */
  readonly keepDays: number;
  /** What cannot or shall not be tried, with the reasons: faults by their names, `clock`, `fence` and `leftovers`. */
  readonly without: Readonly<Record<string, string>>;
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
  /** A restore gives all of that version but the file that could not be read. */
  readonly lacksUnreadable?: boolean;
}

/** A backup job that keeps its newest snapshots. It has either `backup` or `intervalMs`. */
export interface Backups extends SystemDriver, StoreFaults, Partial<RequestFaults>, Partial<JobControls> {
  /** How many snapshots it keeps. */
  readonly keep: number;
  /** For a job that expires whole chains, or before it uploads: how many snapshots may stay. `keep` when absent. */
  readonly keepAtMost?: number;
  /** Changes the data and runs the whole job once, clean-up included, as cron would. Rejects if the job fails. */
  backup?(): Promise<unknown>;
  /** For a job that runs by itself: the time from one run to the next. `list` must take much less. */
  readonly intervalMs?: number;
  /** Whether a run may start beside another. By default it may if `backup` starts the job by `Processes`. */
  readonly overlaps?: boolean;
  /** How long each fault is tried at one request after the other, before the rest is left out. */
  readonly sweepMs?: number;
  /** What the store holds now, in any order. It must work while requests are denied. */
  list(): Promise<readonly Snapshot[]>;
}
