import { cases, type Say } from '../../questions/index.ts';
import type { Shown } from '../results.ts';
import { type Answer, type Condition, eachAnswer, isElided, type SessionCheck } from './answer.ts';

/** Whether WHERE and LIMIT were obeyed (R17, R18). */
export const filterChecks: readonly SessionCheck[] = [
  eachAnswer('SQL-3', 'replicaStatus', (answer, rows, say) => {
    judgeRows(answer, rows, say, 'filter ignored');
  }),
  eachAnswer('SQL-11', 'tablets', (answer, rows, say) => {
    judgeRows(answer, rows, say, 'row that does not match');
    const { limit } = answer;
    if (limit === undefined) return;
    say.exercised();
    const count = answer.count ?? rows.length;
    if (count > limit) say.violated('wrong number of rows', `LIMIT ${limit} shows ${count} rows`);
  }),
];

function judgeRows({ conditions, result, isCopied }: Answer, rows: readonly Shown[], say: Say, kind: string): void {
  for (const condition of cases(say, conditions)) {
    const wanted = condition.column.toLowerCase();
    const column = result.columns.find((name) => name.toLowerCase() === wanted);
    if (column === undefined) {
      say.skipped?.('a column was left out');
      continue;
    }
    const legible = rows.filter((row) => !isCopied || isLegible(row.cell(column), condition));
    if (legible.length > 0 || !isCopied) say.exercised();
    say.endCase?.();
    if (legible.length < rows.length) say.skipped?.('a cell is not legible');
    const stray = legible.find((row) => !isFulfilled(condition, row.cell(column)));
    if (stray !== undefined)
      say.violated(kind, `WHERE ${textOfCondition(condition)} shows a row whose ${column} is ${stray.cell(column)}`);
  }
}

/** A copied cell may be masked or cut short: it must be a number where one is asked for, and otherwise a whole word. */
function isLegible(cell: string, { values }: Condition): boolean {
  if (values.every((value) => /^-?\d+$/.test(value))) return /^-?\d+$/.test(cell);
  const isStump = values.some(
    (value) => value.length > cell.length && value.toLowerCase().startsWith(cell.toLowerCase()),
  );
  return /^\w+$/.test(cell) && !isElided(cell) && !isStump;
}

function isFulfilled({ values, isNegated }: Condition, cell: string): boolean {
  return values.some((value) => value.toLowerCase() === cell.toLowerCase()) !== isNegated;
}

function textOfCondition({ column, values, isNegated }: Condition): string {
  const [only, ...more] = values;
  if (more.length === 0) return `${column} ${isNegated ? '!=' : '='} ${only}`;
  return `${column} ${isNegated ? 'NOT IN' : 'IN'} (${values.join(', ')})`;
}
