import { plain } from '../text.ts';

/** One column of a table on a terminal. A bare head is aligned to the left. */
export type Column = string | { readonly right: string };

/** Columns that are aligned to the right. */
export function numeric(...heads: readonly string[]): readonly Column[] {
  return heads.map((right) => ({ right }));
}

/**
 * A table whose columns are aligned, for a terminal. Cells are shown as one line without control characters; the last column
 * is not padded, so that lines have no blanks at their end.
 */
export function alignedTable(columns: readonly Column[], rows: readonly (readonly string[])[]): string {
  const heads = columns.map((column) => (typeof column === 'string' ? column : column.right));
  const lines = [heads, ...rows].map((row) => row.map((text) => plain(text)));
  const widths = columns.map((_, nth) => Math.max(...lines.map((line) => line[nth]?.length ?? 0)));
  const pad = (cell: string, nth: number): string => {
    if (typeof columns[nth] === 'object') return cell.padStart(widths[nth] ?? 0);
    return cell.padEnd(widths[nth] ?? 0);
  };
  return lines.map((line) => line.map(pad).join('  ').trimEnd()).join('\n');
}
