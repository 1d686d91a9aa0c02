import { sumOf } from '../../../model/util/lists.ts';
import { cases, type Say } from '../../questions/index.ts';
import { judgeGraph, judgeShare, PERCENT_ERROR, percentIn } from '../distribution.ts';
import { type Shown, wholeNumber } from '../results.ts';
import { judgeTotal } from '../statistic.ts';
import { type Answer, eachAnswer, hasAllRows, hasColumns, isElided, type SessionCheck } from './answer.ts';

/** Whether the numbers of one answer agree with each other (R15, R19). */
export const sumChecks: readonly SessionCheck[] = [
  eachAnswer('SQL-7', 'distribution', judgeShares),
  eachAnswer('SQL-8', 'distribution', (answer, rows, say) => {
    if (!hasColumns(answer, 'Graph')) return void say.skipped?.('a column was left out');
    judgeGraph(
      say,
      rows.filter((row) => !Number.isNaN(replicasIn(row)) && !(answer.isCopied && isElided(row.cell('Graph')))),
    );
  }),
  eachAnswer('SQL-9', 'statistic', judgeTotals),
];

function replicasIn(row: Shown): number {
  return wholeNumber(row.cell('ReplicaNum')) ?? Number.NaN;
}

function judgeShares(answer: Answer, all: readonly Shown[], say: Say): void {
  const counted = all.filter((row) => replicasIn(row) >= 0);
  const rows = answer.isCopied ? counted.filter((row) => !Number.isNaN(percentIn(row.cell('Percent')))) : counted;
  const seen = sumOf(counted.map(replicasIn));
  if (all.length === 0) return;
  if (rows.length === 0) return void say.skipped?.('a cell is not legible');
  say.exercised();
  if (hasAllRows(answer) && counted.length === all.length)
    for (const row of rows) judgeShare(say, row, replicasIn(row), seen);
  else if (!fitsSomeTotal(rows, seen))
    say.violated('wrong share', `the shares that are shown fit no total of ${seen} or more replicas`);
}

/** Rows that are missing can only add to the total, and all shares are of the same one. */
function fitsSomeTotal(rows: readonly Shown[], seen: number): boolean {
  let least = seen;
  let most = Number.POSITIVE_INFINITY;
  for (const row of rows) {
    const [hundredfold, percent] = [100 * replicasIn(row), percentIn(row.cell('Percent'))];
    least = Math.max(least, Math.ceil(hundredfold / (percent + PERCENT_ERROR)));
    if (percent > PERCENT_ERROR) most = Math.min(most, Math.floor(hundredfold / (percent - PERCENT_ERROR)));
  }
  return seen === 0 || least <= most;
}

function judgeTotals(answer: Answer, rows: readonly Shown[], say: Say): void {
  const isNumber = (column: string) => (row: Shown) => wholeNumber(row.cell(column)) !== undefined;
  const totals = rows.filter((row) => row.cell('DbId') === 'Total');
  const [total] = totals;
  if (!answer.isCopied || hasEveryDatabase(answer, rows, total)) {
    say.exercised();
    const columns = answer.result.columns.filter((column) => !answer.isCopied || rows.every(isNumber(column)));
    judgeTotal(say, rows, columns);
  } else if (total !== undefined && totals.length === 1) {
    const databases = rows.filter((row) => row !== total);
    for (const column of cases(
      say,
      answer.result.columns.filter((name) => name.endsWith('Num') && isNumber(name)(total)),
    ))
      judgePart(say, column, total, databases.filter(isNumber(column)));
  }
}

/** The row of the total has the number of databases in the place of a name. */
function hasEveryDatabase(answer: Answer, rows: readonly Shown[], total: Shown | undefined): boolean {
  if (total === undefined)
    return hasAllRows(answer) && rows.every((row) => wholeNumber(row.cell('DbId')) !== undefined);
  return answer.count === undefined ? wholeNumber(total.cell('DbName')) === rows.length - 1 : hasAllRows(answer);
}

function judgePart(say: Say, column: string, total: Shown, databases: readonly Shown[]): void {
  if (databases.length === 0) return void say.skipped?.('a cell is not legible');
  say.exercised();
  const sum = sumOf(databases.map((row) => Number(row.cell(column))));
  if (sum > Number(total.cell(column)))
    say.violated(
      'wrong total',
      `the column ${column} sums up to ${sum} or more, but the total is ${total.cell(column)}`,
    );
}
