/**
 * What was written and read in one workload. Only the order of events counts, and each costs constant time, since a key
 * has few writes. Where writes of one key overlap, either may be the later one until a read has told.
 */

import type { Reply } from '../../history/events.ts';
import type { Answer } from '../driver/store.ts';
import type { Change, Workload } from '../workloads/workload.ts';

const NEVER = 2 ** 30 - 1;

/** A write, with the lines of its events. */
export interface Write extends Omit<Change, 'keptMs'> {
  readonly called: number;
  /** The time of that line. */
  readonly sentMs: number;
  /** A read that is answered from this time on may lack it. */
  readonly keptUntilMs: number;
  /** The write of its key that was sent before it. */
  readonly previous: Write | undefined;
  /** Whether another write of its key was under way at the same time, so that the store may have refused it for that. */
  isContended: boolean;
  /** The line by which it has certainly taken effect. A write that is sent later takes its place. */
  applied: number;
  /** An overlapping write that a read has shown to be the later one. */
  overwrittenBy: Write | undefined;
  answer: Answer | undefined;
  /** The line from which reads must show it: that of its acknowledgement, or with `monotonicReads` of its first read. */
  due: number;
  /** The time of that line. */
  dueMs: number;
  /** Reads need not show it: a fault may have taken it within the budget, or has. */
  excuse: 'at risk' | 'lost' | undefined;
}

/** Whether every order of the writes that explains the history has the first before the second. */
export function precedes(first: Write, second: Write): boolean {
  return first.applied < second.called || first.overwrittenBy === second;
}

