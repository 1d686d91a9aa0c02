/**
 * Simulates one shard of a store with timers: its log on each node, its leader, and the elections, evictions and
 * shipments that its timers set off.
 */

import type { TimedDesign } from './design.ts';

/** A log, by its newest entry. Logs share their older entries, so a copy costs nothing. */
export type Log = { readonly id: string; readonly before: Log; readonly length: number } | undefined;

const lengthOf = (log: Log): number => log?.length ?? 0;
const appended = (before: Log, id: string): Log => ({ id, before, length: lengthOf(before) + 1 });

/** Whether a log has all entries of an older one. */
export function continues(log: Log, older: Log): boolean {
  let entry = log;
  while (lengthOf(entry) > lengthOf(older)) entry = entry?.before;
  return entry === older;
}

/** The ids of a log, the newest first. */
export function idsIn(log: Log): string[] {
  const ids: string[] = [];
  for (let entry = log; entry !== undefined; entry = entry.before) ids.push(entry.id);
  return ids;
}

/** What a shard must know of the machines on which it runs. */
export interface Machines {
  runs(node: string): boolean;
  isFull(node: string): boolean;
  /** Whether both run, and talk with each other. */
  reaches(node: string, other: string): boolean;
  /** Calls `work` later, unless the function that it gives is called first. */
  after(ms: number, work: () => void): () => void;
}

interface Copy {
  readonly node: string;
  log: Log;
  saved: Log;
  /** That of the leader which it has followed last. */
  term: number;
  /** It keeps writes that the others lack, and follows nobody. */
  hasDiverged: boolean;
}

/** Its multiples spread evenly between two whole numbers, as random draws do. The first is the least. */
const GOLDEN_RATIO = 1.618;

/** Tells whether a condition has held without a break for some time. */
class Timeout {
  private readonly machines: Machines;
  private readonly ms: number | undefined;
  private readonly spreadMs: number;
  hasPassed = false;
  #cancel: (() => void) | undefined;
  #runs = 0;

  /** @param ms without it, the timeout never passes. */
  constructor(machines: Machines, ms: number | undefined, spreadMs = 0) {
    this.machines = machines;
    this.ms = ms;
    this.spreadMs = spreadMs;
  }

  runWhile(holds: boolean): void {
    if (holds && this.ms !== undefined) {
      if (this.#cancel !== undefined) return;
      this.#cancel = this.machines.after(this.ms + this.spreadMs * ((GOLDEN_RATIO * this.#runs++) % 1), () => {
        this.hasPassed = true;
      });
      return;
    }
    this.#cancel?.();
    this.#cancel = undefined;
    this.hasPassed = false;
  }
}

/** The store calls `react` after everything that has happened. */
export class Shard {
  private readonly design: TimedDesign;
  private readonly machines: Machines;
  isHandingOver = false;
  /** How often the leader has shipped its log to all nodes. */
  shipments = 0;
  readonly #copies: readonly Copy[];
  #leader: Copy;
  /** The nodes for which a write waits. */
  #inSync: readonly Copy[];
  readonly #election: Timeout;
  readonly #stepDown: Timeout;
  readonly #eviction: Timeout;

  constructor(design: TimedDesign, machines: Machines, leader: string, followers: readonly string[]) {
    this.design = design;
    this.machines = machines;
    const empty = (node: string): Copy => ({ node, log: undefined, saved: undefined, term: 0, hasDiverged: false });
    this.#leader = empty(leader);
    this.#copies = [this.#leader, ...followers.map(empty)];
    this.#inSync = this.#copies;
    this.#election = new Timeout(machines, design.electionMs, design.electionSpreadMs);
    this.#stepDown = new Timeout(machines, design.stepDownMs);
    this.#eviction = new Timeout(machines, design.evictionMs);
  }

  get leader(): string {
    return this.#leader.node;
  }

  /** Whether the leader runs and believes that it leads. */
  get serves(): boolean {
    if (this.design.shipMs === 0) return this.#hasMajority(this.#leader);
    return this.machines.runs(this.leader) && !this.#stepDown.hasPassed;
  }

