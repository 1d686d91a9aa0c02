import type { Store } from './store.ts';

/** A replica of a shard. */
export interface Replica {
  readonly shard: string;
  readonly node: string;
  /** False while it is being filled or catches up. */
  readonly complete: boolean;
}

/** The transfer of a shard from one node to another. One that waits for a slot is none yet. */
export interface Copy {
  readonly shard: string;
  readonly from: string;
  readonly to: string;
  /** Whether it sends the whole shard, and not only missed writes. It counts once the copy has ended. */
  readonly full: boolean;
  /** On any clock. It tells a copy from an earlier one between the same nodes. */
  readonly startMs: number;
  /** Absent while it runs. */
  readonly endMs?: number;
}

/** A store that spreads the replicas of its shards over its nodes. Its placement adds the checks of repairs, slots and balancing. */
export interface Sharded extends Store {
  /** How many replicas each shard has, the primary included. */
  readonly replicas: number;
  /** How many copies a node may receive and send at once. Leave out an end that has no limit. */
  readonly limits?: { readonly incoming?: number; readonly outgoing?: number };
  /** By how many replicas two nodes of a balanced cluster may differ. The default is 1. */
  readonly spread?: number;
  /** The replicas at one moment, without those on nodes that the system knows to be down. */
  placement(): Promise<readonly Replica[]>;
  /** The running copies, and at least the last successful one of each replica. */
  copies?(): Promise<readonly Copy[]>;
  /** The ids in the replicas of this very node. */
  readNode?(node: string): Promise<readonly string[]>;
  /** Makes full copies last at least a tenth of `settleMs`, or restores their speed. */
  throttle?(on: boolean): Promise<unknown>;
  /** Tells the system not to wait for a stopped node. Without this method, it must give up by itself. */
  forget?(node: string): Promise<unknown>;
  /** Starts a stopped node with an empty disk, whether or not it was forgotten. */
  replace?(node: string): Promise<unknown>;
}
