/** The files of a mounted disk as programs see them, synced or not. */

import { Draft } from '../fileSystem/draft.ts';
import { pageIn } from '../fileSystem/pages.ts';
import { type Change, emptyInode, type Image, type Inode, PAGE, ROOT } from '../fileSystem/recording.ts';

/** Whom the programs run as, which is the kit's own user, as with real processes. */
export const user = { uid: process.getuid?.() ?? 0, gid: process.getgid?.() ?? 0, groups: process.getgroups?.() ?? [] };

/** What `stat` shows of an inode beyond what the model of crashes knows. */
export interface Status {
  /** How many names it has. */
  names: number;
  uid: number;
  gid: number;
  accessedMs: number;
  changedMs: number;
  readonly bornMs: number;
  /** Present for a real file. */
  readonly real?: { readonly path: string; readonly dev: number; readonly ino: number; readonly type: number };
}

export class Volume {
  /** The image at the mount, to which created inodes are added, as a `Recording` wants it. */
  readonly before: Map<number, Inode>;
  protected readonly draft: Draft;
  protected readonly statuses = new Map<number, Status>();
  #next = ROOT + 1;

  constructor(image: Image) {
    this.before = new Map();
    this.draft = new Draft(this.before);
    this.#adopt(image, ROOT);
  }

  /** What the disk holds if nothing is lost. Its pages change with later writes. */
  get image(): Image {
    return this.draft.image;
  }

  inode(number: number): Inode {
    return this.draft.inode(number);
  }

  status(number: number): Status {
    const status = this.statuses.get(number);
    if (status === undefined) throw new Error(`there is no inode ${number}`);
    return status;
  }

  lookUp(folder: number, name: string): number | undefined {
    return this.inode(folder).entries.get(name);
  }

  entries(folder: number): ReadonlyMap<string, number> {
    return this.inode(folder).entries;
  }

  /** Is called before the data of a file is used. */
  load(_number: number): void {}

  /** Adds an inode that has no name yet, and gives its number. */
  create(kind: Inode['kind'], mode: number, nowMs: number, target = ''): number {
    const number = this.#next;
    this.add(number, { ...emptyInode(kind, mode, nowMs), target });
    return number;
  }

  apply(change: Change, nowMs: number): void {
    if (change.kind === 'sync' || change.kind === 'failure') return;
    this.status(change.inode).changedMs = nowMs;
    for (const { folder, name, inode } of change.kind === 'names' ? change.entries : []) {
      const replaced = this.lookUp(folder, name);
      if (replaced !== undefined) this.status(replaced).names -= 1;
      if (inode !== undefined) this.status(inode).names += 1;
      this.status(folder).changedMs = nowMs;
    }
    if (change.kind === 'write') this.draft.write({ ...change, endedMs: nowMs }, () => true);
    else this.draft.change({ ...change, endedMs: nowMs });
  }

  /** Copies a file's data from an offset on, and gives the number of bytes. */
  read(number: number, offset: number, into: Uint8Array): number {
    const { pages, size } = this.inode(number);
    const length = Math.max(0, Math.min(into.length, size - offset));
    for (let done = 0; done < length;) {
      const from = (offset + done) % PAGE;
      const part = Math.min(PAGE - from, length - done);
      into.set(pageIn(pages, Math.floor((offset + done) / PAGE)).subarray(from, from + part), done);
      done += part;
    }
    return length;
  }

  protected add(number: number, inode: Inode): void {
    const { modifiedMs, owner: { uid, gid } = user } = inode;
    this.before.set(number, inode);
    this.statuses.set(number, {
      names: 0,
      uid,
      gid,
      accessedMs: modifiedMs,
      changedMs: modifiedMs,
      bornMs: modifiedMs,
    });
    this.#next = Math.max(this.#next, number + 1);
  }

  /** Takes only what has a name, so that a crash frees the rest. */
  #adopt(image: Image, number: number): void {
    const inode = image.get(number);
    if (inode === undefined) return;
    const isNew = !this.statuses.has(number);
    if (isNew) this.add(number, inode);
    this.status(number).names += 1;
    for (const child of isNew ? inode.entries.values() : []) this.#adopt(image, child);
  }
}
