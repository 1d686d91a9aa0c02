/** Sorts the disks of a copy into those of the database and those for backups, and looks after the latter. */

import { readdirSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import { isWithin, mountAround, normalized, sourceKey } from '../copy/dataFolders.ts';
import type { Disk } from '../copy/storage.ts';
import { type Disks, pathOf } from '../disks.ts';
import { statOf } from '../file/hostPaths.ts';
import { smallText } from '../file/mounted.ts';
import type { Mount } from '../file/project.ts';
import type { Stack } from '../stack.ts';
import { type BackupLayout, dataAmong, dataMountsOf } from './layout.ts';

/** A file or an object. */
export interface Stored {
  readonly bytes: number;
  /** It differs after each change, and is the same for the hard links of one file. */
  readonly stamp: string;
}

/** What a store holds, by the paths of its files or objects. */
export type Contents = ReadonlyMap<string, Stored>;

const SETTINGS = /\.(sh|bash|py|conf|cnf|cfg|ini|env|toml|ya?ml|pem|key|pub)$/;
/** A folder for backups may be large, and scripts lie near its top. */
const MOST = { depth: 2, entries: 2000, scriptLength: 100_000 };

const LIST = `find -L $1 -type f ! -name '.tabletproof-*' -printf '%s %i-%T@ %p\\n' 2>/dev/null || :`;
/** Hard links share their times, and so get older only once. */
const AGE = `find $1 -mindepth 1 ! -type l -print0 |
  SECONDS_AGO=$2 perl -0ne 'chomp; @stats = stat; $seen{$stats[1]}++ or utime $stats[8], $stats[9] - $ENV{SECONDS_AGO}, $_'`;
/** The data of this file is as young as the last that the job has written, and is never synced. */
const WRITE_WITNESS = 'echo unsynced >$1/.tabletproof-witness';
/** A journal is written after five seconds, and the data of files after thirty. The power fails between the two. */
const COMMIT_JOURNAL = 'sync $1';
const READ_WITNESS = 'cat $1/.tabletproof-witness 2>/dev/null || :; rm -f $1/.tabletproof-witness';

/** The files on some disks. */
export async function contentsOf(disks: Disks): Promise<Contents> {
  const lines = (await disks.runOnEach(LIST)).flatMap((output) => output.split('\n'));
  return new Map(
    lines.flatMap((line) => {
      const [, bytes, time, path] = /^(\d+) (\S+) (.+)/.exec(line) ?? [];
      return path === undefined ? [] : [[path, { bytes: Number(bytes), stamp: `${bytes} ${time}` }] as const];
    }),
  );
}

/** The scripts and settings in a folder of the host. Its backups are never read. */
function scriptsIn(folder: string, depth = MOST.depth): readonly (readonly [path: string, text: string])[] {
  if (statOf(folder)?.isDirectory() !== true) return [];
  return readdirSync(folder, { withFileTypes: true })
    .slice(0, MOST.entries)
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return depth > 1 ? scriptsIn(path, depth - 1) : [];
      const isSettings = SETTINGS.test(entry.name);
      const text = entry.isFile() && (isSettings || !entry.name.includes('.')) ? smallText(path) : undefined;
      const isWanted = text !== undefined && text.length < MOST.scriptLength && (isSettings || text.startsWith('#!'));
      return isWanted ? [[path, text] as const] : [];
    });
}

const ownersOf = (disks: readonly Disk[]): readonly string[] => [...new Set(disks.map(({ node }) => node))];

/** The disks of one copy. */
export class Volumes {
  private readonly stack: Stack;
  private readonly layout: BackupLayout;
  /** Those that hold the data of the database. */
  readonly data: Disks;
  /** Those, and all that would be lost with them. */
  readonly lost: Disks;
  /** Those for backups that the database mounts too. */
  readonly archives: Disks;
  /** Those for backups. */
  readonly stores: Disks;
  readonly #stores: readonly Disk[];
  /** Those on which the first backup has left most of its bytes. Faults hit only these. */
  #used: readonly Disk[] = [];

