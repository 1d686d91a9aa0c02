/** Where disks are real, tablets get unequal sizes from further rows. Reads leave those out, so that each load still shows as one row. */

import { DEFAULT_ROW_BYTES, rowBytesIn } from '../../../model/replication/usage.ts';
import type { CreateTable } from '../../../model/scenario.ts';
import { bucketOfKey } from './bucketKeys.ts';

/** Far above the keys of `bucketKeys`. */
const FIRST_KEY = 500_000_000;

/** A scenario may ask for gigabytes, which no INSERT can carry. */
const MOST_ROWS = 64;

/** The further keys that each load writes into a partition, so that a tablet gets one row for each KiB that is asked of it. */
export function paddingKeys({ buckets, rowBytes, isSkewed }: CreateTable): readonly number[] {
  if (isSkewed !== true || rowBytes === undefined) return [];
  const rowsOfFirst = Math.min(MOST_ROWS, rowBytes / DEFAULT_ROW_BYTES);
  return Array.from({ length: buckets }, (_, bucket) =>
    keysIn(bucket, buckets, rowBytesIn(bucket, rowsOfFirst, isSkewed) - 1),
  ).flat();
}

function keysIn(bucket: number, buckets: number, count: number): readonly number[] {
  const keys: number[] = [];
  for (let key = FIRST_KEY; keys.length < count; key += 1) if (bucketOfKey(key, buckets) === bucket) keys.push(key);
  return keys;
}
