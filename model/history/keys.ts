import type { TabletRef } from '../scenario.ts';
import { pairKey } from '../util/pairKey.ts';

/** How a partition is called in the ledger: `table/partition`. */
export function partitionKey(tableName: string, name: string): string {
  return pairKey(tableName, name);
}

/** How the place of a tablet is called in the ledger: `table/partition/bucket`. */
export function placeOf(ref: TabletRef): string {
  return pairKey(partitionKey(ref.table, ref.partition), String(ref.bucket));
}
