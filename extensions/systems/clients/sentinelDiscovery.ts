/** Waits until new Sentinels have found the servers that they watch, without which they cannot fail over. */

import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../../host/durations.ts';

/** Whether an answer to `SENTINEL MASTERS` has a primary with at least so many replicas and further Sentinels. */
function knows(monitored: unknown, replicas: number, peers: number): boolean {
  return (Array.isArray(monitored) ? monitored : []).some((fields: readonly unknown[]) => {
    const count = (name: string) => Number(fields[fields.indexOf(name) + 1]);
    return count('num-slaves') >= replicas && count('num-other-sentinels') >= peers;
  });
}

/**
 * A fault before that would show a cluster that is seconds old, and not the one in production. Sentinels that never get
 * so far are no error here, since the run shows what that costs.
 * @param masters asks one Sentinel for `SENTINEL MASTERS`.
 */
export async function awaitDiscovery(
  sentinels: readonly string[],
  replicas: number,
  masters: (sentinel: string) => Promise<unknown>,
): Promise<void> {
  for (
    const endMs = performance.now() + durations.clients.sentinelDiscoveryMs;
    performance.now() < endMs;
    await sleep(durations.clients.sentinelPollMs)
  ) {
    const answers = await Promise.all(sentinels.map((sentinel) => masters(sentinel).catch(() => undefined)));
    if (answers.every((each) => knows(each, replicas, sentinels.length - 1))) return;
  }
}
