import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { makeFolders } from '../../../adapters/folders.ts';
import { logsOf } from '../../../reports/logs.ts';

/** So much of the end of a log is searched: a few minutes of a busy frontend. */
const TAIL_BYTES = 16 * 1024 * 1024;
/** So many lines are quoted of an exception, or of what came last, and so much of each. */
const excerptLimits = { lines: 5, characters: 300 };

/** An entry begins with its time and its offset from UTC, such as `2025-12-17 02:06:01.123+08:00`. */
const entryStart = /^(?=\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3})/m;
const entryTime = /^(\S{10}) (\S{12}(?:Z|[+-]\d\d:\d\d)?) /;

/** What the frontend and the backends print. */
export class Logs {
  readonly files: readonly [frontend: string, backends: string];
  readonly #open: readonly [number, number];
  readonly #isKept: boolean;

  /**
   * Begins both anew.
   * @param isKept whether the folder outlasts the run
   * @param nth which frontend of the run they are of
   */
  constructor(folder: string, isKept: boolean, nth = 1) {
    const [frontend, backends] = logsOf(nth);
    makeFolders(folder);
    this.files = [resolve(join(folder, frontend)), resolve(join(folder, backends))];
    const flags = constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC | constants.O_NOFOLLOW;
    this.#open = [openSync(this.files[0], flags), openSync(this.files[1], flags)];
    this.#isKept = isKept;
  }

  /** The exceptions that the frontend has logged between two moments of `Date.now()`. */
  exceptionsBetween(fromMs: number, toMs: number): readonly string[] {
    return exceptionsIn(tailOf(this.#open[0]), fromMs, toMs);
  }

  /** Gives a function that reports the exceptions which the frontend logs from now on. */
  followExceptions(): () => readonly string[] {
    const { size } = fstatSync(this.#open[0]);
    return () => exceptionsIn(tailOf(this.#open[0], size), 0, Number.POSITIVE_INFINITY);
  }

  /** Why the frontend has ended, as far as its log tells. */
  whyEnded(how: string): string {
    const where = this.#isKept ? `\nAll of it is in ${this.files[0]}` : '';
    return `${causeOfEnd(how, tailOf(this.#open[0]))}${where}`;
  }

  /** Whether the end of the log shows that the frontend has run out of memory. */
  showsLackOfMemory(): boolean {
    return lackOfMemory.test(tailOf(this.#open[0]));
  }

  /** What the frontend printed last. */
  lastOfFrontend(): string {
    return lastLines(tailOf(this.#open[0]));
  }

  /** What the backends printed last. */
  lastOfBackends(): string {
    return lastLines(tailOf(this.#open[1]));
  }

  /** Nothing is read any more. */
  close(): void {
    for (const file of this.#open) closeSync(file);
  }
}

/**
 * The entries of a log that have a stack, the oldest first, and each place in the code once. Left out is what a frontend says whenever a
 * backend is down or a statement is refused, which scenarios bring about all the time.
 */
export function exceptionsIn(log: string, fromMs: number, toMs: number): readonly string[] {
  const found = new Map<string, string>();
  for (const entry of log.split(entryStart).reverse()) {
    const [, day, time] = entryTime.exec(entry) ?? [];
    const atMs = Date.parse(`${day}T${time}`);
    if (atMs < fromMs) break;
    const place = /^\tat .*/m.exec(entry)?.[0];
    if (atMs <= toMs && place !== undefined && !found.has(place) && !expected.test(entry))
      found.set(place, firstLines(entry));
  }
  return [...found.values()].reverse();
}

const expected =
  /\.(?:Connect|Socket|TTransport|Rpc|Semantic|Analysis|Ddl|Alter|AlterJob|Parsing|MetaNotFound|InvalidConf)Exception:|: BE:\d+|Invalid port (?:0|-1)\b/;

const lackOfMemory =
  /^.*(?:OutOfMemoryError|insufficient memory|Could not reserve enough space|Cannot allocate memory).*$/m;

/** The cause of a frontend's end, in a sentence, and the lines that show it. */
export function causeOfEnd(how: string, log: string): string {
  const memory = lackOfMemory.exec(log);
  if (memory !== null) return `the frontend has run out of memory (${how}): ${cut(memory[0])}`;
  if (how === 'SIGKILL') return 'the frontend was killed (SIGKILL), most likely by the system, for lack of memory.';
  const entries = log.split(entryStart).slice(-3);
  const last = entries.findLastIndex((entry) => /^\tat /m.test(entry));
  const [before = '', thrown] = [entries[last - 1], entries[last]];
  // Some exceptions have no message, and their reason is logged just before.
  const reason = /^\S+ \S+ ERROR /.test(before) ? `${firstLines(before)}\n` : '';
  return `the frontend has ended (${how}). It printed last:\n${thrown === undefined ? lastLines(log) : reason + thrownIn(thrown)}`;
}

/** The script that starts a frontend prints lines before its first entry. */
function thrownIn(entry: string): string {
  const lines = entry.split('\n');
  const firstFrame = lines.findIndex((line) => line.startsWith('\tat '));
  return firstLines(lines.slice(Math.max(0, firstFrame - 2)).join('\n'));
}

function firstLines(entry: string): string {
  return entry.trimEnd().split('\n', excerptLimits.lines).map(cut).join('\n');
}

function lastLines(log: string): string {
  return log.trimEnd().split('\n').slice(-excerptLimits.lines).map(cut).join('\n');
}

function cut(line: string): string {
  return line.replaceAll('\t', '  ').slice(0, excerptLimits.characters);
}

function tailOf(file: number, from = 0): string {
  const { size } = fstatSync(file);
  const bytes = Buffer.alloc(Math.min(size - from, TAIL_BYTES));
  return bytes.toString('utf8', 0, readSync(file, bytes, 0, bytes.length, size - bytes.length));
}
