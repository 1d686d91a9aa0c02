import type { OnPartitions, TabletRef } from '../scenario.ts';

/** A tablet by its place, such as `t1.p1[0]`. */
export function tabletText(tablet: TabletRef): string {
  return `${tablet.table}.${tablet.partition}[${tablet.bucket}]`;
}

/** A table, and its partitions where they are named. */
export function partitionsText({ table, partitions }: OnPartitions<string>): string {
  return partitions === undefined ? table : `${table} (${partitions.join(', ')})`;
}
