import { evaluate, truth } from '../data/evaluate.ts';
import { fixedLists } from '../data/fixedLists.ts';
import { isLikeName } from '../data/like.ts';
import type { Cell, Reply } from '../protocol/index.ts';
import { textRows } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import { constantScope, systemVariables } from '../session/variables.ts';
import type { ShowFilter, StatementOf } from '../sql/index.ts';

/** SHOW ENGINES, PLUGINS, CHARSET and the like. */
export function showListing(session: Session, { listing, filter }: StatementOf<'showListing'>): Reply {
  const { columns, rows } = fixedLists[listing];
  return filtered(session, columns, rows, filter);
}

const variableColumns = ['Variable_name', 'Value'];

/** SHOW VARIABLES. */
export function showVariables(session: Session, { filter }: StatementOf<'showVariables'>): Reply {
  return filtered(session, variableColumns, systemVariables(session), filter);
}

/** SHOW STATUS: this server counts nothing. */
export function showStatus(session: Session, { filter }: StatementOf<'showStatus'>): Reply {
  return filtered(session, variableColumns, [], filter);
}

/** The rows that a SHOW statement asks for: LIKE is about the first column, WHERE about any. */
export function filtered(
  session: Session,
  columns: readonly string[],
  rows: readonly (readonly Cell[])[],
  filter: ShowFilter | null,
): Reply {
  return textRows(columns, filter === null ? rows : rows.filter((row) => passes(session, columns, row, filter)));
}

function passes(session: Session, columns: readonly string[], row: readonly Cell[], filter: ShowFilter): boolean {
  if (filter.type === 'like') return isLikeName(row[0] ?? '', filter.pattern);
  const constant = constantScope(session);
  const column = (name: string): Cell => {
    const position = columns.findIndex((known) => known.toLowerCase() === name.toLowerCase());
    return position < 0 ? null : (row[position] ?? null);
  };
  return truth(evaluate(filter.condition, { ...constant, column })) === true;
}
