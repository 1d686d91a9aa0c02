/**
 * Shows the machine's real files to a simulation, and keeps all changes to them in memory. A real file is copied when it
 * is first used. This is the only place where a simulated call reaches the real file system, and it only reads.
 */

import { constants, lstatSync, readdirSync, readFileSync, readlinkSync, type Stats } from 'node:fs';
import { posix } from 'node:path';
import { unsimulated } from '../../../adapters/simulator/process.ts';
import { codeOf } from '../../../fixtures/errors.ts';
import { emptyInode, ROOT } from '../fileSystem/recording.ts';
import { fail } from './errors.ts';
import { Volume } from './volume.ts';

function really<Result>(read: () => Result): Result {
  try {
    return unsimulated(read);
  } catch (error) {
    return fail(codeOf(error) ?? 'EIO');
  }
}

export class Overlay extends Volume {
  /** By a real folder: the names that have been looked up, after which only the memory counts. */
  readonly #knownNames = new Map<number, Set<string>>();
  readonly #loaded = new Set<number>();
  /** Real files count downwards, so the numbers of new files do not depend on which modules had to be read. */
  #lastNumber = ROOT;

  constructor() {
    super(new Map());
    this.#copy(
      ROOT,
      '/',
      really(() => lstatSync('/')),
    );
  }

  override lookUp(folder: number, name: string): number | undefined {
    const known = this.#knownNames.get(folder);
    if (known === undefined || known.has(name)) return super.lookUp(folder, name);
    const path = posix.join(this.status(folder).real?.path ?? '/', name);
    const stats = really(() => lstatSync(path, { throwIfNoEntry: false }));
    known.add(name);
    if (stats === undefined) return undefined;
    this.#lastNumber -= 1;
    const inode = this.#lastNumber;
    this.#copy(inode, path, stats);
    const entries = [{ folder, name, inode }];
    this.draft.change({ kind: 'names', inode, entries, endedMs: this.inode(folder).modifiedMs });
    return inode;
  }

  override entries(folder: number): ReadonlyMap<string, number> {
    const path = this.#knownNames.has(folder) ? this.status(folder).real?.path : undefined;
    for (const name of path === undefined ? [] : really(() => readdirSync(path))) this.lookUp(folder, name);
    this.#knownNames.delete(folder);
    return super.entries(folder);
  }

  override load(inode: number): void {
    const { real } = this.status(inode);
    if (real?.type !== constants.S_IFREG || this.#loaded.has(inode)) return;
    const data = really(() => readFileSync(real.path));
    const endedMs = this.inode(inode).modifiedMs;
    this.#loaded.add(inode);
    // The files of /proc claim another size than they have.
    this.draft.change({ kind: 'resize', inode, size: data.length, endedMs });
    this.draft.write({ kind: 'write', inode, offset: 0, data, endedMs }, () => true);
  }

  #copy(number: number, path: string, stats: Stats): void {
    const { dev, ino, uid, gid, mode, size } = stats;
    const kind = stats.isDirectory() ? 'folder' : stats.isSymbolicLink() ? 'symlink' : 'file';
    const target = kind === 'symlink' ? really(() => readlinkSync(path)) : '';
    this.add(number, { ...emptyInode(kind, mode & 0o7777, stats.mtimeMs), size, target });
    this.statuses.set(number, {
      names: kind === 'folder' ? 1 : stats.nlink,
      uid,
      gid,
      // The real time of access changes with each run that reads the file.
      accessedMs: stats.mtimeMs,
      changedMs: stats.ctimeMs,
      bornMs: stats.birthtimeMs,
      real: { path, dev, ino, type: mode & constants.S_IFMT },
    });
    if (kind === 'folder') this.#knownNames.set(number, new Set());
  }
}
