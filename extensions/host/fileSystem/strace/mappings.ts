/**
 * Turns what a program has written through `mmap` into writes, while a trace is interpreted. strace does not see them,
 * so they are the pages in which a copy of the file differs from what the recorded operations have made of it.
 */

import { Draft } from '../draft.ts';
import { differingPages, type Pages, pageIn } from '../pages.ts';
import { type Change, type Image, type Operation, PAGE } from '../recording.ts';

type Write = Change & { readonly kind: 'write' };

/** The files that a program may change through a mapping. */
export class MappedFiles {
  private readonly operations: readonly Operation[];
  /** By the inode of each such file: its latest copy, if it has one. */
  readonly #copies = new Map<number, Pages | undefined>();
  readonly #draft: Draft;
  /** Most programs map nothing, so the operations are applied only when a copy is compared. */
  #applied = 0;

  /** @param operations those of the trace so far. The list grows. */
  constructor(before: Image, operations: readonly Operation[]) {
    this.operations = operations;
    this.#draft = new Draft(before);
  }

  /** Notes that a file is mapped for writing. */
  add(inode: number): void {
    if (!this.has(inode)) this.#copies.set(inode, undefined);
  }

  has(inode: number): boolean {
    return this.#copies.has(inode);
  }

  /** The writes that make a file like its copy, one for each run of pages. */
  writesFor(inode: number, copy: Pages): readonly Write[] {
    for (const operation of this.operations.slice(this.#applied)) this.#apply(operation);
    this.#applied = this.operations.length;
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

  #apply(operation: Operation): void {
    if (operation.kind === 'write') this.#draft.write(operation, () => true);
    if (operation.kind !== 'resize') return;
    this.#draft.change(operation);
    // A page that is cut off and then written again would look unchanged.
    if (this.has(operation.inode)) this.#copies.set(operation.inode, undefined);
  }
}
