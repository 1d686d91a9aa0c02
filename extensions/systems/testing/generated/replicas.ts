/**
 * Simulates the nodes of a correct replicated store in memory, with quorum writes, elections and repair, for the kit's
 * tests of itself. A node's data is a set of changes that only grows, so catching up and elections merge sets. Every
 * change is on the simulated disk before it is acknowledged.
 */

import type { Link } from '../../history/events.ts';
import type { Answer } from '../../stores/driver/store.ts';
import { never, pause } from '../memoryCluster.ts';
import { type Design, hasLeader } from './design.ts';

/** A write. Of the changes of one key, that with the highest number counts. */
export interface NumberedWrite {
  readonly number: number;
  readonly sort: 'id' | 'key' | 'expiring' | 'transaction';
  readonly key: string;
  /** Undefined for a deletion. For an expiring key it is the end of its time, and for a transaction its rows. */
  readonly value: string | undefined;
}

/** One node. */
export interface GeneratedNode {
  readonly name: string;
  readonly changes: Set<NumberedWrite>;
  isStopped: boolean;
  isFrozen: boolean;
  isFull: boolean;
  /** It does not run, since it has found that a checksum is wrong. */
  isDamaged: boolean;
  /** When it has finished starting. */
  upAtMs: number;
}

/** The nodes of one store, and what they do together. */
export class Replicas {
  private readonly design: Design;
  readonly all: GeneratedNode[] = [];
  readonly quorum: number;
  /** Each id that was sent to any node, with its change. */
  readonly ids = new Map<string, NumberedWrite>();
  links: readonly Link[] = [];
  /** How many holders it takes to read a change: the data shards of an erasure code, or else one copy. */
  readonly #needed: number;
  #leader: GeneratedNode | undefined;
  /** When the election that is under way has begun. */
  #electingSinceMs: number | undefined;
  /** All changes, by their numbers from 1. */
  readonly #made: NumberedWrite[] = [];
  #calls = 0;

  constructor(design: Design) {
    this.design = design;
    for (const name of 'abcdef'.slice(0, design.size)) this.add(name);
    this.quorum = Math.floor(design.size / 2) + 1;
    this.#needed = design.layout === 'erasure-coded' ? design.size / 2 : 1;
    this.#leader = this.all[0];
  }

  /** Adds a running node without data. */
  add(name: string): void {
    this.all.push({
      name,
      changes: new Set(),
      isStopped: false,
      isFrozen: false,
      isFull: false,
      isDamaged: false,
      upAtMs: 0,
    });
  }

  /** Takes a node out for good. */
  remove(name: string): void {
    for (const gone of this.all.splice(this.all.indexOf(this.named(name)), 1)) gone.isStopped = true;
  }

  named(name: string): GeneratedNode {
    const found = this.all.find((each) => each.name === name);
    if (found === undefined) throw new Error(`there is no node ${name}`);
    return found;
  }

  /** Whether the node accepts connections. A frozen one does, but answers nothing. */
  listens({ isStopped, isDamaged, upAtMs }: GeneratedNode): boolean {
    return !isStopped && !isDamaged && upAtMs <= performance.now();
  }

