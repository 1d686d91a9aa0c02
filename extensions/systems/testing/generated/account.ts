/**
 * Keeps a generated store's own account of what each fault has cost: which acknowledged writes the application can no
 * longer read, and when the store would not have taken a write. It looks into the store, and uses nothing of the kit's
 * histories or checkers, so the kit's table can be tested against it.
 */

import type { Link } from '../../history/events.ts';
import type { Store } from '../../stores/driver/store.ts';

/** What has happened to the nodes. The store cannot know that a machine is lost for good, so only a row says that. */
export type FaultKind = 'crash' | 'power' | 'freeze' | 'partition' | 'shutdown' | 'full disk' | 'machine loss';

/** Whom a fault has hit. */
export type Role = 'the leader' | 'a follower' | 'one node' | 'the node' | 'a majority' | 'all nodes';

type Readable = Pick<ReadonlySet<string>, 'has'>;

/** What a store knows of itself at any instant. No question changes the store or takes time. */
export interface Insight {
  readonly nodes: readonly string[];
  readonly leaders: readonly string[];
  /** Whether it would take a write now, to whichever shard. */
  readonly takesWrites: boolean;
  /** The ids that the application would read once the store serves, if these nodes never came back. */
  readableWithout(gone: readonly string[]): Readable;
  /** Gives a test of whether the store is back to normal, with all that it holds now. */
  recovery(): () => boolean;
}

/** A driver that reports to an account. */
export interface AccountedStore {
  readonly driver: Store;
  readonly account: TrueAccount;
}

/** An acknowledged write. */
export interface Acknowledged {
  readonly id: string;
  readonly atMs: number;
}

/** Faults that were in force without a break, and all that followed until the next fault began. */
export interface TrueOutage {
  readonly kinds: Set<FaultKind>;
  readonly nodes: Set<string>;
  /** The leaders when it began. */
  readonly leaders: readonly string[];
  readonly beganMs: number;
  /** Whether a write was under way then. */
  readonly isLoaded: boolean;
  endedMs?: number;
  /** When the store was back to normal after that end. */
  normalMs?: number;
  /** The times in which the store would not have taken a write. The first may have begun in an earlier outage. */
  readonly stalls: { readonly fromMs: number; toMs: number }[];
  /** The oldest comes first. */
  lost: readonly Acknowledged[];
  /** What would be lost if the nodes that it has stopped had never come back. */
  lostWithMachines?: readonly Acknowledged[];
}

/** The smaller side of a partition: the nodes that have lost their links to most of the others. */
export function cutOffBy(links: readonly Link[], nodes: readonly string[]): readonly string[] {
  const lostBy = (node: string) =>
    nodes.filter((other) => other !== node && links.some((link) => link.includes(node) && link.includes(other)));
  return nodes.filter((node) => 2 * lostBy(node).length > nodes.length);
}

/** The account of one open store. The store calls `update` whenever its state has changed. */
export class TrueAccount {
  private readonly store: Insight;
  #outages: TrueOutage[] = [];
  /** Those that no outage has been charged with. */
  #acknowledged: readonly Acknowledged[] = [];
  #newlyAcknowledged: Acknowledged[] = [];
  readonly #stopped = new Set<string>();
  /** The other faults that are in force. */
  readonly #lasting = new Set<string>();
  #writing = 0;
  #stalledSinceMs: number | undefined;
  #isNormal: (() => boolean) | undefined;

  constructor(store: Insight) {
    this.store = store;
  }

