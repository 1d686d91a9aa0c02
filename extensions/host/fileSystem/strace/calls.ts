/** Reads the files that strace has written, with the options of `command.ts`, into whole system calls. */
import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { MOST_BYTES, TooMuchData } from '../pages.ts';
import type { CallPlace } from '../recording.ts';

/** One system call of one thread. */
export interface Call {
  readonly thread: number;
  readonly name: string;
  /** As strace prints them, but without the data of a write. */
  readonly args: readonly string[];
  /** What a write was given. */
  readonly data?: Buffer;
  /** Such as `3</path>` or `-1 EIO (Input/output error) (INJECTED)`. It is `?` if the thread was killed in the call. */
  readonly result: string;
  readonly beganMs: number;
  readonly endedMs: number;
  readonly place: CallPlace;
}

/** The calls that start a thread or process. */
export const cloneCalls: ReadonlySet<string> = new Set(['clone', 'clone3', 'fork', 'vfork']);
/** The calls beside `open` and `dup` that give out the number of a closed descriptor again, for something that is read. */
export const numberingCalls: readonly string[] = [
  ...['pipe', 'pipe2', 'socket', 'socketpair', 'accept', 'accept4', 'memfd_create', 'timerfd_create'],
  ...['eventfd', 'eventfd2', 'signalfd', 'signalfd4', 'inotify_init', 'inotify_init1'],
];
/** The calls that write data. */
export const writeCalls: ReadonlySet<string> = new Set(['write', 'writev', 'pwrite64', 'pwritev', 'pwritev2']);

const UNFINISHED = ' <unfinished ...>';
const CHUNK = 2 ** 20;
const NEWLINE = 10;

const bytesOf = (escaped: string): Buffer => Buffer.from(escaped.replaceAll('\\x', ''), 'hex');

/** The text of a string, or the path of a descriptor such as `3</path>`. Undefined for any other argument. */
export function textOf(argument: string | undefined): string | undefined {
  const escaped = /["<]([\\x0-9a-f]*)[">]/.exec(argument ?? '')?.[1];
  return escaped === undefined ? undefined : bytesOf(escaped).toString();
}

/** A trace may be larger than a string can be. Its last line may lack its end. */
function* linesOf(file: string): Generator<string> {
  if (!existsSync(file)) return;
  const handle = openSync(file, 'r');
  try {
    const buffer = Buffer.allocUnsafe(CHUNK);
    let begun = '';
    for (let length = readSync(handle, buffer); length > 0; length = readSync(handle, buffer)) {
      const chunk = buffer.subarray(0, length);
      let start = 0;
      for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
        yield begun + chunk.toString('latin1', start, end);
        begun = '';
        start = end + 1;
      }
      begun += chunk.toString('latin1', start);
    }
    if (begun !== '') yield begun + UNFINISHED;
  } finally {
    closeSync(handle);
  }
}

/** A call that has begun. */
interface Entered {
  readonly text: string;
  readonly beganMs: number;
}

/** Joins the two lines into which strace splits a call if another thread makes one meanwhile. */
class TraceReader {
  private readonly program: number;
  readonly calls: Call[] = [];
  readonly #entered = new Map<number, Entered>();
  readonly #counts = new Map<string, number>();
  #bytes = 0;
  /** Times never go back, so that sorting by them keeps the order of the lines. */
  #nowMs = 0;

  constructor(file: string, program: number) {
    this.program = program;
    for (const line of linesOf(file)) this.#take(line);
    for (const [thread, entered] of this.#entered) this.#add(thread, entered, '?');
  }

  #take(line: string): void {
    const [head, id, seconds] = /^(\d+) +(\d+\.\d+) /.exec(line) ?? [];
    if (head === undefined) return;
    const thread = Number(id);
    const text = line.slice(head.length);
    this.#nowMs = Math.max(this.#nowMs, 1000 * Number(seconds));
    const beganMs = this.#nowMs;
    if (text.startsWith('<... ')) {
      const entered = this.#entered.get(thread);
      this.#entered.delete(thread);
      if (entered) this.#end(thread, { ...entered, text: entered.text + text.slice(text.indexOf('>') + 1) });
    } else if (text.endsWith(UNFINISHED)) {
      this.#entered.set(thread, { text: text.slice(0, -UNFINISHED.length), beganMs });
    } else {
      this.#nowMs += 1000 * Number(/<(\d+\.\d+)>$/.exec(text.slice(-20))?.[1] ?? 0);
      this.#end(thread, { text, beganMs });
    }
  }

  #end(thread: number, { text, beganMs }: Entered): void {
    const equals = text.lastIndexOf(' = ');
    const called = text.slice(0, text.lastIndexOf(')', equals));
    const result = text.slice(equals + 3).replace(/ <\d+\.\d+>$/, '');
    if (equals >= 0) this.#add(thread, { text: called, beganMs }, result);
  }

  #add(thread: number, { text, beganMs }: Entered, result: string): void {
    const name = /^\w+(?=\()/.exec(text)?.[0];
    if (name === undefined) return;
    const nth = this.#count(`${thread} ${name}`);
    const inside = text.slice(name.length + 1);
    const parts = writeCalls.has(name) ? inside.split('"') : [inside];
    const args = parts
      .filter((_, index) => index % 2 === 0)
      .join('')
      .split(', ');
    const path = textOf(args.find((argument) => argument.startsWith('"')) ?? args[0]) ?? '';
    // Most writes of a server go to sockets.
    if (writeCalls.has(name) && !path.startsWith('/') && !result.includes('INJECTED')) return;
    const place = { program: this.program, call: name, nth, path, nthOnPath: this.#count(`${thread} ${name} ${path}`) };
    const call = { thread, name, args, result, beganMs, endedMs: this.#nowMs, place };
    if (!writeCalls.has(name)) {
      this.calls.push(call);
      return;
    }
    const data = Buffer.concat(parts.filter((_, index) => index % 2 === 1).map(bytesOf));
    this.#bytes += data.length;
    if (this.#bytes > MOST_BYTES) throw new TooMuchData('the recording');
    this.calls.push({ ...call, data });
  }

  #count(key: string): number {
    const count = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, count);
    return count;
  }
}

/**
 * The calls of some traces in the order in which they took effect. That is when they ended, but a child may run
 * before its `clone` has returned.
 *
 * @throws TooMuchData
 */
export function readCalls(files: readonly string[]): readonly Call[] {
  const effectiveMs = ({ name, beganMs, endedMs }: Call): number => (cloneCalls.has(name) ? beganMs : endedMs);
  return files
    .flatMap((file, nth) => new TraceReader(file, nth).calls)
    .sort((one, other) => effectiveMs(one) - effectiveMs(other));
}

/** The number with which an argument or a result begins. The arguments and the result of a read are printed in hexadecimal. */
export const numberIn = (argument: string | undefined): number => Number(/^-?\w+/.exec(argument ?? '')?.[0]);

/** The mode among the arguments of a call. */
export const modeIn = (call: Call): number =>
  Number.parseInt(/\b0[0-7]{2,}\b/.exec(call.args.join())?.[0] ?? '666', 8) & 0o7777;
