import { referenceBalancingRules } from '../../../model/balancing/rules.ts';
import { countOf, grouped } from '../../../model/util/lists.ts';
import { counted } from '../../../model/util/words.ts';
import type { Violation } from '../run.ts';
import type { Replica, Sharded } from './driver.ts';

/** Where the replicas are at one moment, and what follows from that. */
export class Placement {
  readonly #byShard: ReadonlyMap<string, readonly Replica[]>;

  /**
   * @param nodes those that run.
   * @param shards all that were ever listed.
   */
  constructor(
    private readonly promised: Pick<Sharded, 'replicas' | 'spread'>,
    readonly nodes: readonly string[],
    readonly shards: readonly string[],
    listed: readonly Replica[],
  ) {
    this.#byShard = grouped(listed, ({ node, shard }) => (nodes.includes(node) ? shard : undefined));
  }

  #of(shard: string): readonly Replica[] {
    return this.#byShard.get(shard) ?? [];
  }

  /** The nodes with a complete replica of a shard. */
  holders(shard: string): readonly string[] {
    return [...new Set(this.#of(shard).flatMap(({ complete, node }) => (complete ? node : [])))];
  }

  /** The shards of which a node has a complete replica. */
  shardsOn(node: string): readonly string[] {
    return this.shards.filter((shard) => this.#of(shard).some((each) => each.complete && each.node === node));
  }

  /** Whether every shard of a node is complete on another too. */
  canSpare(node: string): boolean {
    return this.shardsOn(node).every((shard) => this.holders(shard).length > 1);
  }

  /** The shards with too few complete replicas. */
  get degraded(): readonly string[] {
    return this.shards.filter((shard) => this.holders(shard).length < this.promised.replicas);
  }

  /** The shards that have more replicas than they need, complete or not. */
  get moving(): readonly string[] {
    return this.shards.filter((shard) => this.#of(shard).length > this.promised.replicas);
  }

  /** Whether a move from the fullest node to the emptiest is called for. */
  get isUneven(): boolean {
    const counts = this.nodes.map((node) => this.shardsOn(node).length);
    const [most, fewest] = [Math.max(...counts), Math.min(...counts)];
    const improves = referenceBalancingRules.improves(
      { before: most, after: most - 1 },
      { before: fewest, after: fewest + 1 },
    );
    return improves && most - fewest > (this.promised.spread ?? 1);
  }

  /** Such as `a has 4, b has 0`. */
  get counts(): string {
    return this.nodes.map((node) => `${node} has ${this.shardsOn(node).length}`).join(', ');
  }

  /** A node with two replicas of one shard, as a violation of this property. */
  doubled(property: string): readonly Violation[] {
    const twice = [...this.#byShard.values()]
      .flat()
      .find(({ shard, node }) => countOf(this.#of(shard), (each) => each.node === node) > 1);
    if (twice === undefined) return [];
    return [
      { property, kind: 'two replicas on one node', message: `${twice.node} has two replicas of shard ${twice.shard}` },
    ];
  }

  /** A shard that had enough complete replicas in an earlier placement of the same nodes, and no longer has. */
  removedSince(earlier: Placement): readonly Violation[] {
    const shard = this.degraded.find((each) => earlier.holders(each).length >= this.promised.replicas);
    if (shard === undefined) return [];
    const left = counted(this.holders(shard).length, 'complete replica');
    const message = `shard ${shard} was on ${earlier.holders(shard).join(' and ')}, and is down to ${left} although no node has failed`;
    // On a slow machine the system may have taken a running node for dead.
    return [{ property: 'LB-8', kind: 'replica removed too early', message, isLate: true }];
  }
}
