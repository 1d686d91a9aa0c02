/**
 * Declares the data on which crashes are simulated: an `Image` is the contents of a folder in memory, an `Operation` is
 * one change or sync of its files, and a `Recording` is an image with the operations that a program then made.
 */

/** The unit in which the kernel writes a file's data to the disk. */
export const PAGE = 4096;

/** The number of the inode that is the folder itself. */
export const ROOT = 0;

/** A file, folder or symbolic link, apart from its names. */
export interface Inode {
  readonly kind: 'file' | 'folder' | 'symlink';
  readonly mode: number;
  /** Absent for what a recorded program has created. */
  readonly owner?: { readonly uid: number; readonly gid: number };
  readonly modifiedMs: number;
  readonly size: number;
  /** A file's data by the number of the page. Each page has its full length, and one that is absent holds zeros. */
  readonly pages: ReadonlyMap<number, Uint8Array>;
  /** A folder's inodes by their names. Hard links are entries with the same inode. */
  readonly entries: ReadonlyMap<string, number>;
  /** Where a symbolic link leads. */
  readonly target: string;
}

/** The inodes of a folder by their numbers. Only those that can be reached from {@link ROOT} count. */
export type Image = ReadonlyMap<number, Inode>;

/** Sets a name in a folder, or without an inode removes it. */
export interface Entry {
  readonly folder: number;
  readonly name: string;
  readonly inode?: number;
}

/** What an operation does to the disk. */
export type Change =
  /** A creation, link, rename or removal. Its entries change together or not at all. */
  | { readonly kind: 'names'; readonly inode: number; readonly entries: readonly Entry[]; readonly replaces?: boolean }
  | { readonly kind: 'write'; readonly inode: number; readonly offset: number; readonly data: Uint8Array }
  | { readonly kind: 'resize'; readonly inode: number; readonly size: number }
  | { readonly kind: 'attributes'; readonly inode: number; readonly mode?: number; readonly modifiedMs?: number }
  /**
   * Without an inode it syncs the whole file system. A write with `O_SYNC` syncs only itself, the operation before.
   * `fdatasync` and `msync` sync only the data, and what is needed to read it.
   */
  | { readonly kind: 'sync'; readonly inode?: number; readonly ofLastWrite?: boolean; readonly isDataOnly?: boolean }
  /** A call that has failed, or a write that has found room for only a part. The inode is that of a failed sync. */
  | { readonly kind: 'failure'; readonly error: string; readonly inode?: number };

/** How to find a system call again in another run. strace counts the calls of each name in each thread. */
export interface CallPlace {
  /** The place of its trace among those that were read together, and so of its program in the order of their starts. */
  readonly program: number;
  readonly call: string;
  readonly nth: number;
  /** The file of the descriptor, or the path as the program has spelt it. */
  readonly path: string;
  /** Its number among the calls with that path. */
  readonly nthOnPath: number;
}

/** A system call that has changed or synced something in the folder. */
export type Operation = Change & {
  /** Milliseconds since 1970. Operations are ordered by their ends. */
  readonly beganMs: number;
  readonly endedMs: number;
  /** The file, relative to the folder. For a rename or link it is the new name. */
  readonly path: string;
  /** For one of many files with random names, what those have in common, such as `tmp*`. */
  readonly pattern?: string;
  /** Such as `rename(log.new, log)`. */
  readonly text: string;
  readonly place: CallPlace;
};

/**
 * A call of `sync_file_range`. It saves no length of a file and empties no cache of a disk, so it is no operation. A
 * finding shows it all the same, since its author may take it for a sync.
 */
export interface Writeback {
  /** How many operations came before it. */
  readonly after: number;
  readonly inode: number;
  readonly path: string;
}

/** One run of a program on a folder. */
export interface Recording {
  /** The folder before the run, which counts as synced. It also has the inodes that the run creates, empty and nameless. */
  readonly before: Image;
  readonly operations: readonly Operation[];
  readonly writebacks?: readonly Writeback[];
  /** So many of the operations are those of an earlier process, which was killed. */
  readonly restartedAfter?: number;
}

/**
 * The recording of a process that was killed, continued by that of its successor.
 * @param later has begun with the very image that `killed` leaves, so that the two number their inodes alike.
 */
export function continued<Later extends Recording>(killed: Recording, later: Later): Later {
  const { length } = killed.operations;
  return {
    ...later,
    before: new Map([...later.before, ...killed.before]),
    operations: [...killed.operations, ...later.operations],
    writebacks: [
      ...(killed.writebacks ?? []).filter(({ after }) => after <= length),
      ...(later.writebacks ?? []).map((each) => ({ ...each, after: length + each.after })),
    ],
    restartedAfter: length,
  };
}

/** An inode without contents. */
export function emptyInode(kind: Inode['kind'], mode: number, modifiedMs: number): Inode {
  return { kind, mode, modifiedMs, size: 0, pages: new Map(), entries: new Map(), target: '' };
}

/** The numbers of the pages that a write touches. */
export function pagesOf({ offset, data }: { readonly offset: number; readonly data: Uint8Array }): readonly number[] {
  const pages: number[] = [];
  for (let page = Math.floor(offset / PAGE); page * PAGE < offset + data.length; page += 1) pages.push(page);
  return pages;
}

/** Each path of an image with the number of its inode. A folder comes before its contents. */
export function pathsIn(image: Image): ReadonlyMap<string, number> {
  const paths = new Map(image.get(ROOT)?.entries);
  const seen = new Set([ROOT]);
  for (const [path, number] of paths) {
    if (seen.has(number)) continue;
    seen.add(number);
    for (const [name, child] of image.get(number)?.entries ?? []) paths.set(`${path}/${name}`, child);
  }
  return paths;
}
