import { DataError } from '../../../fixtures/errors.ts';
import type { Remark, Session, SessionAnswer } from '../../../fixtures/runs/session.ts';
import { barTable } from './bars.ts';
import { endsWithinLine, textLinesOf } from './decode.ts';
import { exportedRows } from './exported.ts';
import { type Line, linesIn, textAt } from './lines.ts';
import { type Printed, type Shape, shortAnswer, withoutLastNumber } from './printed.ts';
import { records } from './records.ts';
import { separatedRows } from './separated.ts';
import { isPrompted, typedAt } from './typed.ts';
import { type MayAnswer, Waiting } from './waiting.ts';

/** Every shape in which an answer is printed. */
const shapes: readonly Shape[] = [shortAnswer, exportedRows, records, barTable, separatedRows];

/** Largest pasted text, in bytes. */
const LARGEST_BYTES = 64 * 1024 * 1024;

/**
 * Reads what somebody has copied from a terminal, a mail, a chat or a ticket. Each line is empty, a part of a statement or of an
 * answer, or has a remark that says why it was not read.
 *
 * @param path the file, for messages.
 * @throws DataError when it is too large, no text, or holds neither a statement nor an answer.
 */
export function pastedSession(path: string, bytes: Buffer, mayAnswer: MayAnswer): Session {
  if (bytes.length > LARGEST_BYTES) throw refusal(path, `it has more than ${LARGEST_BYTES} bytes`, 'a shorter session');
  const texts = textLinesOf(bytes);
  if (texts.slice(0, 10).some((text) => text.includes('\0'))) throw refusal(path, 'this is no text', whatIsRead);
  const lines = linesIn(texts);
  if (lines.length === 0) throw refusal(path, 'it is empty', whatIsRead);
  const mayBeCut = endsWithinLine(bytes) && lines.at(-1)?.number === texts.length;
  const { answers, remarks, typedLines = [] } = sessionIn(lines, mayBeCut, mayAnswer);
  if (answers.length === 0 && remarks.every(({ reason }) => reason === OTHER_TEXT))
    throw new NoAnswerError(path, flawOf('no statement and no answer stands in this text', whatIsRead));
  return { answers, remarks, typedLines, lines: texts.length, isCopied: true };
}

const whatIsRead =
  'what a mysql client has printed, or one JSON object in each line, such as {"sql": "SHOW PROC \'/backends\'", "columns": ["BackendId"], "rows": [["10001"]]}';

const OTHER_TEXT = 'neither a statement nor an answer';

/** A text that can be read, but has nothing of a session in it. */
export class NoAnswerError extends DataError {}

function refusal(path: string, found: string, expected: string): DataError {
  return new DataError(path, flawOf(found, expected));
}

function flawOf(found: string, expected: string) {
  return { pointer: '', found, expected, line: 1, column: 1 };
}

/** @param mayBeCut the text stops within its last line. */
function sessionIn(lines: readonly Line[], mayBeCut: boolean, mayAnswer: MayAnswer): Omit<Session, 'lines'> {
  const answers: SessionAnswer[] = [];
  const remarks: Remark[] = [];
  const typedLines: number[] = [];
  const waiting = new Waiting(answers, remarks, mayAnswer);
  const numberAt = (at: number): number => lines[at]?.number ?? 0;
  for (let at = 0; at < lines.length;) {
    const printed = printedAt(lines, at);
    const typed =
      printed === undefined ? typedAt(lines, at, (next) => printedAt(lines, next) !== undefined) : undefined;
    if (printed !== undefined) {
      waiting.answer(
        numberAt(at),
        mayBeCut && printed.end === lines.length ? cutAtEnd(printed, lines) : printed.answer,
      );
      for (const nth of printed.unread ?? [])
        remarks.push({ line: numberAt(nth), reason: 'a row that does not fit its columns' });
    } else if (typed !== undefined) {
      waiting.ask(numberAt(at), typed);
      typedLines.push(...lines.slice(at, typed.end).map(({ number }) => number));
    } else {
      const text = textAt(lines, at);
      waiting.pass(text, isPrompted(text));
      remarks.push({ line: numberAt(at), reason: reasonOf(text) });
    }
    at = (printed ?? typed)?.end ?? at + 1;
  }
  waiting.end();
  return { answers, remarks, typedLines };
}

function printedAt(lines: readonly Line[], at: number): Printed | undefined {
  for (const shape of shapes) {
    const printed = shape(lines, at);
    if (printed !== undefined) return printed;
  }
  return undefined;
}

function cutAtEnd({ answer }: Printed, lines: readonly Line[]): Printed['answer'] {
  const isOpen = answer.count === undefined && /\d$/.test(textAt(lines, lines.length - 1));
  return isOpen && answer.rows !== undefined ? { ...answer, rows: withoutLastNumber(answer.rows) } : answer;
}

function reasonOf(text: string): string {
  const isRow = /^\|.*\||^\d+\t.*\t/.test(text.slice(0, 500));
  return isRow ? 'a row without the names of its columns above it' : OTHER_TEXT;
}
