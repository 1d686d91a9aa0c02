/** What programs have printed, and how they have ended. */
import type { ChildProcess } from 'node:child_process';
import {
  appendFileSync,
  closeSync,
  existsSync,
  openSync,
  readFileSync,
  readSync,
  statSync,
  truncateSync,
} from 'node:fs';
import type { Readable, Writable } from 'node:stream';
import { lastCharacters } from '../../../reports/text.ts';
import { durations } from '../durations.ts';
import { lastMessages } from './quoting.ts';

/** A command that has been started. */
export interface Running {
  readonly input: Writable;
  readonly output: Readable;
  /** Resolves once all output has come: with how the command has failed, or with nothing after an exit code of 0. */
  readonly ended: Promise<CommandFailure | undefined>;
}

/** How a command has failed. The message follows its name in a sentence. */
export class CommandFailure extends Error {
  readonly exitCode: number | null | undefined;
  readonly errors: string;

  /**
   * @param exitCode null after a signal, and undefined if the command was never started.
   * @param errors the end of its standard error without secrets, where that is read apart from its output.
   */
  constructor(message: string, exitCode?: number | null, errors = '') {
    super(message);
    this.exitCode = exitCode;
    this.errors = errors;
  }

  /** The same failure in other words. */
  saying(message: string): CommandFailure {
    return new CommandFailure(message, this.exitCode, this.errors);
  }

  /** A shell ends with 126 or 127 if it cannot execute a program, or does not find it. */
  get couldNotRun(): boolean {
    return this.exitCode === undefined || this.exitCode === 126 || this.exitCode === 127;
  }
}

/** More than reports show, so that they never have a secret that the cut has halved. */
export const LONGEST_TAIL = 100_000;
/** About the longest string of Node.js. */
const LONGEST_LOG_MB = 536;
const LONGEST_OUTPUT_MB = 500;

/** The end of a log of any size. */
export function tailOf(file: string): string {
  if (!existsSync(file)) return '';
  const [handle, tail] = [openSync(file, 'r'), Buffer.alloc(LONGEST_TAIL)];
  try {
    const position = Math.max(0, statSync(file).size - tail.length);
    const text = tail.toString('utf8', 0, readSync(handle, tail, { position }));
    return position === 0 ? text : text.slice(text.trimEnd().indexOf('\n') + 1);
  } finally {
    closeSync(handle);
  }
}

/** Keeps the logs of programs from filling the disk. The programs must have opened them for appending. */
export class Logs {
  readonly #files = new Set<string>();
  readonly #cut = new Set<string>();
  #timer: NodeJS.Timeout | undefined;

  /** Opens a log for a program, and watches its size from now on. */
  open(file: string): number {
    this.#files.add(file);
    this.#timer ??= setInterval(() => this.#cutLongOnes(), durations.host.logPollMs).unref();
    return openSync(file, 'a', 0o600);
  }

  /** @throws Error if the log is too long for a string, or has been. */
  whole(file: string): string {
    if (!this.#cut.has(file) && !isTooLong(file)) return existsSync(file) ? readFileSync(file, 'utf8') : '';
    throw new Error(`${file} has more than the ${LONGEST_LOG_MB} MB that log() can return; lower the log level`);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #cutLongOnes(): void {
    for (const file of [...this.#files].filter(isTooLong)) {
      const tail = tailOf(file);
      this.#cut.add(file);
      truncateSync(file);
      appendFileSync(file, tail);
    }
  }
}

const isTooLong = (file: string): boolean =>
  (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > LONGEST_LOG_MB * 1e6;

/** A program has printed more than a string can hold. The message follows its name in a sentence. */
export class EndlessOutput extends Error {}

/** @throws EndlessOutput after it has closed the stream, which ends most programs. */
export async function wholeOutput(stream: Readable, encoding: BufferEncoding = 'utf8'): Promise<string> {
  let printed = '';
  for await (const chunk of stream.setEncoding(encoding)) {
    printed += chunk;
    if (printed.length > LONGEST_OUTPUT_MB * 1e6) throw new EndlessOutput(`printed more than ${LONGEST_OUTPUT_MB} MB`);
  }
  return printed;
}

/** The end of an output of any length. */
export async function endOfOutput(stream: Readable): Promise<string> {
  let printed = '';
  for await (const chunk of stream.setEncoding('utf8')) printed = `${printed}${chunk}`.slice(-LONGEST_TAIL);
  return printed;
}

/** How a process has ended, to follow its name in a sentence. */
export function endOf({ exitCode, signalCode }: ChildProcess): string {
  return signalCode === null ? `ended with exit code ${exitCode}` : `was ended by ${signalCode}`;
}

/** The end of a program's output, to be appended to a sentence. */
export function lastLines(output: string): string {
  const end = lastCharacters(lastMessages(lastCharacters(output, LONGEST_TAIL)).join(' | '), 800);
  return end === '' ? '' : `: ${end}`;
}

/** Whether there is a process, and it has not ended. */
export function isRunning(child: ChildProcess | undefined): boolean {
  return child?.exitCode === null && child.signalCode === null;
}
