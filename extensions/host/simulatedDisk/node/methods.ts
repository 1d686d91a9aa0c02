/** The methods of Node's native binding for files, each in its synchronous form. */

import { constants } from 'node:fs';
import { posix } from 'node:path';
import { chmod, chown, stat, statfs, typeOf, utimes } from '../calls/attributes.ts';
import type { Caller } from '../calls/caller.ts';
import { copyFile, listTree, makeFolders, makeUnique, removeTree, withFile } from '../calls/compound.ts';
import { close, open, read, readRest, sync, truncate, write, writeAll } from '../calls/contents.ts';
import { link, list, mkdir, readlink, rename, rmdir, symlink, unlink } from '../calls/names.ts';
import type { Access } from '../disk.ts';
import { naming, numberOf, unlessFailing } from '../errors.ts';
import { demand, type File, kindOf } from '../tree.ts';
import { promised, textOf } from './callers.ts';

/** Its first argument names the file. `isPromised` is true for a call from `node:fs/promises`. */
export interface Method {
  readonly access: Access;
  readonly takesDescriptor?: true;
  readonly run: (caller: Caller, args: readonly unknown[], isPromised: boolean) => unknown;
}

type Run<Subject> = (caller: Caller, subject: Subject, rest: readonly unknown[]) => unknown;

function onPath(syscall: string, access: Access, run: Run<string>): Method {
  return {
    access,
    run(caller, [given, ...rest]) {
      const path = textOf(given);
      return naming([syscall, path], () => run(caller, path, rest));
    },
  };
}

function onPaths(syscall: string, run: (caller: Caller, from: string, to: string, flags: number) => void): Method {
  return {
    access: 'write',
    run(caller, args) {
      const [from, to] = [textOf(args[0]), textOf(args[1])];
      naming([syscall, from, to], () => run(caller, from, to, typeof args[2] === 'number' ? args[2] : 0));
    },
  };
}

function onDescriptor(syscall: string, access: Access, run: Run<number>): Method {
  return {
    access,
    takesDescriptor: true,
    run: (caller, [descriptor, ...rest]) => naming([syscall], () => run(caller, Number(descriptor), rest)),
  };
}

/** A call that changes attributes has three forms: for a path, for a link itself, and for a descriptor. */
function formsOf(syscall: string, change: (caller: Caller, file: File, one: number, other: number) => void) {
  const run = (caller: Caller, file: File, [one, other]: readonly unknown[]): void =>
    change(caller, file, Number(one), Number(other));
  return {
    path: onPath(syscall, 'write', (caller, path, rest) => run(caller, caller.find(path), rest)),
    link: onPath(`l${syscall}`, 'write', (caller, path, rest) => run(caller, caller.find(path, false), rest)),
    descriptor: onDescriptor(`f${syscall}`, 'write', (caller, fd, rest) => run(caller, caller.described(fd), rest)),
  };
}

const encodingOf = (given: unknown): BufferEncoding =>
  typeof given === 'string' && Buffer.isEncoding(given) ? given : 'utf8';

function encoded(text: string, encoding: unknown): string | Buffer {
  if (encoding === 'buffer') return Buffer.from(text);
  return encodingOf(encoding) === 'utf8' ? text : Buffer.from(text).toString(encodingOf(encoding));
}

export function bytesOf(view: unknown, offset?: unknown, length?: unknown): Uint8Array {
  if (!ArrayBuffer.isView(view)) throw new TypeError('Node.js has passed no buffer');
  const from = Number(offset ?? 0);
  return new Uint8Array(view.buffer, view.byteOffset + from, Number(length ?? view.byteLength - from));
}

const allBytesOf = (views: unknown): Uint8Array[] => (Array.isArray(views) ? views.map((view) => bytesOf(view)) : []);

function positionOf(given: unknown): number {
  return typeof given === 'bigint' || Number.isSafeInteger(given) ? Number(given) : -1;
}

const descriptorOrPath = (file: unknown): number | string => (typeof file === 'number' ? file : textOf(file));

