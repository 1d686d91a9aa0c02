/** The system calls that make, list, move and remove names. They fail as they do on Linux. */

import { constants } from 'node:fs';
import { type Inode, PAGE } from '../../fileSystem/recording.ts';
import { fail } from '../errors.ts';
import { demand, type File, kindOf, type PathLocation } from '../tree.ts';
import { type Caller, shownPath } from './caller.ts';

const isDots = ({ name }: PathLocation): boolean => name === '.' || name === '..';

const hasEntries = ({ volume, number }: File): boolean => volume.entries(number).size > 0;

/** Makes a new file, folder or link. */
export function create(
  caller: Caller,
  call: string,
  location: PathLocation,
  kind: Inode['kind'],
  mode: number,
  target = '',
): File {
  const { parent, name, path } = location;
  const { disk, volume } = parent;
  demandFree(location, kind === 'folder');
  if (kind === 'folder' && disk.freeBytes < PAGE) caller.refuse(call, { ...parent, path }, 'ENOSPC');
  const inode = volume.create(kind, kind === 'symlink' ? mode : mode & 0o7777 & ~caller.umask, caller.nowMs, target);
  const file = { disk, volume, number: inode, path };
  caller.perform(call, file, { kind: 'names', inode, entries: [{ folder: parent.number, name, inode }] });
  return file;
}

export function mkdir(caller: Caller, path: string, mode: number): void {
  create(caller, 'mkdir', caller.locate(path), 'folder', mode);
}

export function symlink(caller: Caller, target: string, path: string): void {
  if (target === '') fail('ENOENT');
  create(caller, 'symlink', caller.locate(path), 'symlink', 0o777, target);
}

export function readlink(caller: Caller, path: string): string {
  const { volume, number } = caller.find(path, false);
  return volume.inode(number).target || fail('EINVAL');
}

export function link(caller: Caller, from: string, to: string): void {
  const file = caller.find(from, false);
  const location = caller.locate(to);
  const { parent, name, path } = location;
  demandFree(location, false);
  if (file.disk !== parent.disk) fail('EXDEV');
  if (kindOf(file) === 'folder') fail('EPERM');
  const linked = { ...file, path };
  const entries = [{ folder: parent.number, name, inode: file.number }];
  const shown = `${shownPath(file)}, ${shownPath(linked)}`;
  caller.perform('link', linked, { kind: 'names', inode: file.number, entries }, shown);
}

/** The files of a folder by their names, in the order of their bytes, as libuv sorts them. */
export function list(caller: Caller, path: string): readonly (readonly [string, File])[] {
  const folder = caller.find(path);
  if (kindOf(folder) !== 'folder') fail('ENOTDIR');
  demand(folder, constants.R_OK);
  const names = [...folder.volume.entries(folder.number).keys()].sort();
  return names.map((name) => [name, caller.tree.child(folder, name) ?? fail('ENOENT')]);
}

export function unlink(caller: Caller, path: string): void {
  const location = caller.locate(path);
  const file = location.file ?? fail('ENOENT');
  if (kindOf(file) === 'folder') fail('EISDIR');
  if (location.endsWithSlash) fail('ENOTDIR');
  remove(caller, 'unlink', location);
  release(caller, file);
}

export function rmdir(caller: Caller, path: string): void {
  const location = caller.locate(path);
  const file = location.file ?? fail('ENOENT');
  if (isDots(location)) fail(location.name === '.' ? 'EINVAL' : 'ENOTEMPTY');
  if (kindOf(file) !== 'folder') fail('ENOTDIR');
  if (hasEntries(file)) fail('ENOTEMPTY');
  remove(caller, 'rmdir', location);
}

export function rename(caller: Caller, fromPath: string, toPath: string): void {
  const [from, to] = [caller.locate(fromPath), caller.locate(toPath)];
  if (from.parent.disk !== to.parent.disk) fail('EXDEV');
  if (isDots(from) || isDots(to)) fail('EBUSY');
  const file = from.file ?? fail('ENOENT');
  const isFolder = kindOf(file) === 'folder';
  if (to.path.startsWith(`${from.path}/`)) fail('EINVAL');
  if (from.path.startsWith(`${to.path}/`)) fail('ENOTEMPTY');
  if (!isFolder && (from.endsWithSlash || to.endsWithSlash)) fail('ENOTDIR');
  if (to.file?.volume === file.volume && to.file.number === file.number) return;
  for (const { parent } of [from, to]) demand(parent, constants.W_OK);
  if (to.file && isFolder !== (kindOf(to.file) === 'folder')) fail(isFolder ? 'ENOTDIR' : 'EISDIR');
  if (isFolder && (caller.tree.holdsDisk(from.path) || caller.tree.holdsDisk(to.path))) fail('EBUSY');
  if (to.file && isFolder && hasEntries(to.file)) fail('ENOTEMPTY');
  const moved = { ...file, path: to.path };
  const entries = [
    { folder: from.parent.number, name: from.name },
    { folder: to.parent.number, name: to.name, inode: file.number },
  ];
  const change = { kind: 'names', inode: file.number, entries, replaces: to.file !== undefined } as const;
  caller.perform('rename', moved, change, `${shownPath(file)}, ${shownPath(moved)}`);
  for (const [descriptor, open] of caller.openFiles)
    if (`${open.path}/`.startsWith(`${from.path}/`))
      caller.openFiles.set(descriptor, { ...open, path: to.path + open.path.slice(from.path.length) });
  if (to.file) release(caller, to.file);
}

/** Gives the room of a file back to its disk, if it has no name left and the caller does not have it open. */
export function release(caller: Caller, { disk, volume, number }: File): void {
  const isOpen = caller.openFiles.values().some((open) => open.volume === volume && open.number === number);
  if (volume.status(number).names === 0 && !isOpen) disk.freeBytes += volume.inode(number).size;
}

function demandFree({ parent, file, endsWithSlash }: PathLocation, isForFolder: boolean): void {
  if (file) fail('EEXIST');
  if (endsWithSlash && !isForFolder) fail('ENOENT');
  demand(parent, constants.W_OK);
}

function remove(caller: Caller, call: string, { parent, name, path }: PathLocation): void {
  demand(parent, constants.W_OK);
  // If a disk is mounted here, this is the folder that it hides.
  const inode = parent.volume.lookUp(parent.number, name) ?? fail('ENOENT');
  const entries = [{ folder: parent.number, name }];
  caller.perform(call, { ...parent, number: inode, path }, { kind: 'names', inode, entries });
}
