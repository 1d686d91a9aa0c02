import type { Row, Subject } from '../../engine/index.ts';

export type Cells = Row['cells'];
export type Rows = ReadonlyMap<string, Row>;

/** One thing on the reference and on the target. A side is undefined where the thing does not exist. */
export interface Comparison {
  readonly subject: Subject | 'answer';
  readonly name: string;
  readonly owners: readonly string[];
  readonly expected: Cells | undefined;
  readonly seen: Cells | undefined;
  /** The columns in which the two differ. */
  readonly differing: readonly string[];
}

/** How the columns begin that hold what a query has read from a tablet. */
export const CONTENT = 'content of ';

/** Whether a difference in a column is worth telling. */
export type Matters = (subject: Comparison['subject'], column: string) => boolean;

const incidental = new Set([
  'Until',
  'Created',
  'Finished',
  'Timeout',
  'Error',
  'Used',
  'JournalIds',
  'Path',
  'Files',
  'Count',
]);

/** Leaves out what differs between any two sound systems: times, sizes, wording. */
export const essentials: Matters = (_subject, column) => !incidental.has(column);
export const everything: Matters = () => true;

/** Compares one thing. */
export function compare(
  { subject, name, owners }: Pick<Comparison, 'subject' | 'name' | 'owners'>,
  expected: Cells | undefined,
  seen: Cells | undefined,
  matters: Matters,
): Comparison {
  const columns = Object.keys({ ...seen, ...expected });
  const differing = columns.filter((column) => matters(subject, column) && expected?.[column] !== seen?.[column]);
  return { subject, name, owners, expected, seen, differing };
}

/** Compares everything that either side has. */
export function compareRows(expected: Rows, seen: Rows, matters: Matters): Comparison[] {
  return [...new Map([...expected, ...seen]).values()].map((row) =>
    compare(row, expected.get(row.name)?.cells, seen.get(row.name)?.cells, matters),
  );
}

/** Whether the two sides differ in anything that matters. */
export function differs({ differing }: Comparison): boolean {
  return differing.length > 0;
}

/** Cells in one line, for example `Version 2, Status OK`. */
export function cellsText(cells: Cells | undefined, columns: readonly string[] = Object.keys(cells ?? {})): string {
  if (cells === undefined) return 'not there';
  return columns
    .map((column) => (Object.hasOwn(cells, column) ? `${column} ${cells[column]}` : `no ${column}`))
    .join(', ');
}

/** A difference in words. */
export function differenceText({ subject, name, owners, expected, seen, differing }: Comparison): string {
  if (seen === undefined) return `there is no ${name} (expected: ${cellsText(expected, differing.slice(0, 2))})`;
  if (expected === undefined) return `there is an extra ${name} (${cellsText(seen, differing.slice(0, 3))})`;
  const instead = (column: string): string => `${seen[column] ?? 'none'} instead of ${expected[column] ?? 'none'}`;
  if (subject === 'slots')
    return `${owners[1]} has ${seen.AvailSlots} of ${seen.TotalSlots} slots free instead of ${expected.AvailSlots} of ${expected.TotalSlots}`;
  const [first = ''] = differing;
  if (differing.includes('Outcome')) return `the statement is ${instead('Outcome')}`;
  if (differing.includes('State')) return `${name} is ${instead('State')}`;
  if (first.startsWith(CONTENT)) return `tablet ${first.slice(CONTENT.length)} returns ${instead(first)}`;
  return `${name} has ${differing
    .slice(0, 2)
    .map((column) => `${column} = ${instead(column)}`)
    .join(' and ')}`;
}
