/** A single replica group is a table of one tablet. */

import { type Designed, designOf } from './design.ts';
import type { CreateTable, Topology } from './scenario.ts';

/** The table as which scenarios see a single replica group: one tablet, with a replica on each backend that is there at the start. */
export function groupTable({ backends }: Topology): CreateTable {
  return { do: 'createTable', table: 't1', replicationNum: backends.length, partitions: ['p1'], buckets: 1 };
}

/** Whether the design has room for a table of this shape, beside so many others. */
export function offersTable(designed: Designed, { partitions, buckets }: CreateTable, others: number): boolean {
  return designOf(designed).groups === 'tables' || (others === 0 && partitions.length === 1 && buckets === 1);
}
