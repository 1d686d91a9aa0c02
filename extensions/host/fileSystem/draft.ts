/**
 * Applies recorded file operations to an image, the copy of a folder in memory, to build what the folder holds after a
 * crash. Inodes and pages are copied when they first change, so the original image stays as it is.
 */

import { type Change, emptyInode, type Image, type Inode, PAGE, pagesOf } from './recording.ts';

interface DraftInode extends Inode {
  mode: number;
  modifiedMs: number;
  size: number;
  readonly pages: Map<number, Uint8Array>;
  readonly entries: Map<string, number>;
}

type Timed = Change & { readonly endedMs: number };

/** An image that is being changed. */
export class Draft {
  private readonly before: Image;
  readonly #changed = new Map<number, DraftInode>();
  readonly #ownPages = new Set<Uint8Array>();

  constructor(before: Image) {
    this.before = before;
  }

  get image(): Image {
    return new Map([...this.before, ...this.#changed]);
  }

  /** A file as it is now. Its pages change with later writes. */
  inode(number: number): Inode {
    return this.#inode(number);
  }

  /** Applies the part of a write that lies in the accepted pages. */
  write(write: Timed & { kind: 'write' }, accepts: (page: number) => boolean): void {
    for (const page of pagesOf(write).filter(accepts)) {
      const file = this.#inode(write.inode);
      const from = Math.max(write.offset, page * PAGE);
      const to = Math.min(write.offset + write.data.length, (page + 1) * PAGE);
      this.#page(file, page).set(write.data.subarray(from - write.offset, to - write.offset), from % PAGE);
      file.size = Math.max(file.size, to);
      file.modifiedMs = write.endedMs;
    }
  }

  /** Applies a change of names, of a length or of attributes. */
  change(operation: Timed): void {
    if (operation.kind === 'names') {
      for (const { folder, name, inode } of operation.entries) {
        const parent = this.#inode(folder);
        if (inode === undefined) parent.entries.delete(name);
        else parent.entries.set(name, inode);
        parent.modifiedMs = operation.endedMs;
      }
    } else if (operation.kind === 'resize') {
      const file = this.#inode(operation.inode);
      if (operation.size < file.size) this.#cutPages(file, operation.size);
      file.size = operation.size;
      file.modifiedMs = operation.endedMs;
    } else if (operation.kind === 'attributes') {
      const inode = this.#inode(operation.inode);
      inode.mode = operation.mode ?? inode.mode;
      inode.modifiedMs = operation.modifiedMs ?? inode.modifiedMs;
    }
  }

  #cutPages(file: DraftInode, size: number): void {
    for (const page of file.pages.keys()) {
      if (page * PAGE >= size) file.pages.delete(page);
      else if ((page + 1) * PAGE > size) this.#page(file, page).fill(0, size % PAGE);
    }
  }

  #inode(number: number): DraftInode {
    const known = this.#changed.get(number);
    if (known !== undefined) return known;
    const old = this.before.get(number) ?? emptyInode('file', 0o600, 0);
    const copy = { ...old, pages: new Map(old.pages), entries: new Map(old.entries) };
    this.#changed.set(number, copy);
    return copy;
  }

  #page(file: DraftInode, number: number): Uint8Array {
    const old = file.pages.get(number);
    if (old !== undefined && this.#ownPages.has(old)) return old;
    const page = old === undefined ? new Uint8Array(PAGE) : new Uint8Array(old);
    this.#ownPages.add(page);
    file.pages.set(number, page);
    return page;
  }
}
