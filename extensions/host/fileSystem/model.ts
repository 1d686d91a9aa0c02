/*
 * Models what a disk may hold after a crash, given a program's recorded file operations. By default the model allows
 * only what ext4, XFS or btrfs do with their default options; the long tests of this folder provoke each loss on them.
 *
 * What is safe:
 *
 * 1. A sync covers what had ended before the sync began, and counts once it has returned.
 * 2. A file's data is safe after `fsync` or `fdatasync` of that file, or after `sync`. A write with `O_SYNC` or `O_DSYNC`
 *    is safe when it returns. `O_DIRECT` and `sync_file_range` make nothing safe, since the write may wait in the
 *    disk's own cache.
 * 3. Names, truncations and attributes go through a journal, in their order. A sync commits the journal up to the
 *    latest change of its own file or folder, and no further; `journal.ts` has the details.
 * 4. A sync that fails marks the file's unsynced pages as clean, so that no later sync writes them.
 *
 * What may become of the rest is a `Loss`:
 *
 * 5. A process that is killed loses nothing, since the kernel goes on.
 * 6. Data reaches the disk page by page, in any order, and independently of the names. So a power loss may take the data
 *    of all files or of one, the end of a write, or one page. A page that is lost holds what it held before, or zeros.
 * 7. A page is written whole: with one write to it, all earlier writes to it survive.
 * 8. If the journal's end is lost, so is each later write that has made a file longer or needed a new block.
 *    Writes over older data may survive, and so may the part of a write that lies within the file's old length.
 * 9. An append into a block that is partly filled needs no new block, so ext4 commits its length without waiting for
 *    its bytes. The file then ends with zeros, at most up to the end of that block.
 *
 * Strict POSIX replaces rule 3: a name is safe only after a sync of its folder, a file's length and attributes only
 * after a sync of the file, and any one unsafe name may be lost alone.
 */

import { Draft } from './draft.ts';
import { commitsOf, isMetadata, type Journal, journals } from './journal.ts';
import { type Image, type Operation, PAGE, pagesOf, type Recording } from './recording.ts';

/** Whose promises a program may rely on. */
export type Rules = 'linux' | 'posix';

/** What a crash takes of the changes that are not safe yet. Operations are given by their index. */
export type Loss =
  | { readonly rule: 'nothing' }
  | { readonly rule: 'everything' }
  | { readonly rule: 'all data' }
  /** All names from this operation on, which is the first unsafe change of the journal. */
  | { readonly rule: 'all names'; readonly from: number }
  | { readonly rule: 'one name'; readonly operation: number }
  | { readonly rule: 'one file'; readonly inode: number }
  | { readonly rule: 'one page'; readonly inode: number; readonly page: number }
  /** The pages of the latest write, from this one on. */
  | { readonly rule: 'torn write'; readonly operation: number; readonly page: number }
  /** The new length of a file whose latest write has overwritten its end and made it longer. */
  | { readonly rule: 'old length'; readonly operation: number; readonly size: number }
  | Zeros;

/** The writes to a file from an operation and a page on, while the file has this length. It ends within that page. */
export interface Zeros {
  readonly rule: 'zeros';
  readonly inode: number;
  readonly from: number;
  readonly page: number;
  readonly size: number;
}

/** A crash after so many operations have ended. */
export interface Crash {
  readonly after: number;
  readonly loss: Loss;
}

/** The length and the blocks of a file. */
interface Shape {
  size: number;
  /** The pages that certainly have a block. */
  readonly pages: Set<number>;
  /** The page in which a truncation has ended the file, if it had a block. */
  cutPage?: number | undefined;
  /** The index of the latest operation that has changed the shape. */
  changedBy: number;
}

/** The crashes of one recording. */
export class DiskModel {
  readonly recording: Recording;
  readonly rules: Rules;
  /** By the index of a change: the index of the sync that makes it safe. */
  readonly #safeAfter = new Map<number, number>();
  /** By the index of a write: the index of the failed sync that has dropped it. */
  readonly #droppedBy = new Map<number, number>();
  /** By the index of a write: the latest operation up to it that has changed its file's length or blocks. */
  readonly #reshapedBy = new Map<number, number>();
  /** By the index of a sync: the latest such operation that its writes depend on. */
  readonly #reshapes = new Map<number, number>();
  /** By the index of a write that begins within its file and ends beyond it: the length before it. */
  readonly #oldLengths = new Map<number, number>();
  /** By the index of a write that appends into a block which is partly filled: what rule 9 makes of it. */
  readonly #zeros = new Map<number, Zeros>();
  readonly #commits = new Map<Journal, ReadonlyMap<number, number>>();

