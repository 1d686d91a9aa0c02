import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { LEFT_OUT } from '../../../properties/operations/index.ts';
import { type Line, textAt } from './lines.ts';

/** An answer as it stands in the text, before anybody knows its statement. */
export interface Printed {
  readonly answer: Omit<SessionAnswer, 'line' | 'sql' | 'columns'> & { readonly columns?: readonly string[] };
  /** The index of the first line behind it. */
  readonly end: number;
  /** Indices of the lines within it that are no row of it. */
  readonly unread?: readonly number[];
}

/** Reads the answer that begins at this line, if one of its shape does. */
export type Shape = (lines: readonly Line[], at: number) => Printed | undefined;

export type Cell = string | null;

/** A line above, within or below a table: `+---+---+`, `|:--|--:|`, `---+---`. */
export function isBorder(text: string): boolean {
  return /^[-+|:= ]+\t*$/.test(text) && /[-=]/.test(text) && /[+|]/.test(text);
}

/** The number of the record that begins here. Markdown eats some of the stars. */
export function recordNumberIn(text: string): number | undefined {
  const [, number] = /^[*[ ]{0,80}(\d{1,9})\. row[\]* ]{0,80}$/.exec(text) ?? [];
  return number === undefined ? undefined : Number(number);
}

/** How many rows the client has counted below them. */
export function countIn(text: string): number | undefined {
  const [, count] = /^\(?(\d{1,9}) rows?(?: in set|\)$)/.exec(text) ?? [];
  return count === undefined ? undefined : Number(count);
}

/** What people write where they leave rows out: `...`, `| ... | ... |`, `[snip]`, `(98 more rows)`. */
export function isEllipsis(text: string): boolean {
  if (text.length > 2_000) return false;
  if (/^[\s|.…⋮:。,()[\]<>]+$/.test(text)) return /\.\.|[…⋮]|。。/.test(text);
  return /^\|? ?[.…([<].{0,60}(?:snip|more|omit|truncat|skip|rows|lines|省略)/i.test(text);
}

/** A cell without what clients and people add: padding, emphasis, the commas of large numbers. */
export function cellOf(text: string): Cell {
  const cell = text.trim().replace(/^`(.*)`$/, '$1');
  if (/^(?:NULL|\[NULL\]|<null>|\\N)$/i.test(cell)) return null;
  return /^-?\d{1,3}(?:,\d{3}){1,6}$/.test(cell) ? cell.replaceAll(',', '') : cell;
}

/** The rows that a shape has found. */
export interface Found {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  readonly end: number;
  readonly unread: readonly number[];
  /** Why it is plain to see that rows are missing. */
  readonly gap: string | undefined;
}

/** An answer with the count below it, which alone proves that no row is missing. */
export function withFooter(lines: readonly Line[], { columns, rows, end, unread, gap }: Found): Printed {
  const count = countIn(textAt(lines, end));
  if (count === undefined) return { answer: { columns, rows, ...(gap === undefined ? {} : { gap }) }, end, unread };
  // More rows than were counted: two copies overlap.
  const kept = rows.length > count ? [...new Map(rows.map((row) => [row.join('|'), row])).values()] : rows;
  const differs = kept.length === count ? {} : { gap: 'the client has counted another number of rows than are there' };
  return { answer: { columns, rows: kept, count, ...differs }, end: end + 1, unread };
}

/** Where the text stops right behind a number, more digits may have followed. */
export function withoutLastNumber(rows: readonly (readonly Cell[])[]): readonly (readonly Cell[])[] {
  const last = rows.at(-1) ?? [];
  const at = last.findLastIndex((cell) => cell !== LEFT_OUT);
  return /^[\d.]+$/.test(last[at] ?? '') ? rows.with(-1, last.with(at, LEFT_OUT)) : rows;
}

const errors: readonly RegExp[] = [
  /^ERROR (\d+)(?: ?\(\w+\))?(?: at line \d+(?: in file: '[^']*')?)? ?: ?(.*)$/,
  /^SQL (?:Error|错误) \[(\d+)\](?: \[\w+\])?: (.*)$/,
  /^(?:[\w.]{1,80}: )?\((\d{4}), ['"](.*)['"]\)$/,
];

/** An answer of one line: an error, no rows, done, or the count of rows that were all left out. */
export const shortAnswer: Shape = (lines, at) => {
  const text = textAt(lines, at);
  const end = at + 1;
  const [, errno, message] = errors.map((error) => error.exec(text)).find((found) => found !== null) ?? [];
  if (message !== undefined) return { answer: { error: { errno: Number(errno), message } }, end };
  if (/^(?:Query OK|Database changed)/.test(text)) return { answer: { ok: true }, end };
  const count = text.startsWith('Empty set') ? 0 : countIn(text);
  if (count === undefined) return undefined;
  return { answer: { rows: [], count, ...(count === 0 ? {} : { gap: 'its rows were left out' }) }, end };
};
