import { isKnownHead } from '../sessions/views.ts';
import { type Line, textAt } from './lines.ts';
import { type Cell, cellOf, isBorder, isEllipsis, type Shape, shortAnswer, withFooter } from './printed.ts';
import { ECHO_RULE, isPrompted } from './typed.ts';

/** One row is not looked for in more lines than these. */
const MOST_LINES = 60;

/** What the head of a table tells about its rows. */
interface Frame {
  readonly columns: readonly string[];
  /** The border above it; empty without one. */
  readonly border: string;
  /** Rows begin with a bar, as all do but those of some Markdown. */
  readonly hasEdge: boolean;
  /** Where the lines were too long for a window and go on in the next ones: its width. */
  readonly width: number | undefined;
  /** The right end of the lines is missing. */
  readonly isClipped: boolean;
}

interface Piece {
  readonly text: string;
  readonly end: number;
}

/** A table with bars between its cells: that of a mysql client, of Markdown or of a wiki, whole or not. */
export const barTable: Shape = (lines, at) => {
  const head = headAt(lines, at);
  if (head === undefined) return undefined;
  const { frame } = head;
  const rows: Cell[][] = [];
  const unread: number[] = [];
  let gap: string | undefined;
  let end = head.end;
  for (;;) {
    const text = textAt(lines, end);
    if (isEllipsis(text)) {
      gap = 'rows were left out';
      end += 1;
    } else if (isBorder(text) && goesOnBelow(lines, end, frame)) end = borderAt(lines, end, frame.border).end;
    else if (!isBorder(text) && isRow(text, frame) && !isNextHead(lines, end)) {
      const row = rowAt(lines, end, frame);
      if (row === undefined) unread.push(end);
      else rows.push(row.cells);
      end = row?.end ?? end + 1;
    } else break;
  }
  const isClosed = isBorder(textAt(lines, end)) && !isNextHead(lines, borderAt(lines, end, frame.border).end);
  if (isClosed) end = borderAt(lines, end, frame.border).end;
  else if (frame.border !== '') gap ??= 'the table is cut off';
  return withFooter(lines, { columns: frame.columns, rows, end, unread, gap });
};

function headAt(lines: readonly Line[], at: number): { readonly frame: Frame; readonly end: number } | undefined {
  const top = isBorder(textAt(lines, at)) ? borderAt(lines, at) : { text: '', end: at };
  const width = top.end > at + 1 ? textAt(lines, at).length : undefined;
  const head = width === undefined ? pieceAt(lines, top.end) : wrappedAt(lines, top.end, countOf('+', top.text), width);
  if (head === undefined || !head.text.includes('|') || isBorder(head.text) || isPrompted(head.text)) return undefined;
  // Markdown may do without the last bar.
  const isMarkdown = top.text === '' && /^\|[ :]*-/.test(textAt(lines, head.end));
  const isClipped = !isMarkdown && head.text.startsWith('|') && !head.text.trimEnd().endsWith('|');
  const columns = namesIn(isClipped ? head.text.slice(0, head.text.lastIndexOf('|') + 1) : head.text);
  const isUnderlined = isBorder(textAt(lines, head.end));
  if (!isKnownHead(columns) && !(isUnderlined && columns.some((name) => /[a-z]/i.test(name)))) return undefined;
  return {
    frame: { columns, border: top.text, hasEdge: head.text.startsWith('|'), width, isClipped },
    end: isUnderlined ? borderAt(lines, head.end, top.text).end : head.end,
  };
}

function pieceAt(lines: readonly Line[], at: number): Piece {
  return { text: textAt(lines, at), end: at + 1 };
}

/**
 * A border, with the lines in which it goes on where it was too long.
 *
 * @param whole the border above the same table.
 */
function borderAt(lines: readonly Line[], at: number, whole = ''): Piece {
  let { text, end } = pieceAt(lines, at);
  for (; end < at + MOST_LINES && text !== whole && goesOnIn(text, textAt(lines, end)); end += 1)
    text += textAt(lines, end);
  return { text, end };
}

function goesOnIn(border: string, next: string): boolean {
  if (!border.startsWith('+') || !/^[-+]+$/.test(next) || next === border) return false;
  return !border.endsWith('+') || (next.startsWith('-') && next !== ECHO_RULE);
}

