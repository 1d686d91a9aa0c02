/** Opens a store with timers as a driver, together with the account that it keeps of its faults. */

import type { Link } from '../../../history/events.ts';
import type { Answer, MachineFaults, Replicated, Store } from '../../../stores/driver/store.ts';
import { pause } from '../../memoryCluster.ts';
import { type AccountedStore, type Insight, TrueAccount } from '../account.ts';
import { settleMsOf, type TimedDesign } from './design.ts';
import { continues, idsIn, type Machines, Shard } from './shard.ts';

/** How long calls take. Writes are slow, so that a run makes few, and take from a half to one and a half of this. */
const CALL_MS = { write: 100, read: 50 };
/** How long a process lives on after it has handed over. */
const EXIT_MS = 500;
/** A store that saves by its age waits for this share of the time that it has run, if that is longer than its timer. */
const AGEING = 0.2;
const PROOF = 'it took effect';

class TimedStore implements Machines, Insight {
  private readonly design: TimedDesign;
  readonly nodes: readonly string[];
  readonly account: TrueAccount;
  readonly #shards: readonly Shard[];
  readonly #down = new Set<string>();
  readonly #frozen = new Set<string>();
  readonly #full = new Set<string>();
  #links: readonly Link[] = [];
  /** Ends the start of a node, or else its saving. */
  readonly #cancels = new Map<string, () => void>();
  /** The calls that hang. Each looks again when something has happened. */
  readonly #waiting: (() => void)[] = [];
  #isClosed = false;
  /** When the only node last started and saved, and how many writes it has taken since. Only `savesBy` needs these. */
  #startedMs = performance.now();
  #savedMs = performance.now();
  #unsaved = 0;

