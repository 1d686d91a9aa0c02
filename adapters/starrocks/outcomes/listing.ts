import { cellOf } from '../../../model/operations/show.ts';
import type { Command, ResultSet } from '../../../model/scenario.ts';
import { unreadable } from '../connection/failures.ts';
import type { RowsAnswer } from '../connection/wire.ts';
import { balanceStatements } from '../statements/shows.ts';

/** The most rows, and the most characters of a cell, that an answer is judged with: a target is not trusted. */
const mostRows = 100_000;
const longestCell = 1_000_000;

/** The answer as a client is shown it. Throws a TargetError `nonsense` when it is larger than any scenario can make it. */
export function resultSetOf(sql: string, { columns, rows }: RowsAnswer): ResultSet {
  if (rows.length > mostRows) throw unreadable(sql, `it has ${rows.length} rows, expected at most ${mostRows}`);
  const longest = rows.flat().find((cell) => (cell?.length ?? 0) > longestCell);
  if (longest !== undefined) {
    throw unreadable(sql, `a cell has ${longest?.length} characters, expected at most ${longestCell}`);
  }
  return { columns, rows };
}

/**
 * The statement that the answer to a command leads to: that of the column DetailCmd (R20), or the statistic of the
 * scenario's database (R16). Undefined when there is none, or none that a client would dare to run.
 * @param command what was sent
 * @param answer what came back, which is not trusted
 * @param home the scenario's database, as the target calls it
 */
export function followUpOf(command: Command, answer: ResultSet, home: string): string | undefined {
  switch (command.do) {
    case 'showTablet':
      return procStatementIn(cellOf(answer, answer.rows[0], 'DetailCmd'));
    case 'showStatistic':
      return databaseStatistic(answer, home);
    default:
      return undefined;
  }
}

/** All statements that the answer to a command leads to, in order. */
export function followUpsOf(command: Command, answer: ResultSet, home: string): readonly string[] {
  if (command.do === 'showBalance')
    return balanceStatements(command, cellOf(answer, answer.rows[0], 'StorageMedium'), home);
  const statement = followUpOf(command, answer, home);
  return statement === undefined ? [] : [statement];
}

/** Only a statement that shows something is run: the text comes from the target. */
function procStatementIn(text: string | null): string | undefined {
  return /^\s*(SHOW\s+PROC\s+(?:'[^'\\]*'|"[^"\\]*"))\s*;?\s*$/i.exec(text ?? '')?.[1];
}

function databaseStatistic(answer: ResultSet, home: string): string | undefined {
  const row = answer.rows.find((cells) => cellOf(answer, cells, 'DbName') === home);
  const id = cellOf(answer, row, 'DbId') ?? '';
  return /^\d+$/.test(id) ? `SHOW PROC '/statistic/${id}'` : undefined;
}
