/** The one tree of paths that all programs of a world share, as they do on a real machine: the real files, and disks on them. */

import { constants } from 'node:fs';
import type { Draws } from '../../../adapters/simulator/random/draws.ts';
import { type Change, ROOT } from '../fileSystem/recording.ts';
import { SimulatedDisk } from './disk.ts';
import { fail, naming } from './errors.ts';
import { Overlay } from './overlay.ts';
import { user, type Volume } from './volume.ts';

/** The limits of Linux. */
const MOST = { symlinks: 40, bytesOfName: 255, bytesOfPath: 4095 };

/** A file, folder or symbolic link, with the path by which it was found. That path is absolute and has no links. */
export interface File {
  readonly disk: SimulatedDisk;
  readonly volume: Volume;
  readonly number: number;
  readonly path: string;
}

/** Where a path leads. */
export interface PathLocation {
  readonly parent: File;
  /** The last name of the path. It is `.` or `..` if the path ends so, and `.` for the root. */
  readonly name: string;
  readonly path: string;
  readonly file: File | undefined;
  readonly endsWithSlash: boolean;
}

export const kindOf = ({ volume, number }: File) => volume.inode(number).kind;

export const pathBelow = (folder: string, name: string): string => `${folder === '/' ? '' : folder}/${name}`;

/** Fails unless the user may use a file in all of these ways, which are bits such as `R_OK`. */
export function demand({ volume, number }: File, ways: number): void {
  const { mode, kind } = volume.inode(number);
  const { uid, gid } = volume.status(number);
  const isInGroup = gid === user.gid || user.groups.includes(gid);
  const ofRoot = kind === 'folder' || (mode & 0o111) !== 0 ? 0o7 : 0o6;
  const allowed = user.uid === 0 ? ofRoot : mode >> (uid === user.uid ? 6 : isInGroup ? 3 : 0);
  if ((ways & ~allowed & 0o7) !== 0) fail('EACCES');
}

/** Is told of each change, with the file by its new path. */
export type ChangeListener = (file: File, change: Change) => void;

export class FileTree {
  /** By node: the files that it has written on no mounted disk, where no fault reaches them. */
  readonly writtenOutside = new Map<string, Set<string>>();
  readonly watchers = new Set<ChangeListener>();
  readonly #disks = new Map<string, SimulatedDisk>();
  readonly #root: File;
  readonly #nowMs: () => number;
  readonly #drawsOf: (name: string) => Draws;

  constructor(nowMs: () => number, drawsOf: (name: string) => Draws) {
    this.#nowMs = nowMs;
    this.#drawsOf = drawsOf;
    const disk = new SimulatedDisk('/', { nowMs, draws: drawsOf('disk'), device: 1 }, new Overlay());
    this.#root = { disk, volume: disk.volume, number: ROOT, path: '/' };
  }

  /** Mounts an empty disk on a folder that exists in this tree, or gives the disk that is there. */
  mount(folder: string): SimulatedDisk {
    const { path } = naming(['mount', folder], () => this.find(folder));
    const device = this.#disks.size + 2;
    const surroundings = { nowMs: this.#nowMs, draws: this.#drawsOf(`disk ${device}`), device };
    const disk = this.#disks.get(path) ?? new SimulatedDisk(path, surroundings);
    this.#disks.set(path, disk);
    return disk;
  }

  /** Whether a disk is mounted on this path or below it. */
  holdsDisk(path: string): boolean {
    return this.#disks.keys().some((folder) => `${folder}/`.startsWith(`${path}/`));
  }

  /** The disk to which an absolute path leads, by its spelling alone. */
  diskOf(path: string): SimulatedDisk {
    for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1)) {
      const disk = this.#disks.get(path.slice(0, end));
      if (disk) return disk;
    }
    return this.#root.disk;
  }

  /** The file at an absolute path, which must exist. */
  find(path: string, followsLast = true): File {
    const { file, endsWithSlash } = this.locate(path, followsLast || path.endsWith('/'));
    if (file === undefined) fail('ENOENT');
    return endsWithSlash && kindOf(file) !== 'folder' ? fail('ENOTDIR') : file;
  }

  /** Resolves an absolute path as Linux does. Its last name need not exist. */
  locate(path: string, followsLast: boolean): PathLocation {
    if (path === '') fail('ENOENT');
    if (isLonger(path, MOST.bytesOfPath)) fail('ENAMETOOLONG');
    const namesLeft = namesOf(path);
    const folders: File[] = [];
    let endsWithSlash = path.endsWith('/');
    for (let symlinks = 0; ;) {
      const parent = folders.at(-1) ?? this.#root;
      const name = namesLeft.pop() ?? '.';
      const isLast = namesLeft.length === 0;
      if (kindOf(parent) !== 'folder') fail('ENOTDIR');
      demand(parent, constants.X_OK);
      if (name === '..') folders.pop();
      const isDots = name === '.' || name === '..';
      const file = isDots ? (folders.at(-1) ?? this.#root) : this.child(parent, name);
      if (file && kindOf(file) === 'symlink' && (followsLast || !isLast)) {
        const { target } = file.volume.inode(file.number);
        symlinks += 1;
        if (symlinks > MOST.symlinks) fail('ELOOP');
        if (target.startsWith('/')) folders.length = 0;
        endsWithSlash ||= isLast && target.endsWith('/');
        namesLeft.push(...namesOf(target));
      } else if (isLast) return { parent, name, path: file?.path ?? pathBelow(parent.path, name), file, endsWithSlash };
      else if (!isDots) folders.push(file ?? fail('ENOENT'));
    }
  }

  /** What a folder has under a name. A disk stays on its path even if that folder is removed and made again. */
  child({ disk, volume, number: folder, path: folderPath }: File, name: string): File | undefined {
    if (isLonger(name, MOST.bytesOfName)) fail('ENAMETOOLONG');
    const number = volume.lookUp(folder, name);
    if (number === undefined) return undefined;
    const path = pathBelow(folderPath, name);
    const mounted = volume.inode(number).kind === 'folder' ? this.#disks.get(path) : undefined;
    return mounted ? { disk: mounted, volume: mounted.volume, number: ROOT, path } : { disk, volume, number, path };
  }
}

/** The names of a path, the last one first. */
function namesOf(path: string): string[] {
  return path.split('/').filter(Boolean).reverse();
}

function isLonger(text: string, bytes: number): boolean {
  return 3 * text.length > bytes && Buffer.byteLength(text) > bytes;
}
