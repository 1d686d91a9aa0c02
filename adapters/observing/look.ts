import type { TaskRow } from '../../model/views/replication.ts';
import type { Observation, PartitionView, TabletView, TableView } from '../adapter.ts';

/** A tablet as one look saw it: its replicas, and how many of it were MISSING. */
export type TabletLook = Pick<TabletView, 'tabletId' | 'replicas' | 'missing'>;

/** A partition as one look saw it; its tablets are in bucket order. */
export interface PartitionLook extends Omit<PartitionView, 'first' | 'buckets'> {
  readonly id: string;
  readonly tablets: readonly TabletLook[];
}

/** A table as one look saw it; its partitions are in order of creation. */
export interface TableLook extends Omit<TableView, 'partitions'> {
  readonly partitions: readonly PartitionLook[];
}

/** Everything that was read from a target at one moment; tables are in order of creation. */
export interface Look
  extends Pick<
    Observation,
    'nowMs' | 'backends' | 'pending' | 'running' | 'scheduled' | 'slots' | 'hints' | 'load' | 'historyGaps'
  > {
  readonly tables: readonly TableLook[];
  /** All ended tasks that the target still lists; a row that was there before is the same object. */
  readonly history: readonly TaskRow[];
}

/** Ids are 64-bit: shorter ones are smaller, equally long ones compare as texts. */
export function compareIds(left: string, right: string): number {
  return left.length - right.length || Number(left > right) - Number(left < right);
}
