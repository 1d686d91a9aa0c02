/**
 * Exports `composeSystem`, with which a test checks the cluster of a compose file. The code that needs Docker is loaded
 * only when the first system is opened.
 */

import type { OpenSystem } from '../scenarios/driver.ts';
import type { Replicated, Store } from '../stores/driver/store.ts';

/**
 * The stores of a compose file with a block `x-tabletproof`, for `conformance` and `checkSystem`.
 * @typeParam Driver `Store` for a sharded cluster, which has no quorum.
 * @param files merged in this order, as by `docker compose -f`.
 */
export function composeSystem<Driver extends Store = Replicated>(
  ...files: readonly [string, ...string[]]
): OpenSystem<Driver>;
export function composeSystem(...files: readonly [string, ...string[]]): OpenSystem<Store> {
  let loading: Promise<OpenSystem<Store>> | undefined;
  async function load(): Promise<OpenSystem<Store>> {
    const { loadCompose } = await import('./open.ts');
    loading ??= loadCompose(files.join(','));
    return loading;
  }
  // A file that cannot be loaded fails when its first system is opened, and so gets the verdict unknown.
  const backups = async () => (await load().catch(() => undefined))?.backups?.();
  const stores = async () => (await (await load().catch(() => undefined))?.stores?.()) ?? [];
  return Object.assign(async () => (await load())(), { backups, stores });
}
