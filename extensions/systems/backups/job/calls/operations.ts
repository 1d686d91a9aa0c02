/**
 * Translates an intercepted system call of a backup job, such as `openat` or `unlink`, into the file operation that it
 * is about to make, such as creating or removing a path. It also lists the calls that change, open and read files.
 */

import { constants } from 'node:fs';
import type { HeldCall, Resolved } from './gate.ts';
import type { CallName, Watch } from './relay.ts';

/** A change or sync of one file, by its absolute path. */
export interface FileOperation {
  readonly verb: 'create' | 'overwrite' | 'write' | 'truncate' | 'sync' | 'mkdir' | 'remove' | 'rename' | 'link';
  readonly path: string;
  /** The old name of a file that is renamed. */
  readonly from?: string;
}

const CHANGING_FLAGS = constants.O_CREAT | constants.O_TRUNC;

/** Says whether something is at a path. */
type Exists = (path: string) => boolean;

/** Gives nothing for a call that would change nothing, such as the removal of a file that is not there. */
type Reader = (call: HeldCall, exists: Exists) => FileOperation | undefined;

const onDescriptor =
  (verb: FileOperation['verb']): Reader =>
  (call) => ({ verb, path: call.fileOf(0) });

const onName =
  (verb: 'mkdir' | 'remove' | 'link', nth: number, folder?: number): Reader =>
  (call, exists) => {
    const { path } = call.pathOf(nth, folder, 'kept');
    return exists(path) === (verb === 'remove') ? { verb, path } : undefined;
  };

function opening(flags: number, resolve: () => Resolved, exists: Exists): FileOperation | undefined {
  if ((flags & CHANGING_FLAGS) === 0) return undefined;
  const { path } = resolve();
  if (!exists(path)) return flags & constants.O_CREAT ? { verb: 'create', path } : undefined;
  return flags & constants.O_TRUNC && !(flags & constants.O_EXCL) ? { verb: 'overwrite', path } : undefined;
}

function renaming(from: Resolved, to: Resolved): FileOperation {
  return { verb: 'rename', from: from.path, path: to.path };
}

const renamingAt: Reader = (call) => renaming(call.pathOf(1, 0, 'kept'), call.pathOf(3, 2, 'kept'));

const readers = new Map<CallName, Reader>([
  ['write', onDescriptor('write')],
  ['pwrite64', onDescriptor('write')],
  ['writev', onDescriptor('write')],
  ['pwritev', onDescriptor('write')],
  ['pwritev2', onDescriptor('write')],
  ['fallocate', onDescriptor('write')],
  ['ftruncate', onDescriptor('truncate')],
  ['truncate', (call) => ({ verb: 'truncate', path: call.pathOf(0, undefined, 'followed').path })],
  ['fsync', onDescriptor('sync')],
  ['fdatasync', onDescriptor('sync')],
  ['syncfs', onDescriptor('sync')],
  ['open', (call, exists) => opening(call.number(1), () => openedBy(call), exists)],
  ['openat', (call, exists) => opening(call.number(2), () => openedBy(call), exists)],
  ['creat', (call, exists) => opening(CHANGING_FLAGS, () => openedBy(call), exists)],
  ['mkdir', onName('mkdir', 0)],
  ['mkdirat', onName('mkdir', 1, 0)],
  ['rmdir', onName('remove', 0)],
  ['unlink', onName('remove', 0)],
  ['unlinkat', onName('remove', 1, 0)],
  ['link', onName('link', 1)],
  ['linkat', onName('link', 3, 2)],
  ['symlink', onName('link', 1)],
  ['symlinkat', onName('link', 2, 1)],
  ['rename', (call) => renaming(call.pathOf(0, undefined, 'kept'), call.pathOf(1, undefined, 'kept'))],
  ['renameat', renamingAt],
  ['renameat2', renamingAt],
]);

/** The calls that change or sync files. */
export const changingCalls: Watch = { calls: [...readers.keys()], openFlags: CHANGING_FLAGS };

/** The calls that open files. */
export const openingCalls: Watch = { calls: ['open', 'openat'] };

/** The calls that read files. */
export const readingCalls: Watch = { calls: ['read', 'pread64', 'readv'] };

/** The file that a call opens. */
export function openedBy(call: HeldCall): Resolved {
  return call.name === 'openat' ? call.pathOf(1, 0, 'followed') : call.pathOf(0, undefined, 'followed');
}

/** What one of {@link changingCalls} is about to do. */
export function operationOf(call: HeldCall, exists: Exists): FileOperation | undefined {
  return readers.get(call.name)?.(call, exists);
}
