/** Picks from a program's output the lines that are worth quoting, since stack traces and dumped data bury its error. */

import { stripVTControlCharacters } from 'node:util';

/** A frame of a stack trace, as Java and Node.js print them below the message of an error. */
const STACK_FRAME = /^\s+(at |\.\.\. \d+ more)/;
/** Go prints each goroutine as a heading, and each of its frames as a function with a line below it. */
const GO_HEADING = /^goroutine \d+ .*\[.*\]:$/;
const GO_PLACE = /^\s+\S+\.(go|s):\d+/;
/** The line with which a runtime ends a program. */
const DEATH = /^(panic|fatal error): |^[\w.$]*(Error|Exception)( \[\w+\])?(: |$)/;
/** No word or name is so long, and no message has such characters. */
const DATA = /[\w+=-]{80,}|[^\s\P{Cc}]+|\ufffd+/gu;

/** A line in which `…` stands for values and raw bytes. */
export function withoutData(line: string): string {
  return stripVTControlCharacters(line)
    .replace(DATA, '…')
    .replace(/…(\S{0,8}…)+/g, '…');
}

/** The lines that are not empty and belong to no stack trace. */
export function messageLines(output: string): readonly string[] {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  // What follows the last frame, such as the fields of an error and the release of Node.js, says less than its message.
  const lastFrame = lines.findLastIndex((line) => STACK_FRAME.test(line));
  const endsInTrace = lastFrame >= 0 && lines.at(-1)?.startsWith('Node.js v');
  const isOfTrace = (line: string, nth: number): boolean =>
    STACK_FRAME.test(line) || GO_HEADING.test(line) || GO_PLACE.test(line) || GO_PLACE.test(lines[nth + 1] ?? '');
  return lines.slice(0, endsInTrace ? lastFrame : undefined).filter((line, nth) => !isOfTrace(line, nth));
}

/** The last few of those. Where a runtime has ended the program, they begin with its reason. */
export function lastMessages(output: string): readonly string[] {
  // A program that was started several times has left the same error each time.
  const last = [...new Set(messageLines(output).slice(-4))];
  return last
    .slice(
      Math.max(
        0,
        last.findLastIndex((line) => DEATH.test(line)),
      ),
    )
    .map(withoutData);
}
