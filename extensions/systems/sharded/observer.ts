import { flag, listOf, number, open, optional, words } from '../../../model/util/schema.ts';
import { answerOf } from '../answers.ts';
import { DriverError, type Run } from '../run.ts';
import { situations } from './bugs.ts';
import { isOverLimit, keyOf, slotUses, tooManyCopies } from './copies.ts';
import type { Copy, Replica, Sharded } from './driver.ts';
import { Placement } from './placement.ts';

const asReplicas = answerOf('placement', listOf(open<Replica>({ shard: words, node: words, complete: flag })));
const asCopies = answerOf(
  'copies',
  listOf(open<Copy>({ shard: words, from: words, to: words, full: flag, startMs: number, endMs: optional(number) })),
);

/** Polls the placement and the copies of a cluster, and checks what must hold at every moment. */
export class Observer {
  readonly nodes: string[];
  /** The node that the kit has stopped. */
  down: string | undefined;
  /** Whether the last placement still had complete replicas on the stopped node. */
  listsStoppedNode = false;
  placement: Placement;
  running: readonly Copy[] = [];
  /** The running copies that were also seen `overlapMs` earlier. They certainly ran at once. */
  steady: readonly Copy[] = [];
  /** All copies that were seen to have ended, in that order. */
  readonly ended: Copy[] = [];
  /** A listing is gathered from several nodes, and a cancelled copy lingers. So a briefer overlap proves nothing. */
  readonly overlapMs: number;
  readonly #seen = new Map<string, { readonly sinceMs: number; readonly hasEnded: boolean }>();

  constructor(
    private readonly driver: Sharded,
    private readonly run: Run,
  ) {
    this.nodes = [...driver.nodes];
    this.placement = new Placement(driver, [], [], []);
    this.overlapMs = driver.settleMs / 60;
  }

  /** False if the driver has not answered, as during an election. */
  async poll(): Promise<boolean> {
    const { driver, run } = this;
    const replicas = await run.attempt('placement', async () => asReplicas(await driver.placement()));
    if (replicas === undefined) return false;
    this.#takePlacement(replicas);
    const askedMs = performance.now();
    const copies = await run.attempt('copies', async () => (driver.copies ? asCopies(await driver.copies()) : []));
    if (copies !== undefined) this.#takeCopies(copies, askedMs);
    return copies !== undefined;
  }

  /** Polls until `holds`, and says whether it did in time. */
  until(holds: () => boolean, ms?: number): Promise<boolean> {
    return this.run.until(async () => (await this.poll()) && holds(), ms);
  }

  /** Whether no replica is missing or in motion. */
  get isAtRest(): boolean {
    const { shards, degraded, moving } = this.placement;
    return shards.length > 0 && degraded.length + moving.length + this.running.length === 0;
  }

  #takePlacement(replicas: readonly Replica[]): void {
    const { run, placement: earlier } = this;
    this.#expectNodes(
      'placement',
      replicas.map(({ node }) => node),
    );
    const shards = [...new Set([...earlier.shards, ...replicas.map(({ shard }) => shard)])].sort();
    const now = new Placement(
      this.driver,
      this.nodes.filter((node) => node !== this.down),
      shards,
      replicas,
    );
    this.placement = now;
    this.listsStoppedNode = replicas.some(({ node, complete }) => complete && node === this.down);
    for (const node of now.nodes) {
      const held = now.shardsOn(node).join(', ');
      if (held !== earlier.shardsOn(node).join(', ')) run.log(node, `has complete shards: ${held || 'none'}`);
    }
    run.fail(...now.doubled(this.down === undefined ? 'LB-14' : 'SC-11'));
    if (this.down !== undefined) return;
    run.fail(...now.removedSince(earlier));
    for (const property of ['LB-8', 'LB-14']) run.checked(property);
  }

  #takeCopies(copies: readonly Copy[], askedMs: number): void {
    const { run, placement } = this;
    const running = copies.filter(({ endMs }) => endMs === undefined);
    this.#expectNodes(
      'copies',
      running.flatMap(({ from, to }) => [from, to]),
    );
    for (const copy of copies) this.#note(copy);
    this.running = running.filter(({ from, to }) => from !== this.down && to !== this.down);
    this.steady = this.running.filter(
      (copy) => askedMs - (this.#seen.get(keyOf(copy))?.sinceMs ?? askedMs) >= this.overlapMs,
    );
    if (this.steady.length > 0) run.checked('SL-1');
    run.fail(...slotUses(this.steady, this.driver.limits).filter(isOverLimit).slice(0, 1).map(tooManyCopies));
    const isMove = ({ shard, to }: Copy): boolean =>
      !placement.degraded.includes(shard) && !placement.holders(shard).includes(to);
    if (this.down === undefined && this.steady.some(isMove)) run.saw(situations.move);
  }

  #note(copy: Copy): void {
    const hasEnded = copy.endMs !== undefined;
    const known = this.#seen.get(keyOf(copy));
    if (known !== undefined && (known.hasEnded || !hasEnded)) return;
    this.#seen.set(keyOf(copy), { sinceMs: performance.now(), hasEnded });
    if (hasEnded) this.ended.push(copy);
    const what = hasEnded ? `has received ${copy.full ? 'all' : 'the missed writes'} of` : 'receives';
    this.run.log(copy.to, `${what} shard ${copy.shard} from ${copy.from}`);
  }

  #expectNodes(method: string, named: readonly string[]): void {
    const stranger = named.find((node) => !this.nodes.includes(node));
    if (stranger !== undefined)
      throw new DriverError(method, `names ${JSON.stringify(stranger)}, which is not one of its nodes`);
  }
}
