/**
 * Copies the folder of a job file, so that relative paths find what they would, but a clean-up deletes only copies.
 * No path below the copy leads to an original that the job could change. What lies above the folder is linked.
 */
import {
  accessSync,
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { makeFolders } from '../../../../../adapters/folders.ts';
import { WORK_FOLDER } from '../../../../../fixtures/folderLock.ts';

/** Each fresh system needs a copy, and the job's folder may be a whole project. */
const USUAL_LIMITS: CopyLimits = { entries: 30_000, bytes: 500 * 2 ** 20 };

/** These folders are large and seldom needed, so they get the room that the others leave. */
const COPIED_LAST = ['node_modules', '.git', 'tabletproof-report'];

/** How much is copied at most. */
export interface CopyLimits {
  readonly entries: number;
  readonly bytes: number;
}

/** The copy of a job's folder. */
export interface Mirror {
  readonly path: string;
  /** What the copy lacks because of the limits, by its path from the folder. */
  readonly leftOut: readonly string[];
}

/** Copies a folder to its own path below `scratch`. */
export function mirror(folder: string, scratch: string, limits = USUAL_LIMITS): Mirror {
  const path = join(scratch, folder);
  makeFolders(path);
  for (let inner = folder; inner !== dirname(inner); inner = dirname(inner))
    for (const sibling of pathsIn(dirname(inner))) if (sibling !== inner) symlinkSync(sibling, join(scratch, sibling));
  return { path, leftOut: new FolderCopy(realpathSync(folder), path, limits).make() };
}

/** Copies level by level, so that the limits cost deep files before the scripts at the top. */
class FolderCopy {
  private readonly original: string;
  private readonly copy: string;
  readonly #queue: string[];
  readonly #deferred: string[] = [];
  readonly #leftOut: string[] = [];
  #entriesLeft: number;
  #bytesLeft: number;

  constructor(original: string, copy: string, limits: CopyLimits) {
    this.original = original;
    this.copy = copy;
    this.#queue = readdirSync(original);
    this.#entriesLeft = limits.entries;
    this.#bytesLeft = limits.bytes;
  }

  /** Gives the paths that did not fit. */
  make(): readonly string[] {
    for (const name of this.#queue) {
      if (COPIED_LAST.includes(basename(name))) this.#deferred.push(name);
      else this.#copyIfReadable(name, this.#queue);
    }
    for (const name of this.#deferred) this.#copyIfReadable(name, this.#deferred);
    return this.#leftOut;
  }

  #copyIfReadable(name: string, queue: string[]): void {
    try {
      for (const child of this.#copyEntry(name)) queue.push(join(name, child));
    } catch {
      // The job could not have read this entry either, or the entry is a link to nothing outside the folder.
    }
  }

  /** Gives the names in the entry, if it is a folder. A link that leaves the job's folder is replaced by its target. */
  #copyEntry(name: string): readonly string[] {
    // A report may lie in the job's folder, and reading its lock would end that lock.
    if (basename(name) === WORK_FOLDER) return [];
    const from = join(this.original, name);
    const to = join(this.copy, name);
    const linkTarget = this.#harmlessTarget(from);
    if (linkTarget !== undefined) {
      symlinkSync(linkTarget, to);
      return [];
    }
    const entry = statSync(from);
    // A link to a folder above itself would be copied without end.
    if (entry.isDirectory() && isWithin(realpathSync(dirname(from)), realpathSync(from))) return [];
    const children = entry.isDirectory() ? readdirSync(from) : [];
    if (!this.#takeRoom(children.length, entry.isFile() ? entry.size : 0)) {
      this.#leftOut.push(name);
      return [];
    }
    if (entry.isDirectory()) mkdirSync(to);
    else if (entry.isFile()) copyFileSync(from, to, constants.COPYFILE_FICLONE);
    return children;
  }

  /** Where a link in the copy may lead: to another copy, or to something whose content the job cannot change. */
  #harmlessTarget(path: string): string | undefined {
    const entry = lstatSync(path);
    if (entry.isSocket()) return path;
    if (!entry.isSymbolicLink()) return undefined;
    const target = existsSync(path) ? realpathSync(path) : resolve(dirname(path), readlinkSync(path));
    if (isWithin(target, this.original)) return join(this.copy, relative(this.original, target));
    return isUnchangeable(target) ? target : undefined;
  }

  #takeRoom(entries: number, bytes: number): boolean {
    if (entries > this.#entriesLeft || bytes > this.#bytesLeft) return false;
    this.#entriesLeft -= entries;
    this.#bytesLeft -= bytes;
    return true;
  }
}

/** A program such as the `python` of a virtual environment finds its libraries only from its real place. */
function isUnchangeable(path: string): boolean {
  const entry = statSync(path);
  if (entry.isSocket() || entry.isCharacterDevice()) return true;
  // The owner of a file can make it writable.
  if (!entry.isFile() || entry.uid === process.getuid?.()) return false;
  try {
    accessSync(path, constants.W_OK);
    return false;
  } catch {
    return true;
  }
}

/** Whether a path is a folder, or lies below that folder. */
export function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(folder.endsWith('/') ? folder : `${folder}/`);
}

/** None if the folder cannot be read. */
export function pathsIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).map((name) => join(folder, name));
  } catch {
    return [];
  }
}
