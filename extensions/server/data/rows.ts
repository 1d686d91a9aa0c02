import type { Cell } from '../protocol/index.ts';

/** The cells of a row, in the order of the table's columns. */
export type Row = readonly Cell[];

/** The rows that one load wrote, by the ordinal of their tablet. The model itself knows only which load is where. */
export interface LoadRows {
  readonly tableId: number;
  readonly byTablet: ReadonlyMap<number, readonly Row[]>;
}
