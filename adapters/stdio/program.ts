import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { Breakdown, TargetError, type TargetFault } from '../adapter.ts';
import { LONGEST_TIMER_MS } from '../closing.ts';
import { stacksIn } from './lastWords.ts';
import { createLineReader } from './lines.ts';
import { endWithUs } from './processGroups.ts';
import { type Series, WITHHELD } from './series.ts';

/** A running program with which lines are exchanged. */
export interface Program {
  /**
   * Sends a line and waits for the next one.
   *
   * @throws TargetError when the program ends, is silent for longer than `timeoutMs`, or writes what nobody asked for; it is
   * ended then, and every further call fails in the same way.
   */
  exchange(line: string, timeoutMs: number): Promise<string>;
  /** Whether it is behind a relay, which `exchangeAll` needs. */
  readonly isRelayed: boolean;
  /** `exchange` for each line of a series. The answer to one that was not sent is undefined. */
  exchangeAll(series: Series, timeoutMs: number): readonly Promise<string | undefined>[];
  /** Ends the program because of something that it said, and gives the error for it. */
  giveUp(fault: TargetFault, message: string): TargetError;
  /** Whether it has ended by itself. */
  readonly hasDied: boolean;
  /** Gives up on a request that is stuck at this time, as `performance.now()` counts. */
  endBy(endMs: number): void;
  /** Closes its input and waits until it has ended; one that does not is killed. */
  close(): Promise<void>;
}

/** An answer may be long, but not without end. */
const MOST_CHARACTERS = 16 * 1024 * 1024;
/** How much of what the program says on standard error is kept, and how many lines of it are told. */
const KEPT_CHARACTERS = 8_000;
const TOLD_LINES = 4;
/** Once the time of the run is over, a request gets so long. */
const OVERTIME_MS = 2_000;
/** How long a program may take to end after its input has, and what it has written to arrive after its end. */
const PATIENCE_MS = 1_000;
const REST_MS = 200;

interface Waiting {
  readonly resolve: (line: string | undefined) => void;
  readonly reject: (error: TargetError) => void;
  readonly request: string;
}

/**
 * Starts a program without a shell, in a process group of its own.
 *
 * @param argv the program and its arguments.
 * @param env its environment.
 * @param withRelay whether it has a core of its own, on which it can work ahead.
 * @throws TargetError when the system refuses at once to start it.
 */
