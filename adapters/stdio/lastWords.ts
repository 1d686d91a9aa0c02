/** Reads the stack of a program that has died from what it wrote last on standard error. */
import type { Stack } from '../adapter.ts';

/** Of a language whose stacks the kit cannot read, so many lines are kept as they are. */
const RAW_LINES = 30;

/** Node.js, Java and .NET print the innermost frame first, below the error. Python prints it last, above the error. */
export function stacksIn(lines: readonly string[]): readonly Stack[] {
  const python = lines.slice(lines.findLastIndex((line) => line.startsWith('Traceback (')) + 1);
  const files = python.flatMap((line) => /^\s+(File ".*)/.exec(line)?.[1] ?? []);
  if (files.length > 0) return [{ title: lines.at(-1) ?? '', frames: files.toReversed() }];
  const frameOf = (line: string): string | undefined => /^\s+at (.*)/.exec(line)?.[1];
  const last = lines.findLastIndex((line) => frameOf(line) !== undefined);
  if (last < 0) return lines.length === 0 ? [] : [{ title: 'on standard error', frames: lines.slice(-RAW_LINES) }];
  const title = lines.slice(0, last).findLastIndex((line) => frameOf(line) === undefined);
  const frames = lines.slice(title + 1, last + 1).flatMap((line) => frameOf(line) ?? []);
  return [{ title: lines[title] ?? 'on standard error', frames: frames.filter((frame) => !/\bnode:/.test(frame)) }];
}
