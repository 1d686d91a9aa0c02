import { preparedTimeout } from '../replication/configItems.ts';
import type { Draft } from '../replication/draft.ts';
import type { LoadTransaction } from '../replication/state.ts';
import { forgetLoad, isCommitted } from './counting.ts';

/** Aborts the prepared loads that were not committed in time. Replicas that have waited for them can go now. */
export function abortExpired(draft: Draft): void {
  for (const load of draft.state.loads) {
    if (expiryMs(draft, load) > draft.state.nowMs) continue;
    forgetLoad(draft, load);
    draft.changes += 1;
  }
}

/** When the next prepared load times out; infinite if there is none. */
export function nextExpiryMs(draft: Draft): number {
  let nextMs = Number.POSITIVE_INFINITY;
  for (const load of draft.state.loads) nextMs = Math.min(nextMs, expiryMs(draft, load));
  return nextMs;
}

/** The timeout that is configured now counts, also for a load that was prepared under another (loads.md#prepared-loads). */
function expiryMs({ state, rules }: Draft, load: LoadTransaction): number {
  if (load.preparedMs === undefined || isCommitted(load)) return Number.POSITIVE_INFINITY;
  return rules.preparedUntilMs(load.preparedMs, 1000 * Number(preparedTimeout.value(state.config)));
}