function fields(numbers: readonly number[], asBigInt: unknown): Float64Array | BigInt64Array {
  return asBigInt ? BigInt64Array.from(numbers, BigInt) : Float64Array.from(numbers);
}

function statOf(syscall: 'stat' | 'lstat'): Method {
  return onPath(syscall, 'look', (caller, path, [asBigInt, , throwsIfMissing]) => {
    const find = (): File => caller.find(path, syscall === 'stat');
    const missing = syscall === 'stat' ? ['ENOENT', 'ENOTDIR'] : ['ENOENT'];
    const file = throwsIfMissing === false ? unlessFailing(find, ...missing) : find();
    return file && fields(stat(file), asBigInt);
  });
}

/** The numbers by which libuv gives the types of a folder's entries, from 1 on. */
const ENTRY_TYPES = (['S_IFREG', 'S_IFDIR', 'S_IFLNK', 'S_IFIFO', 'S_IFSOCK', 'S_IFCHR', 'S_IFBLK'] as const).map(
  (type) => constants[type],
);

const entryTypeOf = (file: File): number => ENTRY_TYPES.indexOf(typeOf(file)) + 1;

/** What `node:fs/promises` needs of a native `FileHandle`. */
function handleOf(caller: Caller, fd: number): object {
  const closeSync = (): void => naming(['close'], () => close(caller, fd));
  return {
    fd,
    closeSync,
    close: () => promised(caller, { file: fd, access: 'look', run: closeSync }),
    getAsyncId: () => 0,
  };
}

function readInto(caller: Caller, descriptor: number, buffers: readonly Uint8Array[], position: number): number {
  const all = new Uint8Array(buffers.reduce((sum, { length }) => sum + length, 0));
  const length = read(caller, descriptor, all, position);
  let done = 0;
  for (const buffer of buffers) {
    buffer.set(all.subarray(done, Math.min(length, done + buffer.length)));
    done += buffer.length;
  }
  return length;
}

const [modes, owners, times] = [formsOf('chmod', chmod), formsOf('chown', chown), formsOf('utime', utimes)];

