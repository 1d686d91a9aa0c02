import { refusedStatement, unreadable } from './failures.ts';
import type { Answer, RowsAnswer, RowWidths, Wire } from './wire.ts';

/** Asks for rows; rejects with a TargetError when the target refuses a statement that is documented. */
export async function askRows(wire: Wire, sql: string, widths: RowWidths = 'even'): Promise<RowsAnswer> {
  const answer = await wire.ask(sql, widths);
  if (answer.kind === 'error') throw refusedStatement(sql, answer.errno, answer.message);
  return expectRows(sql, answer);
}

/** The answer to a statement that has rows whenever it is not refused. Throws a TargetError `nonsense` for one without. */
export function expectRows(sql: string, answer: Answer): RowsAnswer {
  if (answer.kind === 'rows') return answer;
  throw unreadable(sql, 'it has no rows, expected a result set');
}

/** Asks for one column of texts. */
export async function askTexts(wire: Wire, sql: string): Promise<string[]> {
  const { rows } = await askRows(wire, sql);
  return rows.map(([cell]) => {
    if (cell === undefined || cell === null) throw unreadable(sql, 'the first column is NULL, expected a text');
    return cell;
  });
}

/** Asks for one cell. */
export async function askText(wire: Wire, sql: string): Promise<string> {
  const texts = await askTexts(wire, sql);
  const [text] = texts;
  if (text === undefined || texts.length > 1) throw unreadable(sql, `it has ${texts.length} rows, expected one`);
  return text;
}

/** A busy frontend says this when it has waited five seconds for its catalog, and has done nothing. */
const BUSY = /Failed to acquire \w+ lock\. Try again/;
const ATTEMPTS = 12;

/** Runs a statement that must work; rejects with a TargetError when it is refused. */
export async function mustDo(wire: Wire, sql: string): Promise<void> {
  let answer = await wire.ask(sql);
  for (let tried = 1; tried < ATTEMPTS && answer.kind === 'error' && BUSY.test(answer.message); tried += 1)
    answer = await wire.ask(sql);
  if (answer.kind === 'error') throw refusedStatement(sql, answer.errno, answer.message);
}