export function startProgram(
  [file = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  withRelay = false,
): Program {
  // Windows has no groups. There a detached program would get a console window, and outlive this process.
  const detached = process.platform !== 'win32';
  try {
    const child = spawn(file, args, { env, stdio: 'pipe', detached });
    return new RunningProgram(file, child, withRelay && detached ? startRelay(child) : undefined);
  } catch (error) {
    // Node.js throws some failures instead of emitting them, such as that of a batch file on Windows.
    throw error instanceof Error ? new TargetError('unreachable', notStarted(file, error)) : error;
  }
}

/** Where requests go, and where answers come from. */
interface Pipes {
  readonly stdin: Writable;
  readonly stdout: Readable;
}

/** Hands the program's input and output to `relay.ts`. There is none where the kit runs from its sources, or no process can start. */
function startRelay(child: ChildProcessWithoutNullStreams): Pipes | undefined {
  const file = fileURLToPath(new URL('./relay.js', import.meta.url));
  if (child.pid === undefined || !existsSync(file)) return undefined;
  const relay = spawn(process.execPath, [file], {
    env: { ...process.env, NODE_OPTIONS: undefined, NODE_EXTRA_CA_CERTS: undefined },
    stdio: ['pipe', 'pipe', 'ignore', child.stdin, child.stdout],
    // Ctrl-C is for the kit, which may still finish its scenario.
    detached: true,
  }).on('error', () => undefined);
  const { pid, stdin, stdout } = relay;
  if (pid === undefined || stdin === null || stdout === null) return undefined;
  child.stdin.destroy();
  child.stdout.destroy();
  return { stdin, stdout };
}

function notStarted(file: string, { message }: Error): string {
  return `${file} cannot be started (${message}); check the path and the permissions`;
}

class RunningProgram implements Program {
  readonly isRelayed: boolean;
  readonly #file: string;
  readonly #pipes: Pipes;
  readonly #endGroup: () => void;
  readonly #ended: Promise<void>;
  #said = '';
  #overtime: NodeJS.Timeout | undefined;
  #failure: TargetError | undefined;
  readonly #waiting: Waiting[] = [];
  #limit: { readonly timeoutMs: number; readonly timer: NodeJS.Timeout } | undefined;

  constructor(file: string, child: ChildProcessWithoutNullStreams, relay: Pipes | undefined) {
    this.#file = file;
    this.#pipes = relay ?? child;
    this.isRelayed = relay !== undefined;
    const closed = Promise.allSettled([once(child, 'close'), once(this.#pipes.stdout, 'close')]);
    this.#endGroup = endWithUs(child);
    this.#ended = new Promise((resolve) => {
      child.on('error', (error) => {
        this.giveUp('unreachable', notStarted(file, error));
        resolve();
      });
      child.on('exit', (code, signal) => {
        const end = (): void => {
          this.#fail(this.#death(signal === null ? `with exit code ${code}` : `by ${signal}`));
          resolve();
        };
        // What it wrote last is still on its way; who inherited its output may keep that open for ever.
        const timer = setTimeout(end, REST_MS);
        void closed.then(() => {
          clearTimeout(timer);
          end();
        });
      });
    });
    // A program that has ended does not read any more; its end is told by the events above.
    this.#pipes.stdin.on('error', () => undefined);
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#said = (this.#said + text).slice(-KEPT_CHARACTERS);
    });
    this.#readLines();
  }

  async exchange(line: string, timeoutMs: number): Promise<string> {
    const [answer] = this.exchangeAll({ lines: [line], changesLeft: 0 }, timeoutMs);
    return (await answer) ?? '';
  }

  exchangeAll(series: Series, timeoutMs: number): readonly Promise<string | undefined>[] {
    if (this.#failure !== undefined) return [Promise.reject(this.#failure)];
    this.#pipes.stdin.write(`${this.isRelayed ? JSON.stringify(series) : series.lines[0]}\n`);
    this.#startLimit(timeoutMs);
    return series.lines.map(
      (request) => new Promise((resolve, reject) => this.#waiting.push({ resolve, reject, request })),
    );
  }

  giveUp(fault: TargetFault, message: string): TargetError {
    return this.#fail(new TargetError(fault, `${message}${this.#lastWords()}`));
  }

  get hasDied(): boolean {
    return this.#failure instanceof Breakdown;
  }

  endBy(endMs: number): void {
    clearTimeout(this.#overtime);
    const leftMs = Math.max(0, endMs - performance.now());
    if (leftMs > LONGEST_TIMER_MS) return;
    const look = (before: Waiting | undefined): void => {
      const [waiting] = this.#waiting;
      if (waiting !== undefined && waiting === before)
        this.giveUp('timeout', `the time is over, and the program has not answered ${waiting.request.slice(0, 200)}`);
      else if (this.#failure === undefined) this.#overtime = setTimeout(look, OVERTIME_MS, waiting).unref();
    };
    this.#overtime = setTimeout(look, leftMs, undefined).unref();
  }

  #death(how: string): Breakdown {
    const stacks = stacksIn(this.#saidLines());
    return new Breakdown(`program ended ${how}`, `the program has ended ${how}${this.#lastWords()}`, stacks);
  }

  #fail(failure: TargetError): TargetError {
    if (this.#failure !== undefined) return this.#failure;
    this.#failure = failure;
    this.#endGroup();
    for (const { reject } of this.#waiting.splice(0)) reject(failure);
    return failure;
  }

  async close(): Promise<void> {
    this.#pipes.stdin.end();
    const timer = setTimeout(this.#endGroup, PATIENCE_MS);
    await this.#ended;
    clearTimeout(timer);
    this.#endGroup();
  }

  /** One timer serves all requests, since a new one for each costs more than many an answer. The program keeps this process alive. */
  #startLimit(timeoutMs: number): void {
    if (this.#limit?.timeoutMs === timeoutMs) return void this.#limit.timer.refresh();
    clearTimeout(this.#limit?.timer);
    // While this thread was busy with earlier answers, the awaited one may have arrived.
    const expire = () => setImmediate((waiting) => this.#giveUpWaiting(waiting, timeoutMs), this.#waiting[0]);
    this.#limit = { timeoutMs, timer: setTimeout(expire, timeoutMs).unref() };
  }

  #giveUpWaiting(waiting: Waiting | undefined, timeoutMs: number): void {
    if (waiting === undefined || waiting !== this.#waiting[0]) return;
    const request = waiting.request.slice(0, 200);
    const more = 'TABLETPROOF_STDIO_TIMEOUT_MS gives a slow program more time';
    this.giveUp('timeout', `the program gave no answer within ${timeoutMs / 1000} s to ${request} (${more})`);
  }

  #readLines(): void {
    const reader = createLineReader();
    this.#pipes.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      for (const line of reader.take(chunk)) this.#take(line);
      if (reader.pending > MOST_CHARACTERS)
        this.giveUp('nonsense', `the program wrote a line of more than ${MOST_CHARACTERS} characters`);
    });
  }

  #take(line: string): void {
    if (this.isRelayed && line === WITHHELD) {
      for (const { resolve } of this.#waiting.splice(0)) resolve(undefined);
      return;
    }
    const waiting = this.#waiting.shift();
    if (this.#waiting.length > 0) this.#limit?.timer.refresh();
    // This may be the true answer, after a log line that was taken for it. That one gets the time to be blamed first.
    if (waiting === undefined) setImmediate(() => this.giveUp('nonsense', strayLine('nobody had asked for', line)));
    else waiting.resolve(line);
  }

  #saidLines(): readonly string[] {
    return this.#said.split('\n').filter((line) => line.trim() !== '');
  }

  #lastWords(): string {
    const lines = this.#saidLines();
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
