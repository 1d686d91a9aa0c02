/*
 * Enumerates the distinct states in which a crash could leave a folder, given the recorded file operations of a program
 * and the rules of `model.ts`.
 *
 * Two crashes leave the same state if the same changes survive them. Each change, and each page of a write, has a
 * random-looking tag, and a set of changes is known by the XOR of its tags. So one pass finds all states without
 * building any of them.
 */

import { countBelow } from '../../../model/util/sampling.ts';
import { isMetadata } from './journal.ts';
import type { Crash, DiskModel, Loss, Zeros } from './model.ts';
import { formOfPath } from './patterns.ts';
import { type Operation, PAGE, pagesOf } from './recording.ts';

/** A state, by the last crash that leaves it. By then the program has acknowledged the most. */
export interface CrashState extends Crash {
  /** When the state first becomes possible. */
  readonly sinceMs: number;
  /** The state is possible until this time, when the next operation ends. Infinite after the last operation. */
  readonly untilMs: number;
  /**
   * The same for states that arise in the same way, at another offset or in a file with another number. Fixtures store
   * it as the key of their state, so its words never change.
   */
  readonly form: string;
  /** The same for crashes of one recording that leave the same state. */
  readonly key: bigint;
}

/** Losses of one file or name are enumerated for so many of the latest. A program that never syncs may have thousands. */
const LATEST = 8;

/** SplitMix64 of the operation's index and the page. */
function tagOf(index: number, page: number): bigint {
  let bits = BigInt.asUintN(64, ((BigInt(index + 1) << 32n) + BigInt(page)) * 0x9e3779b97f4a7c15n);
  bits = BigInt.asUintN(64, (bits ^ (bits >> 30n)) * 0xbf58476d1ce4e5b9n);
  bits = BigInt.asUintN(64, (bits ^ (bits >> 27n)) * 0x94d049bb133111ebn);
  return bits ^ (bits >> 31n);
}

/** The unsafe writes of one file. */
interface DirtyFile {
  readonly inode: number;
  tags: bigint;
  readonly pages: Map<number, bigint>;
  latest: Operation & { kind: 'write' };
  /** The page at which the write before the latest has ended. */
  earlierPage: number | undefined;
}

/** The unsafe appends to a file of which ext4 may keep the length alone, with the tags of what is then lost. */
interface Appends {
  readonly loss: Zeros;
  readonly tags: bigint;
}

/** A length is no page, so it has tags of its own. */
function tagOfLength(index: number, size: number): bigint {
  return tagOf(index, -1 - (size % PAGE));
}

function tagsFrom(firstPage: number, index: number, write: Operation & { kind: 'write' }): bigint {
  return pagesOf(write).reduce((tags, page) => (page < firstPage ? tags : tags ^ tagOf(index, page)), 0n);
}

/** A loss with the tags of what it takes, and an operation on the file to which it applies. */
interface Option {
  readonly loss: Loss;
  readonly tags: bigint;
  readonly on?: Operation;
}

/** Follows a recording, and knows at each moment what is not safe. */
class UnsafeChanges {
  private readonly model: DiskModel;
  /** The tags of all changes so far. */
  done = 0n;
  #after = 0;
  #data = 0n;
  #names = 0n;
  /** The tags of what is lost with the journal's end. */
  #withJournal = 0n;
  #hasFailedSync = false;
  readonly #files = new Map<number, DirtyFile>();
  readonly #appends = new Map<number, Appends>();
  #latestFiles: readonly number[] = [];
  #metadata: number[] = [];
  readonly #writes = new Set<number>();
  /** By the index of a sync: the changes that it makes safe. */
  readonly #covered = new Map<number, number[]>();

  constructor(model: DiskModel) {
    this.model = model;
  }

  /** Takes the next operation. */
  take(operation: Operation): void {
    const index = this.#after++;
    if (operation.kind === 'failure') this.#hasFailedSync ||= operation.inode !== undefined;
    else if (operation.kind === 'sync') this.#takeSync(index);
    else this.#takeChange(operation, index);
  }

