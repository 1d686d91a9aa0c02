/** What Node.js and libuv make of several system calls in native code. A crash may come between any two of them. */

import { constants } from 'node:fs';
import { posix } from 'node:path';
import { fail, naming, unlessFailing } from '../errors.ts';
import { type File, kindOf } from '../tree.ts';
import { chmod, utimes } from './attributes.ts';
import type { Caller } from './caller.ts';
import { close, open, readRest, truncate, writeAll } from './contents.ts';
import { list, mkdir, rmdir, unlink } from './names.ts';

const { O_RDONLY, O_WRONLY, O_CREAT, O_EXCL, COPYFILE_EXCL, COPYFILE_FICLONE_FORCE } = constants;
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

/** Uses a descriptor, or opens a path for that time. */
export function withFile<Result>(
  caller: Caller,
  file: string | number,
  { flags, mode = 0o666 }: { readonly flags: number; readonly mode?: number },
  use: (descriptor: number) => Result,
): Result {
  if (typeof file === 'number') return use(file);
  return closing(
    caller,
    naming(['open', file], () => open(caller, file, flags, mode)),
    use,
  );
}

function closing<Result>(caller: Caller, descriptor: number, use: (descriptor: number) => Result): Result {
  try {
    return use(descriptor);
  } finally {
    close(caller, descriptor);
  }
}

/** Makes a folder with those above it, and gives the first that was missing. */
export function makeFolders(caller: Caller, path: string, mode: number): string | undefined {
  const isMade = (): boolean => {
    if (caller.locate(path).file === undefined) mkdir(caller, path, mode);
    else if (kindOf(caller.find(path)) === 'folder') return false;
    else fail('EEXIST');
    return true;
  };
  const above = posix.dirname(path);
  const isAboveMissing = path !== '' && unlessFailing(() => caller.locate(path), 'ENOENT') === undefined;
  const first = isAboveMissing && above !== path ? makeFolders(caller, above, mode) : undefined;
  return isMade() ? (first ?? path) : first;
}

/** Draws the last six letters of a name until `make` finds it free. */
export function makeUnique<Made>(caller: Caller, call: string, prefix: string, make: (path: string) => Made): Made {
  for (;;) {
    const letters = Array.from({ length: 6 }, () => LETTERS[caller.process.random.integer(0, LETTERS.length - 1)]);
    const path = prefix + letters.join('');
    const made = naming([call, path], () => unlessFailing(() => ({ value: make(path) }), 'EEXIST'));
    if (made) return made.value;
  }
}

/** Removes a file, or a folder with all that it holds. */
export function removeTree(caller: Caller, path: string): void {
  const file = unlessFailing(() => caller.find(path, false), 'ENOENT', 'ENOTDIR');
  if (file === undefined) return;
  if (kindOf(file) !== 'folder') {
    unlink(caller, path);
    return;
  }
  for (const [name] of list(caller, path)) removeTree(caller, `${path}/${name}`);
  rmdir(caller, path);
}

export function copyFile(caller: Caller, from: string, to: string, flags: number): void {
  closing(caller, open(caller, from, O_RDONLY, 0), (source) => {
    const original = caller.described(source);
    const { mode, modifiedMs } = original.volume.inode(original.number);
    closing(caller, open(caller, to, O_WRONLY | O_CREAT | (flags & COPYFILE_EXCL ? O_EXCL : 0), mode), (target) => {
      const copy = caller.described(target);
      if (copy.volume === original.volume && copy.number === original.number) return;
      try {
        truncate(caller, target, 0);
        if (copy.volume.inode(copy.number).mode !== mode) chmod(caller, copy, mode);
        // libuv sets the times first, so only an empty copy keeps them.
        utimes(caller, copy, modifiedMs / 1000, modifiedMs / 1000);
        if (flags & COPYFILE_FICLONE_FORCE) fail('ENOTSUP');
        writeAll(caller, target, readRest(caller, source));
      } catch (failure) {
        unlessFailing(() => unlink(caller, to));
        throw failure;
      }
    });
  });
}

/** A folder with what it holds. Its path is relative to where the listing began. */
export interface Listing {
  readonly path: string;
  readonly entries: readonly (readonly [string, File])[];
}

/** Lists a folder and all below it, level by level. It follows links to folders. */
export function listTree(caller: Caller, root: string): readonly Listing[] {
  const listings: Listing[] = [];
  const paths = [''];
  for (const path of paths) {
    const whole = path === '' ? root : posix.join(root, path);
    const entries = naming(['scandir', whole], () => list(caller, whole));
    listings.push({ path, entries });
    for (const [name] of entries) {
      const file = unlessFailing(() => caller.find(`${whole}/${name}`));
      if (file && kindOf(file) === 'folder') paths.push(posix.join(path, name));
    }
  }
  return listings;
}
