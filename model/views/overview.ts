import type { PartitionsMetaRow, StatisticRow, TaskRow } from './replication.ts';

/** What a few statements tell of all tables of a cluster together. */
export interface Overview {
  /** SHOW PROC '/statistic', with the row of the sums. */
  readonly statistic: readonly StatisticRow[];
  /** information_schema.partitions_meta; empty when it could not be read. */
  readonly partitions: readonly PartitionsMetaRow[];
  /** On a clock that never goes back. */
  readonly nowMs: number;
  /** Since when tablets have been unhealthy although nothing kept them from being repaired, by their ids. */
  readonly neglected: ReadonlyMap<string, number>;
  /** All tasks that the scheduler remembers; absent when nobody has read them. */
  readonly history?: readonly TaskRow[];
  /** Since when partitions have waited for a committed version although nothing stood in its way, by their ids. */
  readonly unpublished?: ReadonlyMap<string, { readonly row: PartitionsMetaRow; readonly sinceMs: number }>;
  /** The latest repairs of tablets, by the ids of those. */
  readonly streaks?: ReadonlyMap<string, Streak>;
}

/** Repairs of a tablet in a row that all went to one replica. */
export interface Streak {
  readonly backendId: string;
  readonly repairs: number;
  /** The visible version at the first of them. */
  readonly version: number;
  /** The backend of another replica that has been behind all the while. */
  readonly passedOver?: string;
}
