/**
 * Reads a real folder into an image, its copy in memory, and rewrites a real folder to match an image. The kit thus
 * saves a program's data and puts simulated crash states in its place.
 */

import {
  chmodSync,
  closeSync,
  ftruncateSync,
  lchownSync,
  linkSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  readlinkSync,
  rmdirSync,
  type Stats,
  statfsSync,
  symlinkSync,
  unlinkSync,
  writevSync,
} from 'node:fs';
import { join } from 'node:path';
import { CHUNK, differingPages, MOST_BYTES, readPages, TooMuchData } from './pages.ts';
import { emptyInode, type Image, type Inode, PAGE, pathsIn, ROOT } from './recording.ts';

const TMPFS = 0x01021994;

type Owner = Inode['owner'];

/** Sockets, pipes and devices have no kind. They are in no image, and are left alone. */
function kindOf(stats: Stats): Inode['kind'] | undefined {
  if (stats.isFile()) return 'file';
  if (stats.isDirectory()) return 'folder';
  return stats.isSymbolicLink() ? 'symlink' : undefined;
}

/** What changes when a program changes or replaces a file. */
const stampOf = ({ ino, size, mtimeMs, mode }: Stats): string => `${ino} ${size} ${mtimeMs} ${mode}`;

/**
 * A real folder that no program is using. It remembers which files it has read or written, and skips those that have
 * not changed since. So the next state of a large folder costs only the files in which it differs.
 */
export class Folder {
  readonly path: string;
  readonly #known = new Map<string, { readonly inode: Inode; readonly stamp: string }>();
  #bytesRead = 0;

  constructor(path: string) {
    this.path = path;
  }

  /** @throws TooMuchData */
  read(): Image {
    this.#forgetIfUnsure();
    this.#bytesRead = 0;
    const image = new Map<number, Inode>();
    const numbers = new Map<number, number>();
    const visit = (path: string, stats: Stats, kind: Inode['kind']): number => {
      const number = numbers.get(stats.ino) ?? numbers.size;
      if (image.has(number)) return number;
      numbers.set(stats.ino, number);
      const entries = new Map<string, number>();
      for (const name of kind === 'folder' ? readdirSync(path).sort() : []) {
        const child = lstatSync(join(path, name));
        const childKind = kindOf(child);
        if (childKind) entries.set(name, visit(join(path, name), child, childKind));
      }
      const inode = this.#readInode(path, stats, kind);
      image.set(number, kind === 'folder' ? { ...inode, entries } : inode);
      return number;
    };
    visit(this.path, lstatSync(`${this.path}/.`), 'folder');
    return image;
  }

  /** Makes the folder hold exactly the image, with its hard links, modes and times. A new file gets the owner of its folder. */
  write(image: Image): void {
    this.#forgetIfUnsure();
    const firstPaths = new Map<number, string>();
    const fill = (path: string, folder: Inode, inherited: Owner): void => {
      const owner = folder.owner ?? inherited;
      for (const name of readdirSync(path)) if (!folder.entries.has(name)) this.#remove(join(path, name));
      for (const [name, number] of folder.entries) {
        const inode = image.get(number);
        const child = join(path, name);
        const firstPath = firstPaths.get(number);
        if (inode === undefined) continue;
        if (firstPath === undefined) firstPaths.set(number, child);
        if (inode.kind !== 'folder') this.#writeFile(child, inode, owner, firstPath);
        else if (firstPath === undefined) fill(this.#writableFolder(child), inode, owner);
        else this.#remove(child);
      }
      setAttributes(path, folder, owner);
    };
    fill(this.path, image.get(ROOT) ?? emptyInode('folder', 0o700, 0), undefined);
  }

  /** tmpfs does not always note the time of a change that is made through a mapping. */
  #forgetIfUnsure(): void {
    if (statfsSync(this.path).type === TMPFS) this.#known.clear();
  }

  #readInode(path: string, stats: Stats, kind: Inode['kind']): Inode {
    const known = this.#known.get(path);
    if (known?.stamp === stampOf(stats)) return known.inode;
    const bare = { ...emptyInode(kind, stats.mode & 0o7777, stats.mtimeMs), owner: { uid: stats.uid, gid: stats.gid } };
    if (kind === 'folder') return bare;
    if (kind === 'symlink') return { ...bare, target: readlinkSync(path) };
    const pages = stats.blocks === 0 && stats.size > PAGE ? new Map() : readPages(path);
    const inode = { ...bare, size: stats.size, pages };
    this.#bytesRead += pages.size * PAGE;
    if (this.#bytesRead > MOST_BYTES) throw new TooMuchData(this.path);
    this.#known.set(path, { inode, stamp: stampOf(stats) });
    return inode;
  }

