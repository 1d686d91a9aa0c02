import { referenceBalancingRules } from '../../../../model/balancing/rules.ts';
import { countOf, grouped } from '../../../../model/util/lists.ts';
import type { Replica } from '../driver/sharded.ts';

/** Where the replicas are at one moment, and what follows from that. */
export class Placement {
  private readonly promised: { readonly replicas: number; readonly spread: number };
  readonly nodes: readonly string[];
  readonly shards: readonly string[];
  /** The shards with too few complete replicas. */
  readonly degraded: readonly string[];
  readonly #byShard: ReadonlyMap<string, readonly Replica[]>;

  /**
   * @param nodes those that run.
   * @param shards all that were ever listed.
   */
  constructor(
    promised: { readonly replicas: number; readonly spread: number },
    nodes: readonly string[],
    shards: readonly string[],
    listed: readonly Replica[],
  ) {
    this.promised = promised;
    this.nodes = nodes;
    this.shards = shards;
    this.#byShard = grouped(listed, ({ node, shard }) => (nodes.includes(node) ? shard : undefined));
    this.degraded = shards.filter((shard) => this.holders(shard).length < promised.replicas);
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

  get isComplete(): boolean {
    return this.shards.length > 0 && this.degraded.length === 0;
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
    return improves && most - fewest > this.promised.spread;
  }

  /** Such as `a has 4, b has 0`. */
  get counts(): string {
    return this.nodes.map((node) => `${node} has ${this.shardsOn(node).length}`).join(', ');
  }

  /** A replica whose node has another of the same shard. */
  get doubled(): Replica | undefined {
    const isTwice = ({ shard, node }: Replica): boolean => countOf(this.#of(shard), (each) => each.node === node) > 1;
    return [...this.#byShard.values()].flat().find(isTwice);
  }
}