  /** What a crash may take now, the mildest first. */
  *options(): Generator<Option> {
    yield { loss: { rule: 'nothing' }, tags: 0n };
    yield { loss: { rule: 'everything' }, tags: this.#data ^ this.#names };
    yield { loss: { rule: 'all data' }, tags: this.#data };
    // The other losses would keep the pages that a failed sync has dropped.
    if (this.#hasFailedSync) return;
    const [from] = this.#metadata;
    if (from !== undefined) yield { loss: { rule: 'all names', from }, tags: this.#withJournal };
    for (const { inode, tags, latest } of this.#dirtyFiles(this.#latestFiles))
      yield { loss: { rule: 'one file', inode }, tags, on: latest };
    yield* this.#zeros();
    yield* this.#tornWrites();
    yield* this.#lostPages();
    if (this.model.rules === 'posix') yield* this.#lostNames();
  }

  *#tornWrites(): Generator<Option> {
    const operation = this.#after - 1;
    const write = this.model.recording.operations[operation];
    if (write?.kind !== 'write') return;
    // The tears come from the last page to the first.
    let tornTags = 0n;
    for (const loss of this.model.tearsOf(operation)) {
      if (loss.rule === 'torn write') {
        tornTags ^= tagOf(operation, loss.page);
        yield { loss, tags: tornTags, on: write };
      } else if (loss.rule === 'old length') {
        yield { loss, tags: tagOfLength(operation, loss.size), on: write };
      } else if (loss.rule === 'zeros') {
        yield { loss, tags: tagsFrom(loss.page, operation, write) ^ tagOfLength(operation, loss.size), on: write };
      }
    }
  }

  *#zeros(): Generator<Option> {
    for (const { inode, latest } of this.#dirtyFiles(this.#latestFiles)) {
      const { loss, tags = 0n } = this.#appends.get(inode) ?? {};
      if (loss) yield { loss, tags: tags ^ tagOfLength(loss.from, loss.size), on: latest };
    }
  }

  /** Before a file's sync ends, and at the end of the run, any page may be lost. After a write, the pages that it has overtaken. */
  *#lostPages(): Generator<Option> {
    const { operations } = this.model.recording;
    const last = operations[this.#after - 1];
    const next = operations[this.#after];
    const isAllDue = next === undefined || (next.kind === 'sync' && next.inode === undefined);
    const isDue = (inode: number): boolean =>
      isAllDue || (next?.kind === 'sync' && next.inode === inode && !next.ofLastWrite);
    for (const file of this.#dirtyFiles(new Set([...this.#latestFiles, next?.inode ?? -1]))) {
      const { inode, latest, earlierPage } = file;
      const written = latest === last || isDue(inode) ? pagesOf(latest) : [];
      const overtaken = latest === last && earlierPage !== undefined ? [earlierPage, ...written] : written;
      for (const page of isDue(inode) ? file.pages.keys() : overtaken) {
        const tags = file.pages.get(page);
        // To lose the end of the latest write is to tear it.
        if (tags && page !== written.at(-1)) yield { loss: { rule: 'one page', inode, page }, tags, on: latest };
      }
    }
  }

  *#lostNames(): Generator<Option> {
    for (const operation of this.#metadata.slice(-LATEST)) {
      const change = this.model.recording.operations[operation];
      if (change?.kind === 'names')
        yield { loss: { rule: 'one name', operation }, tags: tagOf(operation, 0), on: change };
    }
  }

  #dirtyFiles(inodes: Iterable<number>): readonly DirtyFile[] {
    return [...inodes].flatMap((inode) => this.#files.get(inode) ?? []);
  }

  #takeChange(change: Operation, index: number): void {
    const safeAfter = this.model.safeAfter(index);
    if (!this.#covered.has(safeAfter)) this.#covered.set(safeAfter, []);
    this.#covered.get(safeAfter)?.push(index);
    if (change.kind === 'write') this.#noteLatest(change);
    if (change.kind === 'write') this.#writes.add(index);
    else this.#metadata.push(index);
    this.#followAppends(index);
    this.done ^= this.#toggle(index);
    this.#withJournal ^= this.#tagsLostWithJournal(index);
  }

  /** Takes the next unsafe change of a file. ext4 writes the data of a file before it lets the file replace another. */
  #followAppends(index: number): void {
    const change = this.model.recording.operations[index];
    if (change?.kind === 'resize' || (change?.kind === 'names' && change.replaces)) this.#appends.delete(change.inode);
    if (change?.kind !== 'write') return;
    const own = this.model.zerosFor(index);
    const { loss = own, tags = 0n } = this.#appends.get(change.inode) ?? {};
    if (loss === undefined) return;
    const size = own?.page === loss.page ? own.size : loss.size;
    this.#appends.set(change.inode, { loss: { ...loss, size }, tags: tags ^ tagsFrom(loss.page, index, change) });
  }

  /** A sync may have missed the appends that came during it. */
  #forgetSafeAppends(sync: number): void {
    const { operations } = this.model.recording;
    const writes = (this.#covered.get(sync) ?? []).filter((index) => operations[index]?.kind === 'write');
    for (const [inode, { loss }] of [...this.#appends]) {
      const lastSafe = writes.findLast((index) => operations[index]?.inode === inode) ?? -1;
      if (lastSafe < loss.from) continue;
      this.#appends.delete(inode);
      for (let index = lastSafe + 1; index < sync; index += 1)
        if (operations[index]?.inode === inode) this.#followAppends(index);
    }
  }

  #noteLatest(write: Operation & { kind: 'write' }): void {
    const { inode } = write;
    const file = this.#files.get(inode);
    if (file === undefined) {
      this.#files.set(inode, { inode, tags: 0n, pages: new Map(), latest: write, earlierPage: undefined });
    } else {
      file.earlierPage = pagesOf(file.latest).at(-1);
      file.latest = write;
    }
    this.#latestFiles = [...this.#latestFiles.filter((other) => other !== inode), inode].slice(-LATEST);
  }

  #takeSync(index: number): void {
    for (const covered of this.#covered.get(index) ?? []) {
      this.#toggle(covered);
      this.#writes.delete(covered);
    }
    this.#forgetSafeAppends(index);
    this.#metadata = this.#metadata.filter((change) => this.model.safeAfter(change) > index);
    this.#withJournal = 0n;
    if (this.#metadata.length === 0) return;
    for (const change of [...this.#metadata, ...this.#writes]) this.#withJournal ^= this.#tagsLostWithJournal(change);
  }

  /** Adds a change to the unsafe ones or takes it out again, and gives its tags. */
  #toggle(index: number): bigint {
    const change = this.model.recording.operations[index];
    const file = change?.kind === 'write' ? this.#files.get(change.inode) : undefined;
    if (change?.kind !== 'write' || file === undefined) {
      this.#names ^= tagOf(index, 0);
      return tagOf(index, 0);
    }
    let tags = 0n;
    for (const page of pagesOf(change)) {
      const tag = tagOf(index, page);
      const left = (file.pages.get(page) ?? 0n) ^ tag;
      if (left === 0n) file.pages.delete(page);
      else file.pages.set(page, left);
      tags ^= tag;
    }
    file.tags ^= tags;
    this.#data ^= tags;
    if (file.pages.size === 0) this.#files.delete(file.inode);
    return tags;
  }

  #tagsLostWithJournal(index: number): bigint {
    const change = this.model.recording.operations[index];
    const [from] = this.#metadata;
    if (change === undefined || from === undefined) return 0n;
    const pages = change.kind === 'write' ? pagesOf(change) : isMetadata(change) ? [0] : [];
    const crash: Crash = { after: this.#after, loss: { rule: 'all names', from } };
    return pages.reduce(
      (tags, page) => (this.model.survives(index, page, crash) ? tags : tags ^ tagOf(index, page)),
      0n,
    );
  }
}

/** A form is the id of a sort of state. Fixtures store it, so it must never be reworded. */
function formOf(rule: Crash['loss']['rule'], on: Operation | undefined, moment: string): string {
  return `${rule}${on?.path ? ` of ${formOfPath(on)}` : ''}${LOST_BETWEEN}${moment}`;
}

const LOST_BETWEEN = ' lost between ';

/** Whether only a power loss leaves states of this form. Forms of failed calls and of mere kills do not. */
export function needsPowerLoss(form = ''): boolean {
  return form.includes(LOST_BETWEEN) && !form.includes(formOf('nothing', undefined, ''));
}

/** The states of one recording. */
export interface CrashStates {
  /** Each state once, in the order in which the states arise. */
  readonly all: readonly CrashState[];
  /** The state that a crash at this time leaves if it takes nothing, or everything that is not safe. */
  at(ms: number, rule: 'nothing' | 'everything'): Crash & { readonly key: bigint };
}

/**
 * Enumerates the states. To try them, order them with `eachFormFirst`, and build each with `model.imageAfter`.
 * @param isKillOnly leaves out those that need a power loss.
 */
export function crashStates(model: DiskModel, isKillOnly = false): CrashStates {
  const { operations } = model.recording;
  const unsafe = new UnsafeChanges(model);
  const states = new Map<bigint, CrashState>();
  const keys: Record<'nothing' | 'everything', bigint[]> = { nothing: [], everything: [] };
  const endsMs = operations.map(({ endedMs }) => endedMs);
  let lastChange = 'the start';
  for (let after = 0; after <= operations.length; after += 1) {
    const next = operations[after];
    const untilMs = next?.endedMs ?? Number.POSITIVE_INFINITY;
    const moment = `${lastChange} and ${next?.place.call ?? 'the end'}`;
    for (const { loss, tags, on } of unsafe.options()) {
      const key = unsafe.done ^ tags;
      if (loss.rule === 'nothing' || loss.rule === 'everything') keys[loss.rule].push(key);
      if (isKillOnly && loss.rule !== 'nothing') break;
      const known = states.get(key);
      // A state keeps the mildest explanation of its last moment.
      if (known?.after === after || (known && loss.rule === 'one page' && known.loss.rule !== 'one page')) continue;
      const form = known?.form ?? formOf(loss.rule, on, moment);
      const sinceMs = known?.sinceMs ?? operations[after - 1]?.endedMs ?? 0;
      states.set(key, { after, loss, sinceMs, untilMs, form, key });
    }
    if (next === undefined) break;
    unsafe.take(next);
    if (next.kind !== 'sync') lastChange = `${next.place.call} ${formOfPath(next)}`;
  }
  return {
    all: [...states.values()],
    at(ms, rule) {
      const after = countBelow(endsMs, ms);
      return { after, loss: { rule }, key: keys[rule][after] ?? 0n };
    },
  };
}

/** The crashes after the last operation that leave distinct states. The first takes all that is not safe. */
export function crashesAtEnd(model: DiskModel): readonly [Crash, ...Crash[]] {
  const { operations } = model.recording;
  const unsafe = new UnsafeChanges(model);
  for (const operation of operations) unsafe.take(operation);
  const options = [...unsafe.options()];
  const seen = new Set(options.flatMap(({ loss, tags }) => (loss.rule === 'everything' ? tags : [])));
  const milder = options.filter(({ tags }) => !seen.has(tags) && seen.add(tags));
  const after = operations.length;
  return [{ after, loss: { rule: 'everything' } }, ...milder.map(({ loss }) => ({ after, loss }))];
}