  /** @param firstPath another name of the same inode, which has been written already. */
  #writeFile(path: string, inode: Inode, folderOwner: Owner, firstPath: string | undefined): void {
    const stats = lstatSync(path, { throwIfNoEntry: false });
    const known = this.#known.get(path);
    if (firstPath !== undefined && stats?.ino === lstatSync(firstPath).ino) return;
    if (firstPath === undefined && stats && known?.inode === inode && known.stamp === stampOf(stats)) return;
    this.#remove(path, stats, 'also a socket');
    if (firstPath !== undefined) {
      linkSync(firstPath, path);
      return;
    }
    if (inode.kind === 'symlink') symlinkSync(inode.target, path);
    else writePages(path, inode);
    setAttributes(path, inode, inode.owner ?? folderOwner);
    this.#known.set(path, { inode, stamp: stampOf(lstatSync(path)) });
  }

  #writableFolder(path: string): string {
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (!stats?.isDirectory()) {
      this.#remove(path, stats, 'also a socket');
      mkdirSync(path, 0o700);
    } else if ((stats.mode & 0o700) !== 0o700) chmodSync(path, 0o700);
    return path;
  }

  #remove(path: string, stats = lstatSync(path, { throwIfNoEntry: false }), also?: 'also a socket'): void {
    if (stats === undefined || (kindOf(stats) === undefined && also === undefined)) return;
    this.#known.delete(path);
    if (!stats.isDirectory()) {
      unlinkSync(path);
      return;
    }
    chmodSync(path, 0o700);
    for (const name of readdirSync(path)) this.#remove(join(path, name), undefined, 'also a socket');
    rmdirSync(path);
  }
}

/** The image of a folder that holds no more than a driver's configuration; otherwise undefined. */
export function imageIfSmall(path: string): Image | undefined {
  try {
    const names = readdirSync(path, { recursive: true, encoding: 'utf8' });
    const isSmall = names.length <= 32 && names.every((name) => lstatSync(join(path, name)).size <= CHUNK);
    return isSmall ? new Folder(path).read() : undefined;
  } catch {
    // A command of the driver is changing the folder.
    return undefined;
  }
}

/** Pages that follow each other go out in one call, and those that are absent stay holes. */
function writePages(path: string, { pages, size }: Inode): void {
  const handle = openSync(path, 'wx', 0o600);
  try {
    const runs: { readonly first: number; readonly pages: Uint8Array[] }[] = [];
    for (const [number, page] of [...pages].sort(([one], [other]) => one - other)) {
      const run = runs.at(-1);
      if (run && run.first + run.pages.length === number && run.pages.length < CHUNK / PAGE) run.pages.push(page);
      else runs.push({ first: number, pages: [page] });
    }
    for (const run of runs)
      if (writevSync(handle, run.pages, run.first * PAGE) < run.pages.length * PAGE)
        throw new Error(`there is no room for ${path}`);
    ftruncateSync(handle, size);
  } finally {
    closeSync(handle);
  }
}

function setAttributes(path: string, { kind, mode, modifiedMs }: Inode, owner: Owner): void {
  if (owner && owner.uid !== 0 && process.getuid?.() === 0) lchownSync(path, owner.uid, owner.gid);
  if (kind !== 'symlink') chmodSync(path, mode);
  lutimesSync(path, modifiedMs / 1000, modifiedMs / 1000);
}

function haveSameContents(one: Inode | undefined, other: Inode | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  if (one.kind !== other.kind || one.size !== other.size || one.target !== other.target) return false;
  return differingPages(one.pages, other.pages).length === 0;
}

/** The paths that only one of two images has, or that have other contents. Modes and times are not compared. */
export function differences(one: Image, other: Image): readonly string[] {
  const ones = pathsIn(one);
  const others = pathsIn(other);
  return [...new Set([...ones.keys(), ...others.keys()])].filter(
    (path) => !haveSameContents(one.get(ones.get(path) ?? -1), other.get(others.get(path) ?? -1)),
  );
}