  /** The same driver, with its acknowledgements and its faults noted. */
  watching<Driver extends Store>(driver: Driver): Driver {
    const { freeze, cutLinks, cutPower, fillDisk, stopGracefully, replace } = driver;
    const watched: Partial<Store> = {
      write: async (id, value) => {
        this.#writing += 1;
        const answer = await driver.write(id, value).finally(() => {
          this.#writing -= 1;
        });
        if (answer === 'ok') this.#newlyAcknowledged.push({ id, atMs: performance.now() });
        return answer;
      },
      stop: (node) => {
        this.#stop('crash', node);
        return driver.stop(node);
      },
      start: (node) => {
        this.#restart(node);
        return driver.start(node).finally(() => this.#endIfFaultless());
      },
      ...(stopGracefully && {
        stopGracefully: (node) => {
          this.#stop('shutdown', node);
          return stopGracefully(node);
        },
      }),
      ...(replace && {
        replace: (node) => {
          this.#restart(node);
          return replace(node).finally(() => this.#endIfFaultless());
        },
      }),
      ...(cutPower && {
        cutPower: (nodes) => {
          for (const node of nodes) this.#stop('power', node);
          return cutPower(nodes);
        },
      }),
      ...(fillDisk && {
        fillDisk: (node, on) => this.#toggle('full disk', `disk ${node}`, on, [node], () => fillDisk(node, on)),
      }),
      ...(freeze && {
        freeze: (node, on) => this.#toggle('freeze', `freeze ${node}`, on, [node], () => freeze(node, on)),
      }),
      ...(cutLinks && {
        cutLinks: (links) =>
          this.#toggle('partition', 'links', links.length > 0, cutOffBy(links, this.store.nodes), () =>
            cutLinks(links),
          ),
      }),
    };
    return { ...driver, ...watched };
  }

  update(): void {
    const nowMs = performance.now();
    const outage = this.#outages.at(-1);
    const fromMs = this.#stalledSinceMs;
    if (fromMs !== undefined && outage !== undefined) {
      const last = outage.stalls.at(-1);
      if (last?.fromMs === fromMs) last.toMs = nowMs;
      else outage.stalls.push({ fromMs, toMs: nowMs });
    }
    this.#stalledSinceMs = this.store.takesWrites ? undefined : (fromMs ?? nowMs);
    if (outage === undefined || !this.#isNormal?.()) return;
    outage.normalMs = nowMs;
    this.#isNormal = undefined;
  }

  /** Gives the outages since the last call. A write that has come back by now is not lost. */
  take(): readonly TrueOutage[] {
    if (this.#outages.length === 0) return [];
    const readable = this.#charge();
    const outages = this.#outages.splice(0);
    for (const outage of outages) outage.lost = outage.lost.filter(({ id }) => !readable.has(id));
    return outages;
  }

  /** Puts the writes that have become unreadable down to the last outage, and gives the ids that can be read. */
  #charge(): Readable {
    this.update();
    const readable = this.store.readableWithout([]);
    const all = this.#allAcknowledged();
    const outage = this.#outages.at(-1);
    if (outage !== undefined) outage.lost = all.filter(({ id }) => !readable.has(id));
    this.#acknowledged = all.filter(({ id }) => readable.has(id));
    this.#newlyAcknowledged = [];
    return readable;
  }

  #allAcknowledged(): readonly Acknowledged[] {
    return this.#acknowledged.concat(this.#newlyAcknowledged);
  }

  #begin(kind: FaultKind, nodes: readonly string[]): void {
    let outage = this.#outages.at(-1);
    if (outage === undefined || outage.endedMs !== undefined) {
      this.#charge();
      const beginning = { leaders: this.store.leaders, beganMs: performance.now(), isLoaded: this.#writing > 0 };
      outage = { ...beginning, kinds: new Set(), nodes: new Set(), stalls: [], lost: [] };
      this.#outages.push(outage);
      this.#isNormal = undefined;
    }
    outage.kinds.add(kind);
    for (const node of nodes) outage.nodes.add(node);
  }

  #endIfFaultless(): void {
    const outage = this.#outages.at(-1);
    if (outage === undefined || outage.endedMs !== undefined || this.#stopped.size + this.#lasting.size > 0) return;
    outage.endedMs = performance.now();
    this.#isNormal = this.store.recovery();
    this.update();
  }

  /** The kit also calls `stop` for a node that has just shut down or lost power, which is no further fault. */
  #stop(kind: FaultKind, node: string): void {
    if (!this.#stopped.has(node)) this.#begin(kind, [node]);
    this.#stopped.add(node);
    this.#lasting.delete(`freeze ${node}`);
  }

  #restart(node: string): void {
    const outage = this.#outages.at(-1);
    if (outage !== undefined && outage.lostWithMachines === undefined) {
      const readable = this.store.readableWithout([...this.#stopped]);
      outage.lostWithMachines = this.#allAcknowledged().filter(({ id }) => !readable.has(id));
    }
    this.#stopped.delete(node);
  }

  async #toggle(kind: FaultKind, key: string, on: boolean, nodes: readonly string[], call: () => Promise<unknown>) {
    if (on) {
      this.#begin(kind, nodes);
      this.#lasting.add(key);
    } else this.#lasting.delete(key);
    return call().finally(() => this.#endIfFaultless());
  }
}