  constructor(recording: Recording, rules: Rules = 'linux') {
    this.recording = recording;
    this.rules = rules;
    this.#followShapes();
    this.#followSyncs();
    if (rules === 'linux') this.#followJournals();
  }

  /** The file systems whose journals need not have committed a change by the time of a crash. */
  journalsWithout(index: number, { after }: Crash): readonly Journal[] {
    return journals.filter((journal) => (this.#commits.get(journal)?.get(index) ?? after) >= after);
  }

  /** The loss of a write's bytes without that of its length; undefined unless rule 9 allows it. */
  zerosFor(index: number): Zeros | undefined {
    return this.#zeros.get(index);
  }

  /** The ways in which a write can reach the disk in part, as long as it is the latest of its file. */
  tearsOf(operation: number): readonly Loss[] {
    const write = this.recording.operations[operation];
    if (write?.kind !== 'write') return [];
    const laterPages = pagesOf(write).slice(1).toReversed();
    const tears: Loss[] = laterPages.map((page) => ({ rule: 'torn write', operation, page }));
    const size = this.#oldLengths.get(operation);
    // At the border of a page, that is a torn write.
    if (size !== undefined && size % PAGE !== 0) tears.push({ rule: 'old length', operation, size });
    const zeros = this.zerosFor(operation);
    return zeros ? [...tears, zeros] : tears;
  }

  /** Whether a sync that has failed has dropped any data. That of a folder has none to drop. */
  get hasDroppedData(): boolean {
    return [...this.#droppedBy.keys()].some((index) => this.recording.operations[index]?.kind === 'write');
  }

  /** The index of the sync that makes a change safe; infinite if there is none. */
  safeAfter(index: number): number {
    return this.#safeAfter.get(index) ?? Number.POSITIVE_INFINITY;
  }

  /** Whether a page of a write, or any other change, is on the disk after a crash. Rule 7 may add to that. */
  survives(index: number, page: number, { after, loss }: Crash): boolean {
    const operation = this.recording.operations[index];
    if (operation === undefined || index >= after) return false;
    if (loss.rule === 'nothing' || this.safeAfter(index) < after) return true;
    if ((this.#droppedBy.get(index) ?? after) < after) return false;
    const isWrite = operation.kind === 'write';
    switch (loss.rule) {
      case 'everything':
        return false;
      case 'all data':
        return !isWrite;
      case 'all names':
        return isWrite && (this.rules === 'posix' || (this.#reshapedBy.get(index) ?? -1) < loss.from);
      case 'one name':
        return index !== loss.operation;
      case 'one file':
        return !isWrite || operation.inode !== loss.inode;
      case 'one page':
        return !isWrite || operation.inode !== loss.inode || page !== loss.page;
      case 'torn write':
        return index !== loss.operation || page < loss.page;
      case 'old length':
        return index !== loss.operation || (page + 1) * PAGE <= loss.size;
      case 'zeros':
        return !isWrite || operation.inode !== loss.inode || index < loss.from || page < loss.page;
    }
  }

  /** The changes that a crash takes, wholly or in part. */
  lostIn(crash: Crash): readonly Operation[] {
    return this.recording.operations.slice(0, crash.after).filter((operation, index) => {
      if (operation.kind === 'write') return pagesOf(operation).some((page) => !this.survives(index, page, crash));
      return isMetadata(operation) && !this.survives(index, 0, crash);
    });
  }

  /** What the folder holds after a crash. An inode that no operation has changed is the very object of the recording. */
  imageAfter(crash: Crash): Image {
    if (crash.loss.rule === 'old length') return this.#withOldLength(crash.after, crash.loss);
    const done = this.recording.operations.slice(0, crash.after);
    const lastSurvivors = new Map<string, number>();
    for (const [index, operation] of done.entries())
      for (const page of operation.kind === 'write' ? pagesOf(operation) : [])
        if (this.survives(index, page, crash)) lastSurvivors.set(`${operation.inode} ${page}`, index);
    const draft = new Draft(this.recording.before);
    for (const [index, operation] of done.entries()) {
      if (operation.kind === 'write')
        draft.write(operation, (page) => index <= (lastSurvivors.get(`${operation.inode} ${page}`) ?? -1));
      else if (this.survives(index, 0, crash)) draft.change(operation);
    }
    const { loss } = crash;
    if (loss.rule === 'zeros')
      draft.change({ kind: 'resize', inode: loss.inode, size: loss.size, endedMs: done[loss.from]?.endedMs ?? 0 });
    return draft.image;
  }

  /** What the folder holds after the whole run, if the model has seen all of it. */
  get finalImage(): Image {
    return this.imageAfter({ after: this.recording.operations.length, loss: { rule: 'nothing' } });
  }

  #withOldLength(after: number, { operation, size }: Loss & { rule: 'old length' }): Image {
    const draft = new Draft(this.imageAfter({ after, loss: { rule: 'nothing' } }));
    const write = this.recording.operations[operation];
    if (write?.kind === 'write') draft.change({ kind: 'resize', inode: write.inode, size, endedMs: write.endedMs });
    return draft.image;
  }

  /** Rules 1, 2 and 4. Each change outside the journal waits in the queue of one inode, until a sync takes it from there. */
  #followSyncs(): void {
    const { operations } = this.recording;
    const queues = new Map<number, number[]>();
    const takeBefore = (beganMs: number, inode: number): readonly number[] => {
      const waiting = queues.get(inode) ?? [];
      const firstLater = waiting.findIndex((index) => (operations[index]?.endedMs ?? 0) > beganMs);
      return waiting.splice(0, firstLater < 0 ? waiting.length : firstLater);
    };
    const coveredBy = ({ inode, ofLastWrite, beganMs }: Operation & { kind: 'sync' }): readonly number[] => {
      if (inode === undefined) return [...queues.keys()].flatMap((each) => takeBefore(beganMs, each));
      return ofLastWrite ? (queues.get(inode)?.splice(-1) ?? []) : takeBefore(beganMs, inode);
    };
    for (const [index, operation] of operations.entries()) {
      if (operation.kind === 'sync') {
        const covered = coveredBy(operation);
        for (const change of covered) this.#safeAfter.set(change, index);
        this.#reshapes.set(index, this.#reshapedBy.get(covered.at(-1) ?? -1) ?? -1);
      } else if (operation.kind === 'failure') {
        const { inode, beganMs } = operation;
        for (const dropped of inode === undefined ? [] : takeBefore(beganMs, inode))
          this.#droppedBy.set(dropped, index);
      } else if (operation.kind === 'write' || this.rules === 'posix') {
        // A rename is atomic, so it is safe with the folder of its new name, which is its last entry.
        const folder = operation.kind === 'names' ? operation.entries.at(-1)?.folder : undefined;
        const inode = folder ?? operation.inode;
        if (!queues.has(inode)) queues.set(inode, []);
        queues.get(inode)?.push(index);
      }
    }
  }

  /** Rule 3. A change is safe once each file system has committed it. */
  #followJournals(): void {
    for (const journal of journals) this.#commits.set(journal, commitsOf(journal, this.recording, this.#reshapes));
    for (const [index, operation] of this.recording.operations.entries()) {
      if (!isMetadata(operation)) continue;
      const syncs = [...this.#commits.values()].map((commits) => commits.get(index) ?? Number.POSITIVE_INFINITY);
      this.#safeAfter.set(index, Math.max(...syncs));
    }
  }

  /** What rules 8 and 9 need to know. */
  #followShapes(): void {
    const { before, operations } = this.recording;
    const shapes = new Map<number, Shape>();
    for (const [index, operation] of operations.entries()) {
      if (operation.kind !== 'write' && operation.kind !== 'resize') continue;
      const old = before.get(operation.inode);
      const shape: Shape = shapes.get(operation.inode) ?? {
        size: old?.size ?? 0,
        pages: new Set(old?.pages.keys()),
        changedBy: -1,
      };
      shapes.set(operation.inode, shape);
      if (operation.kind === 'resize') {
        if (operation.size < shape.size) {
          const last = Math.floor(operation.size / PAGE);
          shape.cutPage = shape.pages.has(last) || shape.cutPage === last ? last : undefined;
          shape.pages.clear();
        }
        shape.size = operation.size;
        shape.changedBy = index;
        continue;
      }
      const end = operation.offset + operation.data.length;
      const pages = pagesOf(operation);
      if (operation.offset < shape.size && shape.size < end) this.#oldLengths.set(index, shape.size);
      const last = Math.floor(shape.size / PAGE);
      const isPartlyFilled = shape.size % PAGE !== 0 && (shape.pages.has(last) || shape.cutPage === last);
      if (isPartlyFilled && end > shape.size && pages.includes(last)) {
        const size = Math.min(end, (last + 1) * PAGE);
        this.#zeros.set(index, { rule: 'zeros', inode: operation.inode, from: index, page: last, size });
      }
      if (end > shape.size || pages.some((page) => !shape.pages.has(page))) shape.changedBy = index;
      shape.size = Math.max(shape.size, end);
      for (const page of pages) shape.pages.add(page);
      this.#reshapedBy.set(index, shape.changedBy);
    }
  }
}
