/** The system calls that show and change what is known about a file or a disk. */

import { constants } from 'node:fs';
import { PAGE } from '../../fileSystem/recording.ts';
import { fail } from '../errors.ts';
import { type File, kindOf } from '../tree.ts';
import { user } from '../volume.ts';
import type { Caller } from './caller.ts';

const TYPES = { file: constants.S_IFREG, folder: constants.S_IFDIR, symlink: constants.S_IFLNK };
/** What `statfs` shows: ext4, of the size of the kit's real disks. */
const DISK = { type: 0xef53, blocks: 2 ** 20, inodes: 2 ** 18 };
/** The number of a disk's own folder. Programs take 0 for a file system without numbers. */
const FIRST_INODE = 2;

/** The bits of a mode that say what kind of file it is. */
export function typeOf(file: File): number {
  return file.volume.status(file.number).real?.type ?? TYPES[kindOf(file)];
}

/** The fields of `struct stat`, in the order of Node's binding. Each time is given in seconds and nanoseconds. */
export function stat(file: File): readonly number[] {
  const { disk, volume, number } = file;
  const { kind, mode, size, pages, entries, target, modifiedMs } = volume.inode(number);
  const { names, uid, gid, accessedMs, changedMs, bornMs, real } = volume.status(number);
  const subfolders = entries.values().filter((child) => volume.inode(child).kind === 'folder');
  const links = kind === 'folder' && names > 0 ? 2 + [...subfolders].length : names;
  const bytes = { file: size, folder: PAGE, symlink: Buffer.byteLength(target) }[kind];
  const blocks = kind === 'folder' || real ? Math.ceil(bytes / PAGE) : pages.size;
  const [device, inode] = real ? [real.dev, real.ino] : [disk.device, number + FIRST_INODE];
  const times = [accessedMs, modifiedMs, changedMs, bornMs].flatMap(secondsAndNanoseconds);
  return [device, typeOf(file) | mode, links, uid, gid, 0, PAGE, inode, bytes, (blocks * PAGE) / 512, ...times];
}

/** The fields of `struct statfs`, in the order of Node's binding. */
export function statfs({ disk }: File): readonly number[] {
  const free = Math.min(Math.floor(disk.freeBytes / PAGE), DISK.blocks);
  return [DISK.type, PAGE, PAGE, DISK.blocks, free, free, DISK.inodes, DISK.inodes];
}

export function chmod(caller: Caller, file: File, mode: number): void {
  demandOwner(file);
  caller.perform('chmod', file, { kind: 'attributes', inode: file.number, mode: mode & 0o7777 });
}

/** An id of -1 stays as it is. */
export function chown(caller: Caller, file: File, uid: number, gid: number): void {
  const status = file.volume.status(file.number);
  const owner = { uid: (uid | 0) === -1 ? status.uid : uid, gid: (gid | 0) === -1 ? status.gid : gid };
  const isOwnGroup = [status.gid, user.gid, ...user.groups].includes(owner.gid);
  demandOwner(file);
  if (user.uid !== 0 && (owner.uid !== user.uid || !isOwnGroup)) fail('EPERM');
  caller.perform('chown', file, { kind: 'attributes', inode: file.number });
  Object.assign(status, owner);
}

export function utimes(caller: Caller, file: File, accessedSeconds: number, modifiedSeconds: number): void {
  demandOwner(file);
  caller.perform('utimes', file, { kind: 'attributes', inode: file.number, modifiedMs: modifiedSeconds * 1000 });
  file.volume.status(file.number).accessedMs = accessedSeconds * 1000;
}

function demandOwner({ volume, number }: File): void {
  if (user.uid !== 0 && user.uid !== volume.status(number).uid) fail('EPERM');
}

/** In whole microseconds, since a number of milliseconds since 1970 is not exact beyond them. */
function secondsAndNanoseconds(ms: number): readonly number[] {
  const microseconds = Math.round(ms * 1000);
  const seconds = Math.floor(microseconds / 1e6);
  return [seconds, (microseconds - seconds * 1e6) * 1000];
}
