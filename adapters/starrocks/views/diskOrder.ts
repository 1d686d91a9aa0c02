import type { RowsAnswer } from '../connection/wire.ts';

const paths = new Intl.Collator('en', { numeric: true });

/** The disks of a backend in the order of their paths, in which scenarios count them. A release lists them in the order of a hash table. */
export function inOrderOfPaths(answer: RowsAnswer): RowsAnswer {
  if (answer.rows.length < 2) return answer;
  const at = answer.columns.indexOf('RootPath');
  return { ...answer, rows: answer.rows.toSorted((left, right) => paths.compare(left[at] ?? '', right[at] ?? '')) };
}
