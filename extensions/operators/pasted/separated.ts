import { LEFT_OUT } from '../../../properties/operations/index.ts';
import { isKnownHead } from '../sessions/views.ts';
import { textAt } from './lines.ts';
import { type Cell, cellOf, countIn, isEllipsis, type Shape, withFooter } from './printed.ts';
import { ECHO_RULE, isPrompted } from './typed.ts';

/** How the cells of a line are told apart. */
interface Separation {
  split(text: string): readonly string[];
  /** The cells of a row under these columns; undefined when the line is no row. */
  row(text: string, columns: readonly string[]): readonly string[] | undefined;
}

/** Batch output, and what is copied from the grid of a graphical client. Editors remove the tabs before empty cells at the end. */
const byTabs: Separation = {
  split: (text) => text.split('\t').map((cell) => cell.replace(/^"(.*)"$/, '$1')),
  row: (text, columns) => {
    if (!text.includes('\t')) return undefined;
    const cells = [...byTabs.split(text)];
    while (cells.length > columns.length && cells.at(-1) === '') cells.pop();
    return [...cells, ...columns.slice(cells.length).map(() => LEFT_OUT)];
  },
};

/** CSV, as graphical clients export it. */
function by(separator: string): Separation {
  const cell = new RegExp(`(?:^|${separator})(?:"([^"]*(?:""[^"]*){0,200})"|([^${separator}]*))`, 'g');
  const split = (text: string): string[] =>
    [...text.matchAll(cell)].map(([, quoted, bare]) => quoted?.replaceAll('""', '"') ?? bare ?? '');
  // A row may begin with any name, such as that of a setting or a disk. Sentences have blanks behind their commas.
  const fits = (text: string, columns: readonly string[]): boolean =>
    /\d|true|false/.test(text) &&
    !text.replace(/"[^"]*"/g, '').includes(`${separator} `) &&
    split(text).length === columns.length;
  return {
    split,
    row: (text, columns) =>
      text.includes(separator) && (beginsLikeRow(text) || fits(text, columns)) ? split(text) : undefined,
  };
}

/** What MySQL Workbench copies: cells in single quotes, and NULL without any. */
const inQuotes: Separation = {
  split: (text) =>
    [...text.matchAll(/(?:^|, ?)(?:'([^'\\]*(?:(?:\\.|'')[^'\\]*){0,200})'|([^,]*))/g)].map(
      ([, quoted, bare]) => quoted?.replace(/\\(.)|'(')/g, '$1$2') ?? bare ?? '',
    ),
  row: (text) => (/^(?:'|NULL,)/.test(text) ? inQuotes.split(text) : undefined),
};

/** The head does not tell how its rows are quoted. */
function orInQuotes({ split, row }: Separation): Separation {
  return {
    split: (text) => (text.startsWith("'") ? inQuotes.split(text) : split(text)),
    row: (text, columns) => inQuotes.row(text, columns) ?? row(text, columns),
  };
}

/** Cells of these columns may be empty or hold spaces, so that nobody can count on them where tabs have become spaces. */
const looseColumn = /^(?:Graph|ErrMsg|PROPERTIES|DETAIL_INFO|ERROR_MESSAGE|DetailCmd|BalanceType|Interval)$/i;

const bySpaces: Separation = {
  split: (text) => text.match(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d|[\d.]{1,20} (?:%|[KMGT]?B\b)|\S+/g) ?? [],
  row: (text, columns) => {
    if (!beginsLikeRow(text)) return undefined;
    const words = [...bySpaces.split(text)];
    const loose = columns.filter((name) => looseColumn.test(name));
    if (loose.length === 0 || (loose.length === 1 && words.length === columns.length)) return words;
    const areEmpty = words.length === columns.length - loose.length;
    if (areEmpty) return columns.map((name) => (loose.includes(name) ? '' : (words.shift() ?? '')));
    const sure = columns.indexOf(loose[0] ?? '');
    return words.length < sure ? words : columns.map((_name, nth) => (nth < sure ? (words[nth] ?? '') : LEFT_OUT));
  },
};

function beginsLikeRow(text: string): boolean {
  return /^"?(?:-?\d+|Total|HDD|SSD|true|false|\w+_\d+|\/[\w./-]+)"?[\s,;]/.test(text) && countIn(text) === undefined;
}

const separations: readonly Separation[] = [byTabs, orInQuotes(by(',')), by(';'), bySpaces];

interface Head {
  readonly columns: readonly string[];
  readonly separation: Separation;
}

function headIn(text: string): Head | undefined {
  if (text.length > 4_000 || !/^["']?[A-Za-z_]/.test(text)) return undefined;
  for (const separation of separations) {
    const columns = separation.split(text.trimEnd()).map((name) => name.trim());
    if (columns.length < 2 || !columns.every((name) => /^[A-Za-z_][\w()*]*$/.test(name))) continue;
    if (separation === byTabs || isKnownHead(columns)) return { columns, separation };
  }
  return undefined;
}

/** The data frames of notebooks count their rows from 0, in a column without a name. No id is 0. */
function hasRowNumbers(firstRow: string, { columns, separation }: Head): boolean {
  return (
    /^0[\s,]/.test(firstRow) && (/id$/i.test(columns[0] ?? '') || separation.split(firstRow).length > columns.length)
  );
}

/** Rows under the names of their columns, with nothing drawn around them. */
export const separatedRows: Shape = (lines, at) => {
  // A data frame leaves the name above the numbers of its rows empty.
  const head = headIn(textAt(lines, at).replace(/^,/, ''));
  if (head === undefined) return undefined;
  const { columns, separation } = head;
  const isNumbered = hasRowNumbers(textAt(lines, at + 1), head);
  const rows: Cell[][] = [];
  const unread: number[] = [];
  let gap: string | undefined;
  let end = at + 1;
  for (; end < lines.length; end += 1) {
    const text = textAt(lines, end);
    if (isPrompted(text) || isKnownHead(headIn(text)?.columns ?? [])) break;
    const cells = separation.row(isNumbered ? text.replace(/^\d+(?:[,\t]| +)/, '') : text, columns);
    if (isEllipsis(text)) gap = 'rows were left out';
    else if (cells?.length === columns.length) rows.push(cells.map(cellOf));
    else if (cells !== undefined) unread.push(end);
    else if (end > at + 1 || !/^-+\s[-\s]+$/.test(text)) break;
  }
  const printed = withFooter(lines, { columns, rows, end, unread, gap });
  // Between two statements that `mysql -v` has echoed stands all that it has printed.
  const isEnclosed = textAt(lines, at - 1) === ECHO_RULE && textAt(lines, end) === ECHO_RULE;
  const hasAllRows = isEnclosed && gap === undefined && unread.length === 0;
  return hasAllRows ? { ...printed, answer: { ...printed.answer, count: rows.length } } : printed;
};
