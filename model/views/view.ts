import type { Profile } from '../profile.ts';
import { memoized } from '../util/memo.ts';
import type { Column, ColumnKind } from './columns.ts';

type Columns = Readonly<Record<string, Column<never>>>;

/** A documented result set: its name, and its columns in the order of the main branch. */
export interface View<C> {
  readonly name: string;
  readonly columns: C;
}

/** A row of a view, typed, by column name. */
export type RowOf<V> =
  V extends View<infer C> ? { readonly [Name in keyof C]: C[Name] extends Column<infer T> ? T : never } : never;

/** A result set as a client gets it: text by column name. */
export type RawRow = Readonly<Record<string, string | null>>;

/** Why a raw row is no row of a view. */
export interface RowProblem {
  readonly view: string;
  readonly column: string;
  readonly message: string;
}

/** Defines a view from its columns. */
export function view<const C extends object>(name: string, columns: C): View<C> {
  return { name, columns };
}

/** Names and kinds of the columns that a view has in a profile, in order. */
export function columnsIn<C extends object>(of: View<C>, profile: Profile): { name: string; kind: ColumnKind }[] {
  return printedBy(of, profile).map(({ name, column }) => ({ name, kind: column.kind }));
}

/** The cells of a row, in the order of `columnsIn`. */
export function encodeRow<C extends object>(of: View<C>, row: RowOf<View<C>>, profile: Profile): (string | null)[] {
  const values: Readonly<Record<string, unknown>> = row;
  return printedBy(of, profile).map(({ name, column }) => column.encode(values[name], profile));
}

/**
 * The typed row behind a raw one; columns are found by name and more of them are allowed.
 *
 * @param needed the columns without which the row says nothing; all when absent. What cannot be read in another one counts as absent.
 */
export function decodeRow<C extends object>(
  of: View<C>,
  raw: RawRow,
  needed?: ReadonlySet<string>,
): { row: RowOf<View<C>> } | { problem: RowProblem } {
  return decodeCells(of, (name) => raw[name], needed);
}

/** The same for a row whose cells are looked up by the names of their columns. */
export function decodeCells<C extends object>(
  of: View<C>,
  cellOf: (name: string) => RawRow[string] | undefined,
  needed?: ReadonlySet<string>,
): { row: RowOf<View<C>> } | { problem: RowProblem } {
  const values: Record<string, unknown> = {};
  for (const [name, column] of entriesOf(of)) {
    const cell = cellOf(name);
    if (cell === undefined) {
      if (!column.mainOnly) return { problem: { view: of.name, column: name, message: 'the column is missing' } };
      values[name] = undefined;
      continue;
    }
    const decoded = column.decode(cell) ?? (needed === undefined || needed.has(name) ? undefined : absentAs(column));
    if (decoded === undefined) return { problem: { view: of.name, column: name, message: unexpected(column, cell) } };
    values[name] = decoded.value;
  }
  if (isRow(of, values)) return { row: values };
  return { problem: { view: of.name, column: '', message: 'the row is incomplete' } };
}

/** Whether a result set with these columns has all that every release shows. */
export function hasColumnsOf(of: View<object>, names: readonly string[]): boolean {
  return entriesOf(of).every(([name, { mainOnly }]) => mainOnly || names.includes(name));
}

/** What stands for a value that nobody knows. */
function absentAs({ kind, json }: Column<never>): { readonly value: unknown } {
  if (kind === 'decimal') return { value: Number.NaN };
  switch (json) {
    case 'string':
      return { value: '' };
    case 'number':
      return { value: -1 };
    case 'boolean':
      return { value: false };
    default:
      return { value: null };
  }
}

function unexpected(column: Column<never>, cell: string | null): string {
  return `expected ${column.expected}, got ${cell === null ? 'NULL' : JSON.stringify(cell.slice(0, 80))}`;
}

function isRow<C extends object>(
  of: View<C>,
  values: Record<string, unknown>,
): values is RowOf<View<C>> & Record<string, unknown> {
  return entriesOf(of).every(([name]) => name in values);
}

// A view never changes, and listing its columns anew for every row would cost more than the row.
const entriesOf = memoized((of: View<object>) => {
  const columns: Columns = { ...of.columns };
  return Object.entries(columns);
});

const printedIn = memoized((of: View<object>) => {
  const columns: Readonly<Record<string, Column<unknown>>> = { ...of.columns };
  const main = Object.entries(columns).map(([name, column]) => ({ name, column }));
  return {
    main,
    documented: main.filter(({ column }) => !column.mainOnly),
    later: main.filter(({ column }) => !column.mainOnly || column.isInEdition),
  };
});

function printedBy(of: View<object>, { columns, edition }: Profile) {
  return printedIn(of)[columns === 'documented' && edition !== undefined ? 'later' : columns];
}