/** A wiki doubles the bars of the head. */
function namesIn(text: string): string[] {
  return cellsIn(text.startsWith('||') ? text.replaceAll('||', '|') : text).map((name) => cellOf(name) ?? 'NULL');
}

function cellsIn(text: string): string[] {
  return text.trimEnd().replace(/^\|/, '').replace(/\|$/, '').split('|');
}

function isRow(text: string, { hasEdge }: Frame): boolean {
  return hasEdge ? text.startsWith('|') : text.includes('|') && !isPrompted(text);
}

/** Whether another table begins here, though this one has not ended. */
function isNextHead(lines: readonly Line[], at: number): boolean {
  const text = textAt(lines, at);
  if (!text.includes('|') || /\| *-?\d+ *\|/.test(text)) return false;
  const names = namesIn(text);
  return isKnownHead(names) || (isBorder(textAt(lines, at + 1)) && names.every(isName) && names.length > 2);
}

function isName(cell: string): boolean {
  return /^[A-Z][a-z]+[A-Za-z]*$/.test(cell);
}

/** Some clients draw a line between all rows. */
function goesOnBelow(lines: readonly Line[], at: number, frame: Frame): boolean {
  const { end } = borderAt(lines, at, frame.border);
  const text = textAt(lines, end);
  return isRow(text, frame) && !isBorder(text) && !isNextHead(lines, end) && rowAt(lines, end, frame) !== undefined;
}

function rowAt(lines: readonly Line[], at: number, frame: Frame): { cells: Cell[]; end: number } | undefined {
  const { columns, border, width } = frame;
  const bars = columns.length + 1;
  const row = border === '' ? pieceAt(lines, at) : wrappedAt(lines, at, bars, width);
  const cells = row === undefined ? undefined : cellsOfRow(row.text, frame);
  return row === undefined || cells === undefined ? undefined : { cells: cells.map(cellOf), end: row.end };
}

function cellsOfRow(text: string, { columns, border, hasEdge, isClipped }: Frame): readonly string[] | undefined {
  // What follows the last bar is a remark of whoever pasted it, or a part of a cell.
  const inner = text.split('|').slice(1, -1);
  if (hasEdge && inner.length === columns.length) return inner;
  if (isClipped) return inner.slice(0, columns.length);
  const cells = cellsIn(text);
  if (border === '' && cells.length === columns.length) return cells;
  const aligned = cellsAtMarks(text, border);
  if (aligned?.length === columns.length) return aligned;
  const last = columns.length - 1;
  const endsWithMessage = cells.length > columns.length && /msg|message/i.test(columns[last] ?? '');
  return endsWithMessage ? [...cells.slice(0, last), cells.slice(last).join('|')] : undefined;
}

/** Where a cell holds bars, those count that stand below the marks of the border. */
function cellsAtMarks(row: string, border: string): string[] | undefined {
  if (row.length < border.length) return undefined;
  const marks = [...border.matchAll(/\+/g)].map(({ index }) => index);
  if (marks.some((mark) => row[mark] !== '|')) return undefined;
  return marks.slice(1).map((mark, nth) => row.slice((marks[nth] ?? 0) + 1, mark));
}

/**
 * A row with so many bars, which goes on in the next lines where a cell holds line ends or the window was too narrow.
 *
 * @param width of that window; undefined where the lines are whole.
 */
function wrappedAt(lines: readonly Line[], at: number, bars: number, width: number | undefined): Piece | undefined {
  const margin = lines[at]?.margin ?? '';
  let { text, end } = pieceAt(lines, at);
  let piece = text;
  for (let found = countOf('|', text); found < bars; end += 1) {
    const next = lines[end];
    if (next === undefined || end > at + MOST_LINES || isBorder(next.text) || isPrompted(next.text)) return undefined;
    // A piece that is shorter than the window has lost the spaces at its end.
    const between = width === undefined ? '\n' : ' '.repeat(Number(piece.length < width));
    piece = next.margin.slice(margin.length) + next.text;
    found += countOf('|', piece);
    if (shortAnswer(lines, end) !== undefined || (found > bars && next.text.startsWith('|'))) return undefined;
    text += between + piece;
  }
  return { text, end };
}

function countOf(sign: string, text: string): number {
  return text.split(sign).length - 1;
}