  constructor(stack: Stack, layout: BackupLayout) {
    this.stack = stack;
    this.layout = layout;
    const { cluster, node, backup } = layout;
    const { disks } = stack.blueprint.storage;
    const ofNode = disks.filter((disk) => disk.node === node);
    const folders = dataAmong(
      cluster,
      node,
      ofNode.map(({ folder }) => folder),
    );
    const data = ofNode.filter(({ folder }) => folders.includes(folder));
    const isMountedBy = (disk: Disk, service: string) => [disk.node, ...disk.sharers].includes(service);
    const lost = disks.filter(
      (disk) =>
        data.includes(disk) || (disk.node === node && !isMountedBy(disk, backup.service)) || this.#liesInData(disk),
    );
    this.#stores = disks.filter((disk) => !lost.includes(disk));
    this.data = stack.disks.only(data);
    this.lost = stack.disks.only(lost);
    this.stores = stack.disks.only(this.#stores);
    this.archives = stack.disks.only(this.#stores.filter((disk) => isMountedBy(disk, node)));
  }

  /** Whether the first backup has gone to a folder, and not only to an object store. */
  get isFolderUsed(): boolean {
    return this.#foldersAmong(this.#used).length > 0;
  }

  /** Whether a stored file gets older when days pass. */
  isAged(path: string): boolean {
    return this.#foldersAmong(this.#stores).some(({ volume }) => path.includes(`/${volume}/`));
  }

  /** Where the scripts of the disks find a path of the backup service, and the disk that has it. */
  locate(path: string): { readonly disk: string; readonly path: string } {
    const { cluster, backup } = this.layout;
    const mount = mountAround(cluster, backup.service, path);
    const keyOf = (each: Mount | undefined) => each && (sourceKey(cluster.project, each) ?? each);
    const disk = this.stack.blueprint.storage.disks.find((each) => keyOf(this.#mountOf(each)) === keyOf(mount));
    if (mount === undefined || disk === undefined) throw new RangeError(`no disk holds ${path}`);
    return { disk: pathOf(disk), path: posix.join(pathOf(disk), posix.relative(mount.target, path)) };
  }

  /** Gives each disk the scripts and settings of the host's folder that it replaces. */
  async addScripts(): Promise<void> {
    for (const disk of this.#stores) {
      const { type, source = '' } = this.#mountOf(disk) ?? {};
      for (const [path, text] of type === 'bind' ? scriptsIn(source) : []) {
        const name = relative(source, path);
        const mode = ((statOf(path)?.mode ?? 0) & 0o777).toString(8);
        const script = 'cd $1; mkdir -p "./$2"; printf %s "$4" >"./$3"; chmod $5 "./$3"';
        await this.stack.disks.only([disk]).runOnEach(script, dirname(name), name, text, mode);
      }
    }
  }

  /** Learns from the files that the first backup has written which disks it uses. */
  noteFirstBackup(written: Contents): void {
    const bytesOn = ({ volume }: Disk): number =>
      [...written].reduce((sum, [path, { bytes }]) => sum + (path.includes(`/${volume}/`) ? bytes : 0), 0);
    const most = Math.max(1, ...[...written.values()].map(({ bytes }) => bytes));
    this.#used = this.#stores.filter((disk) => bytesOn(disk) >= most / 2);
  }

  /** Lets days pass: the files get older, and all that was written reaches the disk. An object store keeps its own times. */
  async age(days: number): Promise<void> {
    await this.stack.disks.only(this.#foldersAmong(this.#stores)).runOnEach(AGE, `${days * 86_400}`);
    await this.stores.runOnEach('sync --file-system $1');
  }

  /** Takes all room, and says whether a write then failed for that reason. */
  async fill(): Promise<boolean> {
    const disks = this.stack.disks.only(this.#used);
    return (await Promise.all(ownersOf(this.#used).map((owner) => disks.fill(owner)))).every(Boolean);
  }

  async free(): Promise<void> {
    for (const owner of ownersOf(this.#used)) await this.stack.disks.only(this.#used).free(owner);
  }

  /**
   * Discards what was not synced, and says whether that was seen to work. It has not if any program of the machine has
   * synced all disks since the run.
   *
   * @param stopDatabase must end the server, which may have such a disk mounted.
   */
  async cutPower(stopDatabase: () => Promise<void>): Promise<boolean> {
    const folders = this.#foldersAmong(this.#used);
    const disks = this.stack.disks.only(folders);
    const users = folders.flatMap(({ node, sharers }) => [node, ...sharers]);
    await disks.runOnEach(WRITE_WITNESS);
    if (users.includes(this.layout.node)) await stopDatabase();
    await this.stack.without(users, async () => {
      await disks.runOnEach(COMMIT_JOURNAL);
      await disks.cutPower(ownersOf(folders));
    });
    return (await disks.runOnEach(READ_WITNESS)).every((text) => !text.includes('unsynced'));
  }

  /** The other disks are those of an object store, which answers for them itself. */
  #foldersAmong(disks: readonly Disk[]): readonly Disk[] {
    return disks.filter(({ node }) => !this.layout.bucketServices.includes(node));
  }

  #mountOf({ node, folder }: Disk): Mount | undefined {
    return this.layout.cluster.project.services[node]?.volumes?.find(({ target }) => normalized(target) === folder);
  }

  /** The copy gives a disk of its own to a part of the database's folder or volume, but the machine does not. */
  #liesInData(disk: Disk): boolean {
    const { type, source } = this.#mountOf(disk) ?? {};
    return dataMountsOf(this.layout.cluster, this.layout.node).some(
      (data) =>
        source !== undefined && data.source !== undefined && data.type === type && isWithin(source, data.source),
    );
  }
}