  constructor(design: TimedDesign) {
    this.design = design;
    const { size, shards, firstLeader, isReplicated, shipMs, saveMs, phase } = design;
    this.nodes = [...'abc'.slice(0, size)];
    this.#shards = Array.from({ length: shards }, (_, nth) => {
      const leader = this.nodes[(firstLeader + nth) % size] ?? '';
      return new Shard(design, this, leader, isReplicated ? this.nodes.filter((node) => node !== leader) : []);
    });
    this.account = new TrueAccount(this);
    if (shipMs > 0) this.#shipAfter((1 - phase) * shipMs);
    for (const node of this.nodes) this.#saveAfter((1 - phase) * saveMs, node);
  }

  runs(node: string): boolean {
    return !this.#down.has(node) && !this.#frozen.has(node);
  }

  isFull(node: string): boolean {
    return this.#full.has(node);
  }

  reaches(node: string, other: string): boolean {
    const isCut = node !== other && this.#links.some((link) => link.includes(node) && link.includes(other));
    return this.runs(node) && this.runs(other) && !isCut;
  }

  after(ms: number, work: () => void): () => void {
    const timer = setTimeout(() => this.#isClosed || this.#change(work), ms);
    return () => clearTimeout(timer);
  }

  get leaders(): readonly string[] {
    return this.#shards.map(({ leader }) => leader);
  }

  get takesWrites(): boolean {
    return this.#shards.every(({ takesWrites }) => takesWrites);
  }

  readableWithout(gone: readonly string[]): ReadonlySet<string> {
    return new Set(this.#shards.flatMap((shard) => idsIn(shard.logWithout(gone))));
  }

  /** No client can see a follower catch up unless the driver reads single nodes. */
  recovery(): () => boolean {
    const [shard] = this.#shards;
    if (!this.design.showsRoles || shard === undefined) return () => this.takesWrites;
    const { shipments } = shard;
    const log = shard.logOn(shard.leader);
    // A leader that has crashed may hold less than its followers, one of which is then elected with the longer log.
    const logs = this.nodes.map((node) => shard.logOn(node));
    const owed = () => [log, ...logs.filter((each) => continues(shard.logOn(shard.leader), each))];
    const hasCaughtUp = (node: string): boolean =>
      shard.shipments > shipments || owed().every((each) => continues(shard.logOn(node), each));
    return () => this.takesWrites && this.nodes.every((node) => this.runs(node) && hasCaughtUp(node));
  }

  driver(): Store | Replicated {
    const { budget, showsRoles, rejoin, shipMs, electionMs } = this.design;
    const plain: Store = {
      nodes: this.nodes,
      settleMs: settleMsOf(this.design),
      ...(budget && { budget }),
      ...(rejoin === 'merges' && shipMs > 0 && electionMs !== undefined && { staleReads: true }),
      write: (id) => this.#write(id),
      read: () => this.#read(),
      stop: async (node) => this.#change(() => this.#crash(node)),
      start: async (node) => this.#start(node),
      freeze: async (node, on) => this.#change(() => (on ? this.#frozen.add(node) : this.#frozen.delete(node))),
      stopGracefully: (node) => this.#shutDown(node),
      ...(this.nodes.length > 1 && { cutLinks: async (links: readonly Link[]) => this.#cut(links) }),
      ...(this.design.hasDiskFaults && this.#diskFaults()),
      close: async () => {
        this.#isClosed = true;
      },
    };
    const [shard] = this.#shards;
    if (!showsRoles || shard === undefined) return plain;
    const leader = async () => (shard.serves ? shard.leader : undefined);
    return {
      ...plain,
      ...(electionMs === undefined ? { fixedLeader: shard.leader } : { leader }),
      quorum: shipMs === 0 ? 2 : 1,
      readNode: async (node) => {
        await pause(CALL_MS.read);
        if (!(await this.#answers(node))) throw new Error('connection refused');
        return idsIn(shard.logOn(node));
      },
    };
  }

  #diskFaults(): MachineFaults {
    return {
      cutPower: async (nodes) => this.#change(() => nodes.map((node) => this.#crash(node))),
      fillDisk: async (node, on) => this.#change(() => (on ? this.#full.add(node) : this.#full.delete(node))),
    };
  }

  #change(work: () => unknown): string {
    work();
    for (const shard of this.#shards) shard.react();
    this.account.update();
    for (const look of this.#waiting.splice(0)) look();
    return PROOF;
  }

  async #while(holds: () => boolean): Promise<void> {
    while (holds()) await new Promise<void>((look) => this.#waiting.push(look));
  }

  async #answers(node: string): Promise<boolean> {
    if (this.design.hangs) await this.#while(() => this.#frozen.has(node));
    return this.runs(node);
  }

  async #write(id: string): Promise<Answer> {
    const number = Number(id.slice(1));
    const shard = this.#shards[number % this.#shards.length];
    await pause(CALL_MS.write / 2 + ((37 * number) % CALL_MS.write));
    if (shard === undefined) return 'failed';
    if (this.#frozen.has(shard.leader)) return this.#answers(shard.leader).then(() => 'unknown');
    if (shard.awaitsFollower) await this.#while(() => shard.awaitsFollower);
    if (!shard.takesWrites) return 'failed';
    shard.append(id);
    this.#unsaved += 1;
    if (this.#savesAtWrite) this.#save(shard.leader);
    return 'ok';
  }

  get #savesAtWrite(): boolean {
    const { savesBy, saveMs, saveWrites = 1 } = this.design;
    if (savesBy === 'next write') return performance.now() - this.#savedMs >= saveMs;
    return (savesBy === 'count' || savesBy === 'count or timer') && this.#unsaved >= saveWrites;
  }

  #save(node: string): void {
    for (const shard of this.#shards) shard.save(node);
    this.#savedMs = performance.now();
    this.#unsaved = 0;
  }

  async #read(): Promise<readonly string[]> {
    await pause(CALL_MS.read);
    for (const leader of this.leaders) await this.#answers(leader);
    if (!this.#shards.every(({ serves }) => serves)) throw new Error('a shard has no leader');
    return this.#shards.map((shard) => idsIn(shard.logOn(shard.leader))).reduce((all, ids) => all.concat(ids));
  }

  #cut(links: readonly Link[]): string {
    return this.#change(() => {
      this.#links = links;
    });
  }

  #crash(node: string): void {
    this.#cancels.get(node)?.();
    this.#down.add(node);
    this.#frozen.delete(node);
    for (const shard of this.#shards) shard.crash(node);
  }

  #start(node: string): void {
    const serve = (): void => {
      this.#down.delete(node);
      this.#startedMs = performance.now();
      this.#savedMs = performance.now();
      this.#unsaved = 0;
      this.#saveAfter(this.design.saveMs, node);
    };
    this.#cancels.set(node, this.after(this.design.startMs, serve));
  }

  async #shutDown(node: string): Promise<string> {
    const led = this.#shards.filter(({ leader }) => leader === node && this.runs(node));
    this.#change(() => {
      for (const shard of led) shard.isHandingOver = true;
    });
    if (led.length > 0) await pause(this.design.handoverMs);
    this.#change(() => {
      for (const shard of led) shard.handOver();
      for (const shard of this.#shards) shard.save(node);
      this.#crash(node);
    });
    await pause(EXIT_MS);
    return PROOF;
  }

  #shipAfter(ms: number): void {
    this.after(ms, () => {
      for (const shard of this.#shards) shard.ship();
      this.#shipAfter(this.design.shipMs);
    });
  }

  /** A node counts the time to its next save from its start. */
  #saveAfter(ms: number, node: string): void {
    const { saveMs, savesBy } = this.design;
    if (saveMs === 0 || savesBy === 'count' || savesBy === 'next write') return;
    const save = (): void => {
      if (this.runs(node)) this.#save(node);
      const ageMs = savesBy === 'age' ? performance.now() - this.#startedMs : 0;
      this.#saveAfter(Math.max(saveMs, AGEING * ageMs), node);
    };
    this.#cancels.set(node, this.after(ms, save));
  }
}

/** Opens a new store of this design. */
export function timedStore(design: TimedDesign): AccountedStore {
  const store = new TimedStore(design);
  return { driver: store.account.watching(store.driver()), account: store.account };
}
