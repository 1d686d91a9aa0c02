import { countOf } from '../../../model/util/lists.ts';
import type { Copy, Sharded } from '../stores/driver/sharded.ts';
import type { Answer, Store } from '../stores/driver/store.ts';

/** What makes the cluster a mutant. */
export type ShardFlaw =
  | 'writes to one replica'
  | 'skips missed writes'
  | 'never catches up'
  | 'always copies in full'
  | 'never rebuilds'
  | 'has no limit for repairs'
  | 'has no limit for moves'
  | 'takes no slot at the source'
  | 'takes no slot at the destination'
  | 'leaks slots'
  | 'leaks the slots of moves'
  | 'removes first'
  | 'never balances'
  | 'keeps moving'
  | 'moves to a holder'
  | 'stores a failed write'
  | 'invents an id in a crash'
  | 'leaves a shard read-only'
  | 'catches up without deletions'
  | 'catches up without overwrites'
  | 'rebuilds without data'
  | 'never syncs'
  | 'promotes a stale replica'
  | 'never promotes a replica'
  | 'skips a node that is cut off'
  | 'ignores a full disk'
  | 'spreads a damaged file'
  | 'drops a write at shutdown';

/** What a conforming cluster may do. */
export type ShardFreedom =
  | 'five nodes'
  | 'three replicas'
  | 'two slots'
  | 'wide spread'
  | 'waits for a replacement'
  | 'gives up by itself'
  | 'slow failover'
  | 'slow start'
  | 'slow copies';

interface Stored {
  readonly shard: string;
  readonly node: string;
  complete: boolean;
  /** Whether it has missed a write. */
  isStale?: boolean;
  /** Ids have an empty value. */
  data: Map<string, string>;
}

interface Transfer {
  readonly copy: Copy;
  readonly source: Stored;
  readonly target: Stored;
  readonly isMove: boolean;
  progress: number;
}

const TICK_MS = 100;
const shards = Array.from({ length: 13 }, (_, nth) => String(nth));

const entriesOf = (replicas: readonly Stored[]) => replicas.flatMap(({ data }) => [...data]);
const idsOf = (replicas: readonly Stored[]) =>
  entriesOf(replicas)
    .filter(([, value]) => !value)
    .map(([id]) => id);

/** A scheduler of repairs and moves in memory, for fake timers. */
export class MemoryShards implements Sharded {
  readonly settleMs = 12_000;
  /** None of these flaws needs a long outage, whose writes would take most of a test's time. */
  readonly outageMs = 500;
  readonly nodes: readonly string[];
  readonly replicas: number;
  readonly spread: number;
  readonly limits: { readonly incoming: number; readonly outgoing: number };
  readonly notPromised: Readonly<Record<string, string>>;
  readonly #traits: readonly (ShardFlaw | ShardFreedom)[];
  readonly #up: Set<string>;
  readonly #ended = new Map<string, Copy>();
  readonly #leaked: Transfer[] = [];
  #stored: Stored[];
  #transfers: Transfer[] = [];
  readonly #stopped = new Set<string>();
  readonly #full = new Set<string>();
  #cutOff: string | undefined;
  #readOnly: string | undefined;
  #isThrottled = false;
  #electedAtMs = 0;
  #ticker = setTimeout(() => this.#tick(), TICK_MS);
  readonly #givingUp = new Map<string, NodeJS.Timeout>();

