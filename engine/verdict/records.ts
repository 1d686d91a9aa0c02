import type { Capability } from '../../adapters/adapter.ts';
import type { RowKind } from '../../properties/rowKinds.ts';
import type { PromiseRecord } from '../search/evidence/records.ts';

/** A record, with the commands and the kinds of rows that the target lacks for its promise. */
export interface RecordWithLack extends PromiseRecord {
  readonly unable?: readonly Capability[];
  readonly unshown?: readonly RowKind[];
}