/** The first few of some names. */
export function someOf(names: readonly string[]): string {
  return names.length > 3 ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more` : names.join(', ');
}

const DELETION = 'the deletion of ';

/** Whether {@link nameOf} has given this name to a deletion. */
export function isDeletion(name: string): boolean {
  return name.startsWith(DELETION);
}

/** Such as `w7`, `k2=v9` or `the deletion of k2`. */
export function nameOf({ key, item }: Change): string {
  return item ?? `${DELETION}${key}`;
}

/** What the application, or one node, has answered last. */
export class Readout {
  readonly dataset: Dataset;
  readonly node: string | undefined;
  /** The lines of that read. */
  called = 0;
  answered = 0;
  atMs = 0;
  /** The line of the last read that lacked an item of the one before. */
  shrunk = 0;
  /** Whether any read had fewer items than the one before. */
  hasBecomeShorter = false;
  readonly held = new Map<string, Write>();
  /** Items that nobody has written. */
  readonly invented = new Set<string>();
  /** Items which say that only a part of a write is there, each with the line of the first read that had it. */
  readonly parts = new Map<string, number>();
  /** The keys that have changed since they were last found up to date. */
  readonly #unchecked = new Set<string>();
  #dueSeen = 0;

  constructor(dataset: Dataset, node: string | undefined) {
    this.dataset = dataset;
    this.node = node;
  }

  /** Takes a read, and gives the writes that are new in it. */
  update({ call, added = [], removed = [] }: Reply, line: number): readonly Write[] {
    [this.called, this.answered] = [call, line];
    if (removed.length > 0) this.shrunk = line;
    if (removed.length > added.length) this.hasBecomeShorter = true;
    for (const item of removed) {
      const key = this.dataset.workload.keyOf(item);
      if (!this.parts.delete(item) && !this.invented.delete(item) && this.held.delete(key)) this.#unchecked.add(key);
    }
    return added.flatMap((item) => {
      if (this.dataset.workload.isPart?.(item)) {
        this.parts.set(item, line);
        return [];
      }
      const write = this.dataset.writeOf(item);
      if (write === undefined) this.invented.add(item);
      else this.held.set(write.key, write);
      if (write !== undefined && (write.overwrittenBy || this.dataset.latest.get(write.key) !== write))
        this.#unchecked.add(write.key);
      return write ?? [];
    });
  }

  /** Has a key looked at again, since more is known of the order of its writes. */
  recheck(key: string): void {
    this.#unchecked.add(key);
  }

  /** The writes that can have left a key as this read shows it: the one that it holds, or else deletions. */
  explanationsOf(key: string): readonly Write[] {
    const held = this.held.get(key);
    if (held !== undefined) return [held];
    return this.dataset
      .writesOf(key)
      .filter(({ item, answer, called }) => item === undefined && answer !== 'failed' && called < this.answered);
  }

  /** Whether it shows this write, or one of the key that may have followed it. A write that may be gone by now counts as shown. */
  shows(write: Write): boolean {
    if (this.atMs >= write.keptUntilMs || this.held.get(write.key) === write) return true;
    return this.explanationsOf(write.key).some((each) => !precedes(each, write));
  }

  /** Whether it lacks a write that it may lack by now. */
  hasLetGo({ key, keptUntilMs }: Write): boolean {
    return this.atMs >= keptUntilMs && !this.held.has(key);
  }

  /** The writes that it does not show, also those that are at risk or were overwritten. It takes time for each write. */
  misses(before = this.called): readonly Write[] {
    return this.dataset.due.filter((write) => write.due < before && write.excuse !== 'lost' && !this.shows(write));
  }

  /** The writes that were due before a line and that it does not show, the oldest first. */
  lacks(before = this.called): readonly Write[] {
    const { dataset } = this;
    for (const write of dataset.due.slice(this.#dueSeen))
      if (this.held.get(write.key) !== write) this.#unchecked.add(write.key);
    this.#dueSeen = dataset.due.length;
    const lacking: Write[] = [];
    for (const key of this.#unchecked) {
      const lacked = dataset.lastDue(key, before).find((write) => !this.shows(write));
      if (lacked !== undefined) lacking.push(lacked);
      else if (!dataset.isAtRisk && this.#staysUpToDate(key, before)) this.#unchecked.delete(key);
    }
    return lacking.sort((one, other) => one.due - other.due);
  }

  /** It may not if a write has become due since that line, or if the deletion that explains its absence can still fail. */
  #staysUpToDate(key: string, before: number): boolean {
    const isOpen = ({ due, item, answer }: Write): boolean =>
      (due >= before && due !== NEVER) || (item === undefined && answer === undefined && !this.held.has(key));
    return !this.dataset.writesOf(key).some(isOpen);
  }
}

/** The writes of one workload, and its copies. */
export class Dataset {
  readonly workload: Workload;
  /** The last write of each key. */
  readonly latest = new Map<string, Write>();
  /** The writes that reads must show, in the order in which they became so. */
  readonly due: Write[] = [];
  /** Whether writes are excused for the time being. A key that passes meanwhile must be looked at again. */
  isAtRisk = false;
  readonly #copies = new Map<string | undefined, Readout>();
  /** The keys that have changed on a node since all were last found to agree on them. */
  readonly #uncompared = new Set<string>();
  /** The keys with overlapping writes that are due, and whose order no read has told yet. */
  readonly #unordered = new Set<string>();

  constructor(workload: Workload) {
    this.workload = workload;
  }

  /** That of a node, or without one that of the application. */
  copy(node?: string): Readout {
    const copy = this.#copies.get(node) ?? new Readout(this, node);
    this.#copies.set(node, copy);
    return copy;
  }

  /** The copies of the nodes that have answered a read which began after a line. */
  nodeCopies(since: number): readonly Readout[] {
    return [...this.#copies.values()].filter(({ node, called }) => node !== undefined && called > since);
  }

  send({ key, item, keptMs = Number.POSITIVE_INFINITY }: Change, called: number, atMs: number): Write {
    const rivals = this.writesOf(key).filter(({ answer }) => answer === undefined || answer === 'unknown');
    for (const rival of rivals) rival.isContended = true;
    const write = {
      key,
      item,
      called,
      sentMs: atMs,
      keptUntilMs: keptMs === 0 ? 0 : atMs + keptMs,
      previous: this.latest.get(key),
      isContended: rivals.length > 0,
      applied: NEVER,
      overwrittenBy: undefined,
      answer: undefined,
      due: NEVER,
      dueMs: 0,
      excuse: undefined,
    };
    this.latest.set(key, write);
    return write;
  }

  /** From this line on, reads must show the write. */
  markDue(write: Write, line: number, atMs: number): void {
    if (write.due !== NEVER) return;
    write.due = line;
    write.dueMs = atMs;
    write.applied = Math.min(write.applied, line);
    this.due.push(write);
    if (write.isContended) this.#unordered.add(write.key);
  }

  /**
   * Learns the order of overlapping writes from a read that may not lag. If both were due before it began, the one that it
   * shows is the later one, and all further reads must agree. While a fault may take either, a read tells nothing.
   */
  orderBy(copy: Readout): void {
    if (this.isAtRisk) return;
    for (const key of this.#unordered) {
      const rivals = this.lastDue(key, copy.called);
      for (const rival of rivals) {
        const [later, ...others] = copy.explanationsOf(key).filter((each) => !precedes(each, rival));
        if (later === undefined || later === rival || others.length > 0 || !rivals.includes(later)) continue;
        rival.overwrittenBy = later;
        for (const each of this.#copies.values()) each.recheck(key);
      }
      if (this.lastDue(key, NEVER).length <= 1) this.#unordered.delete(key);
    }
  }

  /** Takes a read, and gives the writes that are new in it. */
  read(node: string | undefined, reply: Reply, line: number): readonly Write[] {
    const added = this.copy(node).update(reply, line);
    if (node === undefined) return added;
    for (const { key } of added) this.#uncompared.add(key);
    for (const item of reply.removed ?? []) this.#uncompared.add(this.workload.keyOf(item));
    return added;
  }

  writeOf(item: string): Write | undefined {
    let write = this.latest.get(this.workload.keyOf(item));
    while (write !== undefined && write.item !== item) write = write.previous;
    return write;
  }

  /** The writes of a key, from the one that was sent last. */
  writesOf(key: string): readonly Write[] {
    const writes: Write[] = [];
    for (let write = this.latest.get(key); write !== undefined; write = write.previous) writes.push(write);
    return writes;
  }

  /** Of the writes of a key that were due before a line and have no excuse, those that may be the last. */
  lastDue(key: string, before: number): readonly Write[] {
    const due = this.writesOf(key).filter((write) => write.due < before && write.excuse === undefined);
    return due.length <= 1 ? due : due.filter((write) => !due.some((other) => precedes(write, other)));
  }

  /** A write that only some of the nodes hold. They must be all nodes of the cluster. */
  disputed(nodes: readonly string[]): Write | undefined {
    const copies = nodes.map((node) => this.copy(node));
    for (const key of this.#uncompared) {
      const held = copies.map((copy) => copy.held.get(key));
      if (held.some((write) => write !== held[0])) return held.find((write) => write !== undefined);
      this.#uncompared.delete(key);
    }
    return undefined;
  }
}
