import type { ResultSet } from '../model/scenario.ts';
import { clip, counted, markdownTable } from './text.ts';

/** How many rows and columns of a result set are told, and how much of a cell, in UTF-16 units. */
export const ROWS_TOLD = 12;
const COLUMNS_TOLD = 25;
const CELL_LENGTH = 40;

/**
 * Result sets as blocks: a table of each that has columns, and what was left out of it.
 *
 * @param results what a target has listed.
 * @param shown makes untrusted text show as it is where the blocks are read.
 */
export function listingBlocks(results: readonly ResultSet[], shown: (text: string) => string): readonly string[] {
  return results.flatMap((result) => resultBlocks(result, shown));
}

function resultBlocks({ columns, rows }: ResultSet, shown: (text: string) => string): readonly string[] {
  if (columns.length === 0) return [];
  const head = columns.slice(0, COLUMNS_TOLD);
  const told = rows.slice(0, ROWS_TOLD).map((row) => head.map((_, nth) => cellText(row[nth] ?? null, shown)));
  const left = [
    ...(rows.length > told.length ? [counted(rows.length - told.length, 'row')] : []),
    ...(columns.length > head.length ? [counted(columns.length - head.length, 'column')] : []),
  ];
  const table = markdownTable(
    head.map((name) => shown(clip(name, CELL_LENGTH))),
    told,
  );
  return left.length === 0 ? [table] : [table, `and ${left.join(' and ')} more`];
}

function cellText(cell: string | null, shown: (text: string) => string): string {
  return cell === null ? 'NULL' : shown(clip(cell, CELL_LENGTH));
}