  /** The leader, once an election that is needed has had its time. The winner first collects what its voters hold. */
  leader(): GeneratedNode | undefined {
    if (this.design.layout !== 'failover' || (this.#leader && this.#hasQuorum(this.#leader))) return this.#leader;
    const winner = this.all.findLast((each) => this.#hasQuorum(each));
    this.#leader = undefined;
    this.#electingSinceMs = winner && (this.#electingSinceMs ?? performance.now());
    if (winner === undefined || performance.now() < (this.#electingSinceMs ?? 0) + this.design.recoveryMs)
      return undefined;
    for (const change of this.#readable(this.#peersOf(winner))) winner.changes.add(change);
    this.#electingSinceMs = undefined;
    this.#leader = winner;
    return winner;
  }

  async write(sort: NumberedWrite['sort'], key: string, value: string | undefined): Promise<Answer> {
    const entry = await this.#entry();
    if (entry === undefined || entry.isFull) return 'failed';
    const holders = this.#peersOf(entry).filter(({ isFull }) => !isFull);
    const { withoutQuorum } = this.design;
    if (holders.length < this.quorum && withoutQuorum === 'fails') return 'failed';
    const change = { number: this.#made.length + 1, sort, key, value };
    this.#made.push(change);
    if (sort === 'id') this.ids.set(key, change);
    for (const { changes } of holders) changes.add(change);
    if (holders.length >= this.quorum) return 'ok';
    if (withoutQuorum === 'throws') throw new Error('no quorum');
    return withoutQuorum === 'hangs' ? never() : pause(1000).then(() => 'unknown');
  }

  /** The nodes from which the application's read gets its answer. */
  async sources(): Promise<readonly GeneratedNode[]> {
    const entry = await this.#entry();
    const peers = entry === undefined ? [] : this.#peersOf(entry);
    if (entry !== undefined && hasLeader(this.design)) return [entry];
    // Any quorum has one holder of each acknowledged write, but an erasure code needs more of them.
    const enough = this.#needed + this.all.length - this.quorum;
    if (peers.length < enough) throw new Error('too few nodes answer');
    return this.#needed === 1 ? peers.slice(-enough) : peers;
  }

  /** The changes that can be read from these nodes together. */
  contents(sources: readonly GeneratedNode[]): Iterable<NumberedWrite> {
    return sources.length === 1 && sources[0] ? sources[0].changes : this.#readable(sources);
  }

  /** Whether a change can be read from these nodes together. */
  canRead(change: NumberedWrite, sources: readonly GeneratedNode[]): boolean {
    return sources.filter(({ changes }) => changes.has(change)).length >= this.#needed;
  }

  /** Each node takes what it lacks from those that it reaches. Shards that can never be read again are removed. */
  repair(): void {
    // Nodes with the same peers get the same, which is costly to collect.
    const collected = new Map<string, readonly NumberedWrite[]>();
    for (const replica of this.all.filter((each) => this.#runs(each) && !each.isFull)) {
      const peers = this.#peersOf(replica);
      const names = peers.map(({ name }) => name).join();
      const readable = collected.get(names) ?? this.#readable(peers);
      collected.set(names, readable);
      if (this.#needed === 1 && replica.changes.size === readable.length) continue;
      if (peers.length === this.all.length) replica.changes.clear();
      for (const change of readable) replica.changes.add(change);
    }
  }

  #runs(replica: GeneratedNode): boolean {
    return this.listens(replica) && !replica.isFrozen;
  }

  /** The running nodes that talk with this one in both directions, itself included. */
  #peersOf(replica: GeneratedNode): readonly GeneratedNode[] {
    const isCut = ({ name }: GeneratedNode) =>
      this.links.some((link) => link.includes(name) && link.includes(replica.name));
    return this.#runs(replica) ? this.all.filter((each) => each === replica || (this.#runs(each) && !isCut(each))) : [];
  }

  #hasQuorum(replica: GeneratedNode): boolean {
    return this.#peersOf(replica).length >= this.quorum;
  }

  #readable(sources: readonly GeneratedNode[]): readonly NumberedWrite[] {
    const holders = new Uint8Array(this.#made.length + 1);
    for (const { changes } of sources) for (const { number } of changes) holders[number] = (holders[number] ?? 0) + 1;
    return this.#made.filter(({ number }) => (holders[number] ?? 0) >= this.#needed);
  }

  /** The node that takes the client's next call. A call to a frozen one waits until it is resumed. */
  async #entry(): Promise<GeneratedNode | undefined> {
    await pause(this.design.callMs);
    const listening = this.all.filter((each) => this.listens(each));
    this.#calls += 1;
    const place = this.design.client === 'sticky' ? 0 : this.#calls % listening.length;
    const entry = hasLeader(this.design) ? this.leader() : listening[place];
    while (entry?.isFrozen) await pause(1000);
    return entry && this.#runs(entry) ? entry : undefined;
  }
}
