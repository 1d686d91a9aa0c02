/**
 * Exports `composeSystem`, with which a test checks the cluster of a compose file. The code that needs Docker is loaded
 * only when the first system is opened.
 */

import type { OpenSystem } from '../scenarios/driver.ts';
import type { Replicated } from '../stores/driver/store.ts';

/**
 * The cluster of a compose file with a block `x-tabletproof`, for `conformance` and `checkSystem`.
 * @param files merged in this order, as by `docker compose -f`.
 */
export function composeSystem(...files: readonly [string, ...string[]]): OpenSystem<Replicated> {
  let loading: Promise<OpenSystem<Replicated>> | undefined;
  return async () => {
    const { loadCompose } = await import('./open.ts');
    loading ??= loadCompose(files.join(','));
    return (await loading)();
  };
}
