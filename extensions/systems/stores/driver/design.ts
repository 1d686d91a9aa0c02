/** Tells what a store's driver has declared beyond its nodes, writes and reads. */

import type { Sharded } from './sharded.ts';
import type { Replicated, Store } from './store.ts';

function hasPlacement(store: Store): store is Sharded {
  return Reflect.get(store, 'placement') !== undefined;
}

function hasQuorum(store: Store): store is Replicated {
  return typeof Reflect.get(store, 'quorum') === 'number';
}

/** The driver, if it shows where its replicas are. */
export function asSharded(driver: Store): Sharded | undefined {
  return hasPlacement(driver) ? driver : undefined;
}

/** The driver, if it has a quorum and each of its nodes holds every write. */
export function asReplicated(driver: Store): Replicated | undefined {
  return !hasPlacement(driver) && hasQuorum(driver) ? driver : undefined;
}

/** What a replicated store declares of its leader, its quorum and its repairs. Any other store has none of that. */
export function replicationOf(driver: Store): Partial<Replicated> {
  return asReplicated(driver) ?? {};
}

/** How many nodes hold an acknowledged write. A store that declares no quorum has it on one node at least. */
export function quorumOf(driver: Store): number {
  return hasQuorum(driver) ? driver.quorum : 1;
}
