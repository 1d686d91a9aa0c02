/**
 * Turns what a program has written through `mmap` into writes, while a trace is interpreted. strace does not see them,
 * so they are the pages in which a copy of the file differs from what the recorded operations have made of it.
 */

import { Draft } from '../draft.ts';
import { differingPages, type Pages, pageIn } from '../pages.ts';
import { type Change, type Image, PAGE } from '../recording.ts';

type Write = Change & { readonly kind: 'write' };

/** The files that a program may change through a mapping. */
export class MappedFiles {
  /** By the inode of each such file: its latest copy, if it has one. */
  readonly #copies = new Map<number, Pages | undefined>();
  readonly #draft: Draft;
  /** Most programs map nothing, so the changes are applied only when a copy is compared. */
  readonly #unapplied: (Change & { readonly endedMs: number })[] = [];

  constructor(before: Image) {
    this.#draft = new Draft(before);
  }

  /** Notes that a file is mapped for writing. */
  add(inode: number): void {
    if (!this.has(inode)) this.#copies.set(inode, undefined);
  }

  has(inode: number): boolean {
    return this.#copies.has(inode);
  }

  follow(change: Change & { readonly endedMs: number }): void {
    if (change.kind === 'write' || change.kind === 'resize') this.#unapplied.push(change);
    // A page that is cut off and then written again would look unchanged.
    if (change.kind === 'resize' && this.has(change.inode)) this.#copies.set(change.inode, undefined);
  }

  /** The writes that make a file like its copy, one for each run of pages. */
  writesFor(inode: number, copy: Pages): readonly Write[] {
    for (const change of this.#unapplied.splice(0)) {
      if (change.kind === 'write') this.#draft.write(change, () => true);
      else this.#draft.change(change);
    }
    const { pages, size } = this.#draft.inode(inode);
    const earlier = this.#copies.get(inode);
    this.#copies.set(inode, copy);
    // Another thread may have called `write` since the copy was taken, which an unchanged page must not undo.
    const isNew = (page: number): boolean => earlier === undefined || earlier.get(page) !== copy.get(page);
    const runs: { readonly first: number; readonly bytes: Uint8Array[] }[] = [];
    for (const page of differingPages(pages, copy).filter((each) => each * PAGE < size && isNew(each))) {
      const run = runs.at(-1);
      if (run && run.first + run.bytes.length === page) run.bytes.push(pageIn(copy, page));
      else runs.push({ first: page, bytes: [pageIn(copy, page)] });
    }
    return runs.map(({ first, bytes }) => {
      const offset = first * PAGE;
      return { kind: 'write', inode, offset, data: Buffer.concat(bytes).subarray(0, size - offset) };
    });
  }
}
