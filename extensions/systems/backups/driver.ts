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

/** A snapshot in the store. */
export interface Snapshot {
  /** Never used for another snapshot. */
  readonly id: string;
  /** Whether a restore gives the data that was backed up. */
  readonly restorable: boolean;
  /** Marks the remains of an unfinished upload or deletion, which the tool does not offer for a restore. */
  readonly partial?: boolean;
}

/** A backup job that keeps its newest snapshots. It has either `backup` or `intervalMs`. */
export interface Backups extends SystemDriver, StoreFaults {
  /** How many snapshots it keeps. */
  readonly keep: number;
  /** For a job that expires whole chains, or before it uploads: how many snapshots may stay. `keep` when absent. */
  readonly keepAtMost?: number;
  /** Changes the data and runs the whole job once, clean-up included, as cron would. Rejects if the job fails. */
  backup?(): Promise<unknown>;
  /** For a job that runs by itself: the time from one run to the next. `list` must take much less. */
  readonly intervalMs?: number;
  /** What the store holds now, in any order. It must work while requests are denied. */
  list(): Promise<readonly Snapshot[]>;
}
