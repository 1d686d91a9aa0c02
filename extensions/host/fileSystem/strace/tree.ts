/**
 * Tracks the names and file lengths in a folder while a trace of strace is interpreted, so that the paths in its system
 * calls can be resolved as the kernel did.
 */

import { posix } from 'node:path';
import { type Change, emptyInode, type Image, type Inode, ROOT } from '../recording.ts';

const MOST_SYMLINKS = 40;

/** A name in the folder, which need not exist. The folder itself has the name `.`. */
export interface Location {
  readonly folder: number;
  readonly name: string;
  /** Relative to the recorded folder. */
  readonly path: string;
  readonly inode: number | undefined;
}

/** Follows the changes of a folder, without its data. */
export class Tree {
  private readonly roots: readonly string[];
  /** The image before the run, to which the inodes that the run creates are added. */
  readonly inodes: Map<number, Inode>;
  readonly #entries = new Map<number, Map<string, number>>();
  readonly #sizes = new Map<number, number>();
  #next: number;

  /** @param roots the absolute paths by which programs know the folder. */
  constructor(before: Image, roots: readonly string[]) {
    this.roots = roots;
    this.inodes = new Map(before);
    this.#next = [...before.keys()].reduce((highest, number) => Math.max(highest, number), ROOT) + 1;
  }

  /** An absolute path as one relative to the folder; undefined if it lies outside. */
  relative(path: string): string | undefined {
    const root = this.roots.find((each) => `${path}/`.startsWith(`${each}/`));
    return root === undefined ? undefined : path.slice(root.length + 1) || '.';
  }

  /** Resolves an absolute path. Gives undefined if it leads out of the folder, or through a folder that is not known. */
  locate(absolute: string, followsLast = false, symlinksLeft = MOST_SYMLINKS): Location | undefined {
    const path = this.relative(posix.resolve(absolute));
    if (path === undefined || symlinksLeft === 0) return undefined;
    const names = path.split('/');
    let folder = ROOT;
    for (const [nth, name] of names.entries()) {
      const inode = name === '.' ? ROOT : this.#entriesOf(folder).get(name);
      const target = inode === undefined ? undefined : this.inodes.get(inode)?.target;
      const isLast = nth === names.length - 1;
      if (target && (followsLast || !isLast)) {
        const led = posix.resolve(this.roots[0] ?? '/', ...names.slice(0, nth), target, ...names.slice(nth + 1));
        return this.locate(led, followsLast, symlinksLeft - 1);
      }
      if (isLast) return { folder, name, path, inode };
      if (inode === undefined) break;
      folder = inode;
    }
    return undefined;
  }

  /** Adds an inode that has no name yet, and gives its number. */
  create(kind: Inode['kind'], mode: number, nowMs: number, target = ''): number {
    this.inodes.set(this.#next, { ...emptyInode(kind, mode, nowMs), target });
    return this.#next++;
  }

  sizeOf(inode: number): number {
    return this.#sizes.get(inode) ?? this.inodes.get(inode)?.size ?? 0;
  }

  apply(change: Change): void {
    if (change.kind === 'resize') this.#sizes.set(change.inode, change.size);
    if (change.kind === 'write')
      this.#sizes.set(change.inode, Math.max(this.sizeOf(change.inode), change.offset + change.data.length));
    for (const { folder, name, inode } of change.kind === 'names' ? change.entries : []) {
      if (inode === undefined) this.#entriesOf(folder).delete(name);
      else this.#entriesOf(folder).set(name, inode);
    }
  }

  #entriesOf(folder: number): Map<string, number> {
    const entries = this.#entries.get(folder) ?? new Map(this.inodes.get(folder)?.entries);
    this.#entries.set(folder, entries);
    return entries;
  }
}
