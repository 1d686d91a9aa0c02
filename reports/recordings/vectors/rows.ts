import { messageOf } from '../../../fixtures/errors.ts';
import { InvalidRecordingError } from './errors.ts';

/** How the rows of a file are written. */
export type RowSyntax = 'csv' | 'jsonl';

/** One recorded row, not yet validated. */
export interface RecordedRow {
  /** Counted from 1; the header line of a csv file is line 1. */
  readonly line: number;
  readonly value: unknown;
}

interface Line {
  readonly number: number;
  readonly text: string;
}

/**
 * The rows of a recording, one after the other. Empty lines are no rows. A csv row becomes an object with the header's
 * names, in which numbers and truth values have their own types, so that both syntaxes give the same values.
 *
 * @param file name for messages.
 * @throws InvalidRecordingError at the first row that does not follow the syntax.
 */
export function readRows(file: string, syntax: RowSyntax, text: string): Iterable<RecordedRow> {
  switch (syntax) {
    case 'jsonl':
      return jsonRows(file, text);
    case 'csv':
      return csvRows(file, text);
  }
}

function* linesOf(text: string): Generator<Line> {
  let number = 0;
  for (let start = 0; start < text.length;) {
    const newline = text.indexOf('\n', start);
    const end = newline < 0 ? text.length : newline;
    const line = text.slice(start, end).trimEnd();
    number += 1;
    if (line !== '') yield { number, text: line };
    start = end + 1;
  }
}

function* jsonRows(file: string, text: string): Generator<RecordedRow> {
  for (const line of linesOf(text)) yield { line: line.number, value: parseJson(file, line) };
}

function parseJson(file: string, line: Line): unknown {
  try {
    return JSON.parse(line.text);
  } catch (error) {
    throw new InvalidRecordingError(file, line.number, messageOf(error), 'one JSON object in a line');
  }
}

function* csvRows(file: string, text: string): Generator<RecordedRow> {
  let names: readonly string[] | undefined;
  for (const line of linesOf(text)) {
    const cells = cellsOf(file, line);
    if (names === undefined) names = cells;
    else yield { line: line.number, value: rowOf(file, line.number, names, cells) };
  }
}

function cellsOf(file: string, line: Line): readonly string[] {
  if (line.text.includes('"')) {
    throw new InvalidRecordingError(
      file,
      line.number,
      'a cell is quoted',
      'plain cells without quotes, parted by commas',
    );
  }
  return line.text.split(',');
}

function rowOf(file: string, line: number, names: readonly string[], cells: readonly string[]): unknown {
  if (cells.length !== names.length) {
    const expected = `${names.length} cells, one for each column of the header (${names.join(',')})`;
    throw new InvalidRecordingError(file, line, `the row has ${cells.length} cells`, expected);
  }
  return Object.fromEntries(names.map((name, index) => [name, scalarOf(cells[index] ?? '')]));
}

const NUMBER = /^-?\d+(\.\d+)?([eE][+-]?\d+)?$/;

function scalarOf(cell: string): string | number | boolean {
  if (NUMBER.test(cell)) return Number(cell);
  if (cell === 'true' || cell === 'false') return cell === 'true';
  return cell;
}
