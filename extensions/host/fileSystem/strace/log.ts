/**
 * Collects the operations on one folder while a trace is interpreted, and finds the files of that folder to which the
 * descriptors and paths of a system call refer.
 */

import type { Change, Image, Operation } from '../recording.ts';
import { type Call, numberIn, textOf } from './calls.ts';
import { type OpenFile, Threads } from './threads.ts';
import { type Location, Tree } from './tree.ts';

/** Where the traced programs ran. */
export interface Workplace {
  /** The folder before they started. */
  readonly before: Image;
  /** The absolute paths by which they know the folder: the one without symbolic links, and any others. */
  readonly paths: readonly string[];
  /** Their first working directory. */
  readonly directory: string;
  /** Only the calls on one path were recorded, and so none that starts a thread. */
  readonly isPartial?: boolean;
}

/** A file in the folder. */
export interface Subject {
  readonly inode: number;
  readonly path: string;
}

/** The file of a descriptor. */
export interface Described extends Subject {
  readonly file: OpenFile;
}

/** The operations so far, with the folder and the threads as those have left them. */
export class OperationLog {
  readonly tree: Tree;
  readonly threads: Threads;
  readonly operations: Operation[] = [];

  constructor({ before, paths, directory, isPartial }: Workplace) {
    this.tree = new Tree(before, paths);
    this.threads = new Threads(directory, isPartial);
  }

  /** @param shown what stands between the brackets in the text of the operation. */
  add(call: Call, path: string, shown: string, change: Change, name = call.name): void {
    const { beganMs, endedMs, place } = call;
    const plainName = name.replace(/(?<!cre)at2?$|64$/, '');
    const outcome = change.kind === 'failure' ? ` failed with ${change.error}` : '';
    this.operations.push({ ...change, beganMs, endedMs, path, text: `${plainName}(${shown})${outcome}`, place });
    this.tree.apply(change);
  }

  /** Undefined unless the descriptor's file lies in the folder. */
  described(call: Call, descriptor = call.args[0]): Described | undefined {
    const absolute = textOf(descriptor) ?? '';
    const path = this.tree.relative(absolute);
    if (path === undefined) return undefined;
    const { files } = this.threads.of(call);
    const known = files.get(numberIn(descriptor));
    if (known?.inode !== undefined) return { file: known, inode: known.inode, path };
    // The descriptor has come through a socket, or from a process that is not traced.
    const inode = this.tree.locate(absolute)?.inode;
    if (inode === undefined) return undefined;
    const file = { inode, position: this.tree.sizeOf(inode), appends: false, syncsWrites: false };
    files.set(numberIn(descriptor), file);
    return { file, inode, path };
  }

  /** The existing file that a call names, by a path or else by a descriptor. */
  subjectOf(call: Call, followsLast = true): Subject | undefined {
    if (!call.args.some((argument) => argument.startsWith('"\\'))) return this.described(call);
    const absolute = this.threads.pathIn(call);
    const descriptor = /^\/proc\/(?:self|\d+)\/fd\/(\d+)$/.exec(absolute)?.[1];
    const found =
      descriptor === undefined
        ? this.tree.locate(absolute, followsLast)
        : { inode: this.threads.of(call).files.get(Number(descriptor))?.inode, path: absolute };
    return found?.inode === undefined ? undefined : { inode: found.inode, path: found.path };
  }

  locate(call: Call, nth = 0): Location | undefined {
    return this.tree.locate(this.threads.pathIn(call, nth));
  }

  /** The paths in the folder that a call names. */
  pathsOf(call: Call): readonly string[] {
    const strings = call.args.filter((argument) => argument.startsWith('"'));
    const absolute = strings.length > 0 ? strings.map((_, nth) => this.threads.pathIn(call, nth)) : [call.place.path];
    return absolute.flatMap((path) => this.tree.relative(path) ?? []);
  }
}