  constructor(...traits: readonly (ShardFlaw | ShardFreedom)[]) {
    this.#traits = traits;
    this.nodes = [...(this.#has('five nodes') ? 'abcde' : 'abc')];
    this.replicas = this.#has('three replicas') ? 3 : 2;
    this.spread = this.#has('wide spread') ? 3 : 1;
    this.limits = this.#has('two slots') ? { incoming: 2, outgoing: 2 } : { incoming: 1, outgoing: 1 };
    this.notPromised = this.#has('waits for a replacement') ? { 'SC-11': 'an operator replaces nodes' } : {};
    this.#up = new Set(this.nodes);
    this.#stored = shards
      .flatMap((shard) => Array.from({ length: this.replicas }, () => shard))
      .map((shard, nth) => ({
        shard,
        node: this.nodes[nth % this.nodes.length] ?? '',
        complete: true,
        data: new Map(),
      }));
  }

  /** Adds overwrites and deletions, and the faults of machines. */
  withMachines(): Sharded {
    const proven =
      <Args extends unknown[]>(fault: (...args: Args) => unknown) =>
      async (...args: Args) => {
        fault(...args);
        return 'it took effect';
      };
    const dropFirst = (node: string): void => {
      const [id = ''] = idsOf(this.#on(node));
      for (const { data } of this.#stored) data.delete(id);
    };
    const methods: Partial<Store> = {
      putKey: (key, value) => this.#put(key, value),
      deleteKey: (key) => this.#put(key, undefined),
      readKeys: async (node) =>
        Object.fromEntries(entriesOf(node ? this.#on(node) : this.#primaries()).filter(([, value]) => value)),
      cutLinks: proven((links) => this.#cut(links[0]?.[0])),
      cutPower: proven((nodes) => {
        for (const node of nodes) this.#leave(node);
        if (this.#has('never syncs')) for (const { data } of nodes.flatMap(this.#on)) data.clear();
      }),
      fillDisk: proven((node, on) => (on ? this.#full.add(node) : this.#full.delete(node))),
      damageFile: proven((node) => this.#has('spreads a damaged file') && dropFirst(node)),
      stopGracefully: proven((node) => this.#has('drops a write at shutdown') && dropFirst(node)),
    };
    return Object.assign(this, methods);
  }

  async #put(key: string, value: string | undefined): Promise<Answer> {
    const shard = String(Number(key.slice(1)) % shards.length);
    const holders = this.#complete(shard);
    const isFull = holders.some(({ node }) => this.#full.has(node)) && !this.#has('ignores a full disk');
    if (performance.now() < this.#electedAtMs || holders.length === 0 || isFull || shard === this.#readOnly)
      return 'failed';
    const reached = holders.filter(({ node }) => node !== this.#cutOff && !this.#full.has(node));
    for (const { data } of this.#has('writes to one replica') ? reached.slice(-1) : reached) {
      if (value === undefined) data.delete(key);
      else data.set(key, value);
    }
    for (const each of this.#of(shard)) each.isStale = !each.complete;
    return key === 'w3' && this.#has('stores a failed write') ? 'failed' : 'ok';
  }

  #primaries(): readonly Stored[] {
    const primaries = shards.flatMap((shard) => this.#complete(shard).slice(0, 1));
    if (primaries.length < shards.length) throw new Error('a shard has no primary');
    return primaries;
  }

  #cut(node: string | undefined): void {
    const former = this.#cutOff;
    this.#cutOff = node;
    if (former !== undefined) this.#join(former);
    if (node !== undefined && !this.#has('skips a node that is cut off')) this.#leave(node);
  }

  write = (id: string) => this.#put(id, '');
  read = async () => idsOf(this.#primaries());
  readNode = async (node: string) => idsOf(this.#on(node));
  placement = async () => [...this.#up].flatMap((node) => this.#on(node).map((each) => ({ ...each })));
  copies = async () => [...this.#ended.values(), ...this.#transfers.map(({ copy }) => copy)];
  close = async () => clearTimeout(this.#ticker);

  async throttle(on: boolean) {
    this.#isThrottled = on;
  }

  async stop(node: string) {
    this.#stopped.add(node);
    this.#leave(node);
    if (this.#has('invents an id in a crash')) for (const { data } of this.#of('0')) data.set('garbage', '');
    if (this.#has('leaves a shard read-only')) this.#readOnly = '0';
  }

  #join(node: string): void {
    if (!this.#stopped.has(node) && node !== this.#cutOff) this.#up.add(node);
  }

  #leave(node: string): void {
    this.#up.delete(node);
    if (this.#has('slow failover')) this.#electedAtMs = performance.now() + 2000;
    for (const each of this.#on(node)) each.complete = false;
    const broken = this.#transfers.filter(({ copy }) => copy.from === node || copy.to === node);
    this.#transfers = this.#transfers.filter((each) => !broken.includes(each));
    this.#remove(broken.filter(({ copy }) => copy.full).map(({ target }) => target));
    if (this.#has('leaks slots')) this.#leaked.push(...broken);
    if (this.#has('leaks the slots of moves')) this.#leaked.push(...broken.filter(({ isMove }) => isMove));
    if (!this.#has('gives up by itself')) return;
    // The last replicas of a shard are kept, or two nodes that are down together would lose it.
    const giveUp = () => this.#remove(this.#on(node).filter(({ shard }) => this.#complete(shard).length > 0));
    clearTimeout(this.#givingUp.get(node));
    this.#givingUp.set(node, setTimeout(giveUp, 3000));
  }

  async start(node: string) {
    clearTimeout(this.#givingUp.get(node));
    this.#stopped.delete(node);
    if (this.#has('slow start')) setTimeout(() => this.#join(node), 1000);
    else this.#join(node);
  }

  async forget(node: string) {
    if (!this.#has('never rebuilds', 'waits for a replacement', 'gives up by itself')) this.#remove(this.#on(node));
  }

  async replace(node: string) {
    this.#remove(this.#on(node));
    await this.start(node);
  }

  async addNode() {
    const node = `n${this.#up.size}`;
    await this.start(node);
    return node;
  }

  #has = (...traits: readonly (ShardFlaw | ShardFreedom)[]) => traits.some((each) => this.#traits.includes(each));
  #on = (node: string) => this.#stored.filter((each) => each.node === node);
  #of = (shard: string) => this.#stored.filter((each) => each.shard === shard);
  #complete = (shard: string) => this.#of(shard).filter(({ complete }) => complete);
  #lacks = (node: string, shard: string) => !this.#of(shard).some((each) => each.node === node);
  #isIdle = (shard: string) => !this.#transfers.some(({ copy }) => copy.shard === shard);
  #load = (node: string) =>
    this.#on(node).length - countOf(this.#transfers, ({ isMove, copy }) => isMove && copy.from === node);
  #emptiestFirst = () => [...this.#up].sort((left, right) => this.#load(left) - this.#load(right));

  #remove(gone: readonly Stored[]): void {
    this.#stored = this.#stored.filter((each) => !gone.includes(each));
  }

  #tick(): void {
    for (const transfer of this.#transfers) this.#advance(transfer);
    const degraded = shards.filter((shard) => this.#complete(shard).length < this.replicas);
    for (const shard of degraded.filter(this.#isIdle)) this.#repair(shard);
    if (degraded.length === 0 && !this.#has('never balances')) this.#balance();
    this.#ticker = setTimeout(() => this.#tick(), TICK_MS);
  }

  #advance(transfer: Transfer): void {
    const { copy, source, target, isMove } = transfer;
    transfer.progress += this.#isThrottled && copy.full ? 0.05 : this.#has('slow copies') ? 0.04 : 1;
    if (transfer.progress < 1) return;
    Object.assign(target, {
      data: copy.full ? new Map(source.data) : this.#caughtUp(target, source),
      complete: true,
      isStale: false,
    });
    if (copy.full && !isMove && this.#has('rebuilds without data')) target.data.clear();
    if (isMove) this.#remove([source]);
    this.#transfers = this.#transfers.filter((each) => each !== transfer);
    this.#ended.set(copy.shard + copy.to, { ...copy, endMs: performance.now() });
  }

  #caughtUp({ data: old }: Stored, { data: current }: Stored): Stored['data'] {
    if (this.#has('skips missed writes')) return old;
    if (this.#has('catches up without deletions')) return new Map([...old, ...current]);
    if (!this.#has('catches up without overwrites')) return new Map(current);
    return new Map([...current].map(([key, value]) => [key, old.get(key) ?? value]));
  }

  #promote(shard: string): void {
    const fit = this.#of(shard).filter(({ isStale }) => !isStale || this.#has('promotes a stale replica'));
    const chosen = fit.findLast(({ node }) => this.#up.has(node));
    if (chosen && !this.#has('never promotes a replica')) chosen.complete = true;
  }

  #repair(shard: string): void {
    if (this.#complete(shard).length === 0) this.#promote(shard);
    const [source] = this.#complete(shard);
    const stale = this.#of(shard).find(({ complete }) => !complete);
    if (
      source === undefined ||
      this.#complete(shard).length >= this.replicas ||
      (stale && this.#has('never catches up'))
    )
      return;
    const candidates = this.#emptiestFirst().filter((node) => (stale ? node === stale.node : this.#lacks(node, shard)));
    const to = candidates.find((node) => this.#has('has no limit for repairs') || this.#hasSlots(source.node, node));
    if (to !== undefined) this.#begin(source, to, false, stale);
  }

  #balance(): void {
    const nodes = this.#emptiestFirst();
    const [to = '', from = ''] = [nodes[0], nodes.at(-1)];
    if (this.#load(from) - this.#load(to) <= (this.#has('keeps moving') ? 0 : this.spread)) return;
    const source = this.#on(from).find(
      ({ shard }) => this.#isIdle(shard) && (this.#has('moves to a holder') || this.#lacks(to, shard)),
    );
    if (source === undefined || !(this.#has('has no limit for moves') || this.#hasSlots(from, to))) return;
    this.#begin(source, to, true);
    if (this.#has('removes first')) this.#remove([source]);
  }

  #hasSlots(from: string, to: string): boolean {
    const taken = [...this.#transfers, ...this.#leaked];
    return (
      (this.#has('takes no slot at the source') ||
        countOf(taken, ({ copy }) => copy.from === from) < this.limits.outgoing) &&
      (this.#has('takes no slot at the destination') ||
        countOf(taken, ({ copy }) => copy.to === to) < this.limits.incoming)
    );
  }

  #begin(source: Stored, to: string, isMove: boolean, stale?: Stored): void {
    const { shard, node: from } = source;
    const target = stale ?? { shard, node: to, complete: false, data: new Map() };
    if (stale === undefined) this.#stored.push(target);
    const copy = { shard, from, to, full: !stale || this.#has('always copies in full'), startMs: performance.now() };
    this.#transfers.push({ copy, source, target, isMove, progress: 0 });
  }
}
