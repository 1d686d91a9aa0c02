import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { TargetError, type TargetFault } from '../adapter.ts';
import { createLineReader } from './lines.ts';
import { endWithUs } from './processGroups.ts';

/** A running program with which lines are exchanged. */
export interface Program {
  /**
   * Sends a line and waits for the next one.
   *
   * @throws TargetError when the program ends, is silent for longer than `timeoutMs`, or writes what nobody asked for; it is
   * ended then, and every further call fails in the same way.
   */
  exchange(line: string, timeoutMs: number): Promise<string>;
  /** Ends the program because of something that it said, and gives the error for it. */
  giveUp(fault: TargetFault, message: string): TargetError;
  /** Closes its input and waits until it has ended; one that does not is killed. */
  close(): Promise<void>;
}

/** An answer may be long, but not without end. */
const MOST_CHARACTERS = 16 * 1024 * 1024;
/** How much of what the program says on standard error is kept, and how many lines of it are told. */
const KEPT_CHARACTERS = 8_000;
const TOLD_LINES = 4;
/** How long a program may take to end after its input has, and what it has written to arrive after its end. */
const PATIENCE_MS = 1_000;
const REST_MS = 200;

interface Waiting {
  readonly resolve: (line: string) => void;
  readonly reject: (error: TargetError) => void;
  readonly request: string;
}

/**
 * Starts a program without a shell, in a process group of its own.
 *
 * @param argv the program and its arguments.
 * @param env its environment.
 * @throws TargetError when the system refuses at once to start it.
 */
export function startProgram([file = '', ...args]: readonly string[], env: NodeJS.ProcessEnv): Program {
  // Windows has no groups. There a detached program would get a console window, and outlive this process.
  const detached = process.platform !== 'win32';
  try {
    return new RunningProgram(file, spawn(file, args, { env, stdio: 'pipe', detached }));
  } catch (error) {
    // Node.js throws some failures instead of emitting them, such as that of a batch file on Windows.
    throw error instanceof Error ? new TargetError('unreachable', notStarted(file, error)) : error;
  }
}

function notStarted(file: string, { message }: Error): string {
  return `${file} cannot be started (${message}); check the path and the permissions`;
}

class RunningProgram implements Program {
  readonly #file: string;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #endGroup: () => void;
  readonly #ended: Promise<void>;
  #said = '';
  #failure: TargetError | undefined;
  #waiting: Waiting | undefined;
  #limit: { readonly timeoutMs: number; readonly timer: NodeJS.Timeout } | undefined;

  constructor(file: string, child: ChildProcessWithoutNullStreams) {
    this.#file = file;
    this.#child = child;
    this.#endGroup = endWithUs(child);
    this.#ended = new Promise((resolve) => {
      child.on('error', (error) => {
        this.giveUp('unreachable', notStarted(file, error));
        resolve();
      });
      child.on('exit', (code, signal) => {
        const end = (): void => {
          this.giveUp(
            'disconnected',
            `the program has ended ${signal === null ? `with exit code ${code}` : `by ${signal}`}`,
          );
          resolve();
        };
        // What it wrote last is still on its way; who inherited its output may keep that open for ever.
        const timer = setTimeout(end, REST_MS);
        child.on('close', () => {
          clearTimeout(timer);
          end();
        });
      });
    });
    // A program that has ended does not read any more; its end is told by the events above.
    child.stdin.on('error', () => undefined);
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#said = (this.#said + text).slice(-KEPT_CHARACTERS);
    });
    this.#readLines();
  }

  exchange(line: string, timeoutMs: number): Promise<string> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#waiting = { resolve, reject, request: line };
      this.#child.stdin.write(`${line}\n`);
      this.#startLimit(timeoutMs);
    });
  }

  giveUp(fault: TargetFault, message: string): TargetError {
    if (this.#failure !== undefined) return this.#failure;
    const failure = new TargetError(fault, `${message}${this.#lastWords()}`);
    this.#failure = failure;
    this.#endGroup();
    const waiting = this.#takeWaiting();
    waiting?.reject(failure);
    return failure;
  }

  async close(): Promise<void> {
    this.#child.stdin.end();
    const timer = setTimeout(this.#endGroup, PATIENCE_MS);
    await this.#ended;
    clearTimeout(timer);
    this.#endGroup();
  }

  /** One timer serves all requests, since a new one for each costs more than many an answer. The program keeps this process alive. */
  #startLimit(timeoutMs: number): void {
    if (this.#limit?.timeoutMs === timeoutMs) return void this.#limit.timer.refresh();
    clearTimeout(this.#limit?.timer);
    this.#limit = { timeoutMs, timer: setTimeout(() => this.#giveUpWaiting(timeoutMs), timeoutMs).unref() };
  }

  #giveUpWaiting(timeoutMs: number): void {
    if (this.#waiting === undefined) return;
    const request = this.#waiting.request.slice(0, 200);
    const more = 'TABLETPROOF_STDIO_TIMEOUT_MS gives a slow program more time';
    this.giveUp('timeout', `the program gave no answer within ${timeoutMs / 1000} s to ${request} (${more})`);
  }

  #readLines(): void {
    const reader = createLineReader();
    this.#child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      for (const line of reader.take(chunk)) this.#take(line);
      if (reader.pending > MOST_CHARACTERS)
        this.giveUp('nonsense', `the program wrote a line of more than ${MOST_CHARACTERS} characters`);
    });
  }

  #take(line: string): void {
    const waiting = this.#takeWaiting();
    // This may be the true answer, after a log line that was taken for it. That one gets the time to be blamed first.
    if (waiting === undefined) setImmediate(() => this.giveUp('nonsense', strayLine('nobody had asked for', line)));
    else waiting.resolve(line);
  }

  #takeWaiting(): Waiting | undefined {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    return waiting;
  }

  #lastWords(): string {
    const lines = this.#said.split('\n').filter((line) => line.trim() !== '');
    return lines.length === 0
      ? ''
      : `; on standard error ${this.#file} said last: ${lines.slice(-TOLD_LINES).join(' | ')}`;
  }
}

/** What is said of a line that is no answer, such as a note for somebody who reads along. */
export function strayLine(why: string, line: string): string {
  const told = line.length > 200 ? `${line.slice(0, 200)}...` : line;
  return `the program wrote what ${why}: ${told} (standard output is for answers only, log lines and notes belong on standard error)`;
}
