import { columnPosition, type TableDefinition } from '../data/definition.ts';
import { evaluate, tableColumn, truth } from '../data/evaluate.ts';
import type { Row } from '../data/rows.ts';
import type { Cell } from '../protocol/index.ts';
import { analyzing, refusal } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import { constantScope } from '../session/variables.ts';
import type { Join, SelectFrom } from '../sql/index.ts';

/** A table that was read: its columns and its rows. */
export interface Source {
  readonly definition: TableDefinition;
  readonly rows: readonly Row[];
}

/** The most pairs of rows that a join compares; it has no index to go by. */
const MOST_PAIRS = 1_000_000;

/**
 * What a SELECT reads: one table, or several side by side.
 * @param read reads one of them
 */
export function sourceOf(session: Session, from: SelectFrom, read: (from: SelectFrom) => Source): Source {
  if (from.joins.length === 0) return read(from);
  return from.joins.reduce(
    (left, join) => joined(session, left, join, owned(join.from, read(join.from))),
    owned(from, read(from)),
  );
}

/** The columns with the name that the statement has for their table. */
function owned({ alias, table }: SelectFrom, { definition, rows }: Source): Source {
  const owner = (alias ?? table.table).toLowerCase();
  return { definition: { ...definition, columns: definition.columns.map((column) => ({ ...column, owner })) }, rows };
}

function joined(session: Session, left: Source, join: Join, right: Source): Source {
  if (left.rows.length * right.rows.length > MOST_PAIRS) {
    throw refusal(`This server compares at most ${MOST_PAIRS} pairs of rows in a join; join smaller tables`);
  }
  const definition = { ...left.definition, columns: [...left.definition.columns, ...right.definition.columns] };
  const isPair = pairing(session, definition, left, join, right);
  const none: Row = right.definition.columns.map((): Cell => null);
  const rows = left.rows.flatMap((row) => {
    const pairs = right.rows.map((other) => [...row, ...other]).filter(isPair);
    return pairs.length === 0 && join.kind === 'left' ? [[...row, ...none]] : pairs;
  });
  return { definition, rows };
}

function pairing(
  session: Session,
  definition: TableDefinition,
  left: Source,
  { on, using }: Join,
  right: Source,
): (row: Row) => boolean {
  const same = using.map((name) => [
    sharedColumn(left, name),
    left.definition.columns.length + sharedColumn(right, name),
  ]);
  const scope = { ...constantScope(session), column: tableColumn(definition) };
  // A NULL is equal to nothing.
  const isEqual = (row: Row): boolean =>
    same.every(([one = -1, other = -1]) => row[one] !== null && row[one] === row[other]);
  return (row) => isEqual(row) && (on === null || truth(evaluate(on, { ...scope, rows: [row] })) === true);
}

function sharedColumn({ definition }: Source, name: string): number {
  const position = columnPosition(definition.columns, name);
  if (position < 0) throw analyzing(`Column '${name}' cannot be resolved`, 'unknownColumn');
  return position;
}
