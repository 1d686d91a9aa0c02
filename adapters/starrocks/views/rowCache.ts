import { sameElements } from '../../../model/util/lists.ts';
import { memoized } from '../../../model/util/memo.ts';
import { decodeCells, hasColumnsOf, type RowOf, type View } from '../../../model/views/view.ts';
import { TargetError } from '../../adapter.ts';
import { unreadable } from '../connection/failures.ts';
import type { Answer, WireCell } from '../connection/wire.ts';

type RowsAnswer = Extract<Answer, { kind: 'rows' }>;

/** Decodes the rows of one view; a row that was there the time before is the same object again, and so is an equal list. */
export type RowReader<Row> = (sql: string, answer: RowsAnswer) => readonly Row[];

/**
 * A reader for one view. It throws a TargetError `nonsense` that names statement, column and what was expected when a column
 * is missing or a cell is no value of its column.
 *
 * @param needed the columns that are judged by; all when absent. A cell of another one may hold anything.
 */
export function createRowReader<C extends object>(
  view: View<C>,
  needed?: readonly (keyof C & string)[],
): RowReader<RowOf<View<C>>> {
  const neededSet = needed === undefined ? undefined : new Set<string>(needed);
  let columns: readonly string[] = [];
  /** A stepped frontend gives the same cells again for a row that has stayed. */
  let keys = new Map<readonly WireCell[], string>();
  let known = new Map<string, RowOf<View<C>>>();
  let last: readonly RowOf<View<C>>[] = [];
  let lastAnswer: RowsAnswer | undefined;
  return (sql, answer) => {
    if (answer === lastAnswer) return last;
    if (!sameElements(answer.columns, columns)) {
      known = new Map();
      columns = answer.columns;
    }
    const earlierKeys = keys;
    keys = new Map();
    const next = new Map<string, RowOf<View<C>>>();
    const rows = answer.rows.map((cells) => {
      const key = earlierKeys.get(cells) ?? rowKey(cells);
      keys.set(cells, key);
      const row = next.get(key) ?? known.get(key) ?? decoded(view, sql, columns, cells, neededSet);
      next.set(key, row);
      return row;
    });
    known = next;
    lastAnswer = answer;
    last = sameElements(last, rows) ? last : rows;
    return last;
  };
}

/**
 * The same for a list about which properties say nothing when it is empty: it is while a cell of it cannot be read, so that only those
 * properties have nothing to judge.
 */
export function createSpareReader<C extends object>(view: View<C>): RowReader<RowOf<View<C>>> {
  const read = createRowReader(view);
  return (sql, answer) => {
    try {
      return read(sql, answer);
    } catch (error) {
      if (error instanceof TargetError && hasColumnsOf(view, answer.columns)) return [];
      throw error;
    }
  };
}

/** Texts that no cell holds, so that different rows never have the same key. */
const separator = '\u0001';
const nullMark = '\u0002';

function rowKey(cells: readonly WireCell[]): string {
  return cells.map((cell) => cell ?? nullMark).join(separator);
}

const placesIn = memoized((columns: readonly string[]) => new Map(columns.map((name, nth) => [name, nth])));

function decoded<C extends object>(
  view: View<C>,
  sql: string,
  columns: readonly string[],
  cells: readonly WireCell[],
  needed: ReadonlySet<string> | undefined,
): RowOf<View<C>> {
  const places = placesIn(columns);
  const cellOf = (name: string): WireCell | undefined => {
    const place = places.get(name);
    return place === undefined ? undefined : (cells[place] ?? null);
  };
  const result = decodeCells(view, cellOf, needed);
  if ('row' in result) return result.row;
  const { column, message } = result.problem;
  throw unreadable(sql, `column ${column}: ${message}`);
}