  /** Whether writes wait for a follower that is gone and not yet evicted. */
  get awaitsFollower(): boolean {
    const isGone = ({ node }: Copy): boolean => !this.machines.reaches(this.leader, node);
    return this.design.evictionMs !== undefined && this.serves && this.#inSync.some(isGone);
  }

  get takesWrites(): boolean {
    return this.serves && !this.isHandingOver && !this.awaitsFollower && !this.machines.isFull(this.leader);
  }

  logOn(node: string): Log {
    return this.#copies.find((each) => each.node === node)?.log;
  }

  /** What the application would read if these nodes never came back. */
  logWithout(gone: readonly string[]): Log {
    if (!gone.includes(this.leader)) return this.#leader.log;
    return newestOf(this.#copies.filter(({ node }) => !gone.includes(node)))?.log;
  }

  append(id: string): void {
    this.#leader.log = appended(this.#leader.log, id);
    if (this.design.shipMs === 0) this.ship();
  }

  save(node: string): void {
    for (const copy of this.#copies) if (copy.node === node) copy.saved = copy.log;
  }

  crash(node: string): void {
    for (const copy of this.#copies) if (copy.node === node && this.design.saveMs > 0) copy.log = copy.saved;
  }

  /** Gives the leader's log to the nodes that it reaches. */
  ship(): void {
    const leader = this.#leader;
    const peers = this.#peersOf(leader);
    for (const copy of peers) if (copy.term < leader.term) this.#rejoin(copy);
    const following = peers.filter(({ hasDiverged }) => !hasDiverged);
    for (const copy of following) copy.log = leader.log;
    if (following.length === this.#copies.length) this.shipments += 1;
  }

  /** Ships the log, and lets another node lead if the design can do that. */
  handOver(): void {
    this.ship();
    this.isHandingOver = false;
    const heir = this.#peersOf(this.#leader).find((each) => each !== this.#leader && this.#mayLead(each));
    if (heir !== undefined && this.design.electionMs !== undefined) this.#promote(heir);
  }

  react(): void {
    const heir = this.#hasMajority(this.#leader) ? undefined : this.#copies.find((each) => this.#mayLead(each));
    if (heir !== undefined && this.#election.hasPassed) this.#promote(heir);
    const isAlone = !this.#hasMajority(this.#leader);
    this.#election.runWhile(isAlone && heir !== undefined);
    this.#stepDown.runWhile(isAlone && this.machines.runs(this.leader));
    if (this.#eviction.hasPassed || !this.awaitsFollower) this.#inSync = this.#peersOf(this.#leader);
    this.#eviction.runWhile(this.awaitsFollower);
    if (this.design.shipMs === 0 && this.serves) this.ship();
  }

  /** The winner first takes the newest log of its voters. */
  #promote(heir: Copy): void {
    heir.log = newestOf(this.#peersOf(heir))?.log;
    heir.term = this.#leader.term + 1;
    this.#leader = heir;
    this.#inSync = this.#peersOf(heir);
    this.ship();
  }

  #rejoin(copy: Copy): void {
    const leader = this.#leader;
    copy.term = leader.term;
    if (this.design.rejoin === 'discards' || copy.hasDiverged || this.design.shipMs === 0) return;
    const known = new Set(idsIn(leader.log));
    const own = idsIn(copy.log).filter((id) => !known.has(id));
    if (this.design.rejoin === 'merges') leader.log = own.reduce(appended, leader.log);
    else copy.hasDiverged = own.length > 0;
  }

  #peersOf({ node }: Copy): readonly Copy[] {
    return this.#copies.filter((each) => this.machines.reaches(node, each.node));
  }

  #hasMajority(copy: Copy): boolean {
    return 2 * this.#peersOf(copy).length > this.#copies.length;
  }

  #mayLead(copy: Copy): boolean {
    return !copy.hasDiverged && this.#hasMajority(copy);
  }
}

function newestOf(copies: readonly Copy[]): Copy | undefined {
  const following = copies.filter(({ hasDiverged }) => !hasDiverged);
  return following.sort((one, other) => other.term - one.term || lengthOf(other.log) - lengthOf(one.log))[0];
}