export const methods: Readonly<Record<string, Method>> = {
  open: onPath('open', 'write', (caller, path, [flags, mode]) => open(caller, path, Number(flags), Number(mode))),
  openFileHandle: onPath('open', 'write', (caller, path, [flags, mode]) =>
    handleOf(caller, open(caller, path, Number(flags), Number(mode))),
  ),
  close: onDescriptor('close', 'look', close),
  read: onDescriptor('read', 'read', (caller, fd, [buffer, offset, length, position]) =>
    read(caller, fd, bytesOf(buffer, offset, length), positionOf(position)),
  ),
  readBuffers: onDescriptor('read', 'read', (caller, fd, [buffers, position]) =>
    readInto(caller, fd, allBytesOf(buffers), positionOf(position)),
  ),
  readFileUtf8: {
    access: 'read',
    run: (caller, [file, flags]) =>
      withFile(caller, descriptorOrPath(file), { flags: Number(flags) }, (fd) =>
        naming(['read'], () => readRest(caller, fd).toString()),
      ),
  },
  writeBuffer: onDescriptor('write', 'write', (caller, fd, [buffer, offset, length, position]) =>
    write(caller, fd, bytesOf(buffer, offset, length), positionOf(position)),
  ),
  writeBuffers: onDescriptor('write', 'write', (caller, fd, [buffers, position]) =>
    write(caller, fd, Buffer.concat(allBytesOf(buffers)), positionOf(position)),
  ),
  writeString: onDescriptor('write', 'write', (caller, fd, [text, position, encoding]) =>
    write(caller, fd, Buffer.from(String(text), encodingOf(encoding)), positionOf(position)),
  ),
  writeFileUtf8: {
    access: 'write',
    run: (caller, [file, text, flags, mode]) =>
      withFile(caller, descriptorOrPath(file), { flags: Number(flags), mode: Number(mode) }, (fd) =>
        naming(['write'], () => writeAll(caller, fd, Buffer.from(String(text)))),
      ),
  },
  ftruncate: onDescriptor('ftruncate', 'write', (caller, fd, [size]) => truncate(caller, fd, Number(size))),
  fsync: onDescriptor('fsync', 'sync', (caller, fd) => sync(caller, fd, 'fsync')),
  fdatasync: onDescriptor('fdatasync', 'sync', (caller, fd) => sync(caller, fd, 'fdatasync')),
  copyFile: onPaths('copyfile', copyFile),

  rename: onPaths('rename', rename),
  link: onPaths('link', link),
  symlink: onPaths('symlink', symlink),
  unlink: onPath('unlink', 'write', unlink),
  rmdir: onPath('rmdir', 'write', rmdir),
  rmSync: onPath('rm', 'write', removeTree),
  mkdir: onPath('mkdir', 'write', (caller, path, [mode, isRecursive]) =>
    (isRecursive ? makeFolders : mkdir)(caller, path, Number(mode)),
  ),
  mkdtemp: {
    access: 'write',
    run: (caller, [prefix, encoding]) =>
      makeUnique(caller, 'mkdtemp', textOf(prefix), (path) => {
        mkdir(caller, path, 0o700);
        return encoded(path, encoding);
      }),
  },
  mkstemp: {
    access: 'write',
    run: (caller, [prefix, encoding], isPromised) =>
      makeUnique(caller, 'mkstemp', textOf(prefix), (path) => {
        const fd = open(caller, path, constants.O_RDWR | constants.O_CREAT | constants.O_EXCL, 0o600);
        return [encoded(path, encoding), isPromised ? handleOf(caller, fd) : fd];
      }),
  },
  readlink: onPath('readlink', 'look', (caller, path, [encoding]) => encoded(readlink(caller, path), encoding)),
  realpath: onPath('realpath', 'look', (caller, path, [encoding]) => encoded(caller.find(path).path, encoding)),
  readdir: onPath('scandir', 'look', (caller, path, [encoding, withTypes]) => {
    const entries = list(caller, path);
    const names = entries.map(([name]) => encoded(name, encoding));
    return withTypes ? [names, entries.map(([, file]) => entryTypeOf(file))] : names;
  }),
  readdirRecursive: onPath('scandir', 'look', (caller, root, [encoding, withTypes]) => {
    const listings = listTree(caller, root);
    if (!withTypes)
      return listings.flatMap(({ path, entries }) =>
        entries.map(([name]) => encoded(posix.join(path, name), encoding)),
      );
    const all = listings.flatMap(({ entries }) => entries);
    return [
      all.map(([name]) => encoded(name, encoding)),
      all.map(([, file]) => entryTypeOf(file)),
      listings.map(({ entries }) => entries.length),
      listings.map(({ path }) => encoded(path, encoding)),
    ];
  }),

  stat: statOf('stat'),
  lstat: statOf('lstat'),
  fstat: onDescriptor('fstat', 'look', (caller, fd, [asBigInt]) => fields(stat(caller.described(fd)), asBigInt)),
  statfs: onPath('statfs', 'look', (caller, path, [asBigInt]) => fields(statfs(caller.find(path)), asBigInt)),
  access: onPath('access', 'look', (caller, path, [ways]) => demand(caller.find(path), Number(ways ?? 0))),
  existsSync: onPath('access', 'look', (caller, path) => unlessFailing(() => caller.find(path)) !== undefined),
  internalModuleStat: onPath('stat', 'look', (caller, path) => {
    const file = unlessFailing(() => caller.find(path));
    return file === undefined ? numberOf('ENOENT') : Number(kindOf(file) === 'folder');
  }),
  chmod: modes.path,
  fchmod: modes.descriptor,
  chown: owners.path,
  lchown: owners.link,
  fchown: owners.descriptor,
  utimes: times.path,
  lutimes: times.link,
  futimes: times.descriptor,
};
