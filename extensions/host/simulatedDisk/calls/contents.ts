/** The system calls that open files, and that read, write and sync their data. They fail as they do on Linux. */

import { constants } from 'node:fs';
import { fail } from '../errors.ts';
import { demand, type File, kindOf } from '../tree.ts';
import { type Caller, type FileDescription, shownPath } from './caller.ts';
import { deviceAt, streamAt } from './devices.ts';
import { create, release } from './names.ts';

const { O_WRONLY, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DIRECTORY, O_NOFOLLOW } = constants;

const isWritable = (flags: number): boolean => (flags & (O_WRONLY | constants.O_RDWR)) !== 0;
const isReadable = (flags: number): boolean => (flags & O_WRONLY) === 0;

/** Whether each write is also a sync. */
export const syncsWrites = (flags: number): boolean => (flags & (constants.O_SYNC | constants.O_DSYNC)) !== 0;

export function open(caller: Caller, path: string, flags: number, mode: number): number {
  const stream = streamAt(caller, path);
  if (stream) return caller.add({ ...caller.find('/dev/null'), flags, device: stream, position: 0 });
  const has = (flag: number): boolean => (flags & flag) === flag;
  const location = caller.locate(path, (!has(O_NOFOLLOW) || path.endsWith('/')) && !has(O_CREAT | O_EXCL));
  const { file, name, endsWithSlash } = location;
  if (has(O_CREAT) && endsWithSlash && name !== '.' && name !== '..') fail('EISDIR');
  if (file === undefined) {
    if (!has(O_CREAT)) fail('ENOENT');
    return caller.add({ ...create(caller, 'create', location, 'file', mode), flags, device: undefined, position: 0 });
  }
  const kind = kindOf(file);
  const isChanging = isWritable(flags) || has(O_TRUNC);
  if (has(O_CREAT | O_EXCL)) fail('EEXIST');
  if (kind !== 'folder' && (has(O_DIRECTORY) || endsWithSlash)) fail('ENOTDIR');
  if (kind === 'symlink') fail('ELOOP');
  if (kind === 'folder' && (isChanging || has(O_CREAT))) fail('EISDIR');
  demand(file, (isReadable(flags) ? constants.R_OK : 0) | (isChanging ? constants.W_OK : 0));
  const { real } = file.volume.status(file.number);
  const device = real && deviceAt(caller, real.path, real.type);
  file.volume.load(file.number);
  if (has(O_TRUNC) && device === undefined) resize(caller, 'open', file, 0, 'O_TRUNC');
  return caller.add({ ...file, flags, device, position: 0 });
}

export function close(caller: Caller, descriptor: number): void {
  const file = caller.described(descriptor);
  caller.openFiles.delete(descriptor);
  if (file.volume.status(file.number).names === 0) release(caller, file);
}

/** @param position is negative for the descriptor's own. */
export function read(caller: Caller, descriptor: number, into: Uint8Array, position: number): number {
  const file = caller.described(descriptor);
  if (!isReadable(file.flags)) fail('EBADF');
  if (file.device) return file.device.read(into);
  if (kindOf(file) === 'folder') fail('EISDIR');
  if (file.disk.refuses('read')) caller.refuse('read', file, 'EIO');
  const length = file.volume.read(file.number, position < 0 ? file.position : position, into);
  if (position < 0) file.position += length;
  return length;
}

/** Reads from the descriptor's position to the end of the file. */
export function readRest(caller: Caller, descriptor: number): Buffer {
  const { volume, number, position, device } = caller.described(descriptor);
  const buffer = Buffer.alloc(Math.max(0, volume.inode(number).size - position));
  if (device && device.read(new Uint8Array(1)) > 0) caller.process.refuse('reading an endless device to its end');
  return buffer.subarray(0, read(caller, descriptor, buffer, -1));
}

/** Gives the number of bytes written, which is less than all if the disk runs full. */
export function write(caller: Caller, descriptor: number, bytes: Uint8Array, position: number): number {
  const file = caller.described(descriptor);
  const { disk, volume, number: inode, flags } = file;
  if (!isWritable(flags)) fail('EBADF');
  file.device?.write(bytes);
  if (file.device || bytes.length === 0) return bytes.length;
  if (disk.refuses('write')) caller.refuse('write', file, 'EIO');
  const wanted = position < 0 ? file.position : position;
  const offset = flags & O_APPEND ? volume.inode(inode).size : wanted;
  const data = new Uint8Array(bytes.subarray(0, takeRoom(file, offset, bytes)));
  if (data.length === 0) caller.refuse('write', file, 'ENOSPC');
  if (position < 0) file.position = offset + data.length;
  const shown = `${shownPath(file)}, ${data.length} bytes at ${offset}`;
  caller.perform('write', file, { kind: 'write', inode, offset, data }, shown);
  if (syncsWrites(flags)) {
    if (disk.refuses('sync')) caller.refuse('O_SYNC', file, 'EIO', inode);
    caller.perform('O_SYNC', file, { kind: 'sync', inode, ofLastWrite: true });
  }
  return data.length;
}

/** Writes until all is written or an error comes. */
export function writeAll(caller: Caller, descriptor: number, bytes: Uint8Array): void {
  for (let done = 0; done < bytes.length;) done += write(caller, descriptor, bytes.subarray(done), -1);
}

export function truncate(caller: Caller, descriptor: number, size: number): void {
  const file = caller.described(descriptor);
  if (!isWritable(file.flags) || file.device) fail('EINVAL');
  resize(caller, 'ftruncate', file, size, `${size}`);
}

export function sync(caller: Caller, descriptor: number, name: 'fsync' | 'fdatasync'): void {
  const file = caller.described(descriptor);
  if (file.device) fail('EINVAL');
  if (file.disk.refuses('sync')) caller.refuse(name, file, 'EIO', file.number);
  caller.perform(name, file, { kind: 'sync', inode: file.number, isDataOnly: name === 'fdatasync' });
}

function resize(caller: Caller, name: string, file: File, size: number, shown: string): void {
  const { disk, volume, number: inode } = file;
  const oldSize = volume.inode(inode).size;
  if (size === oldSize) {
    // Only the file's time changes, which no crash depends on.
    volume.apply({ kind: 'resize', inode, size }, caller.nowMs);
    return;
  }
  caller.perform(name, file, { kind: 'resize', inode, size }, `${shownPath(file)}, ${shown}`);
  disk.freeBytes += Math.max(0, oldSize - size);
}

/** Takes the room that a write needs beyond its file's end, as far as there is any, and says how many of its bytes fit. */
function takeRoom({ disk, volume, number }: FileDescription, offset: number, { length }: Uint8Array): number {
  const overwritten = Math.min(length, Math.max(0, volume.inode(number).size - offset));
  const added = Math.min(length - overwritten, disk.freeBytes);
  disk.freeBytes -= added;
  return overwritten + added;
}
