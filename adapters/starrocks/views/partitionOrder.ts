import type { PartitionRow } from '../../../model/views/replication.ts';
import { compareIds } from '../../observing/look.ts';

type Listed = Pick<PartitionRow, 'PartitionId' | 'Range'>;

/** The kit's rows name a partition by its place among the ranges. Ids tell that only until TRUNCATE hands out new ones, in any order. */
export function comparePartitions(left: Listed, right: Listed): number {
  return upperBound(left) - upperBound(right) || compareIds(left.PartitionId, right.PartitionId);
}

/** A range that ends in anything but one integer comes last. */
function upperBound({ Range }: Listed): number {
  return Number(/keys: \[(-?\d{1,10})\]; \)$/.exec(Range)?.[1] ?? Number.MAX_SAFE_INTEGER);
}
