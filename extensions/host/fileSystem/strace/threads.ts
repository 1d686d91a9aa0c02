/**
 * Tracks the open file descriptors and the working directory of each thread while a trace of strace is interpreted, so
 * that the descriptors and relative paths in its system calls can be resolved.
 */

import { posix } from 'node:path';
import { type Call, numberIn, textOf } from './calls.ts';

/** An open file. Descriptors that were duplicated or inherited share it. */
export interface OpenFile {
  /** Undefined for a file outside the recorded folder. */
  readonly inode: number | undefined;
  position: number;
  appends: boolean;
  /** Whether it was opened with `O_SYNC` or `O_DSYNC`. */
  readonly syncsWrites: boolean;
}

/** What a thread shares with others, or gets a copy of. */
export interface Thread {
  /** A closed descriptor stays here until its number is used again. The path that strace prints tells whether it is current. */
  readonly files: Map<number, OpenFile | undefined>;
  readonly context: { directory: string; umask: number };
}

/** The threads of a trace by their ids. */
export class Threads {
  private readonly directory: string;
  private readonly isPartial: boolean;
  readonly #threads = new Map<number, Thread>();

  /**
   * @param directory where the recorded commands start.
   * @param isPartial the trace lacks the starts of threads, so all those of a program are taken to share their files.
   */
  constructor(directory: string, isPartial = false) {
    this.directory = directory;
    this.isPartial = isPartial;
  }

  of({ thread: own, place }: Call): Thread {
    const id = this.isPartial ? place.program : own;
    const thread = this.#threads.get(id) ?? { files: new Map(), context: { directory: this.directory, umask: 0o022 } };
    this.#threads.set(id, thread);
    return thread;
  }

  clone(call: Call): void {
    const { files, context } = this.of(call);
    const flags = call.args.join();
    this.#threads.set(Number.parseInt(call.result, 10), {
      files: flags.includes('CLONE_FILES') ? files : new Map(files),
      context: flags.includes('CLONE_FS') ? context : { ...context },
    });
  }

  /**
   * Takes a call that makes a pipe, a socket or the like. Reads have no path in a trace, so those of the new descriptor
   * would otherwise move the position of the file that had its number before.
   */
  renumber(call: Call): void {
    const made = /^(pipe|socketpair)/.test(call.name) ? call.args.join() : call.result;
    for (const [, number] of made.matchAll(/(\d+)</g)) this.of(call).files.delete(Number(number));
  }

  /** Takes a call that duplicates a descriptor, or changes its position or flags. */
  followDescriptor(call: Call): void {
    const { name, args, result } = call;
    const { files } = this.of(call);
    const file = files.get(numberIn(args[0]));
    const value = numberIn(result);
    if (name.startsWith('dup') || args[1]?.startsWith('F_DUPFD')) files.set(value, file);
    else if (file && name === 'lseek') file.position = value;
    else if (file && name.startsWith('read')) file.position += value;
    else if (file && args[1] === 'F_SETFL') file.appends = args.join().includes('O_APPEND');
  }

  /**
   * The absolute form of the nth path that a call was given. A call such as `renameat` has a descriptor before each
   * path, and an empty path means that descriptor itself.
   */
  pathIn(call: Call, nth = 0): string {
    const { context } = this.of(call);
    const places = call.args.flatMap((argument, index) => (argument.startsWith('"') ? index : []));
    const place = places[nth] ?? 1;
    const before = call.args[place - 1] ?? '';
    const descriptor = before.startsWith('"') ? undefined : textOf(before);
    if (descriptor !== undefined && before.startsWith('AT_FDCWD')) context.directory = descriptor;
    return posix.resolve(descriptor ?? context.directory, textOf(call.args[place]) ?? '');
  }
}
