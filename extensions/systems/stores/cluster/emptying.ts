/**
 * Carries out the step `deleteAll`. Each read and each compaction of a library is a process of its own, so the store is
 * opened several times while it is empty. The usual checks judge the reads.
 */

import { durations } from '../../../host/durations.ts';
import type { Answer } from '../driver/store.ts';
import type { Cluster } from './cluster.ts';

/** A library may refuse to compact, as when it has nothing to gain. That breaks no promise. */
async function compact({ nodes: { driver, run } }: Cluster): Promise<void> {
  if (driver.compact) await run.attempt('compact', () => driver.compact?.(), durations.calls.operatorMs(run.settleMs));
}

/** It ends at the first deletion that is not acknowledged, since each further one could take as long. */
async function deleteEach({ nodes: { driver, run }, client: { data } }: Cluster): Promise<void> {
  for (const set of data.sets) {
    const method = set === data.ids ? 'deleteId' : 'deleteKey';
    for (const key of [...set.copy().held.keys()]) {
      const request = { method, args: [key], kept: (value: Answer | undefined) => ({ value }) };
      if ((await run.attempt(request, () => driver[method]?.(key))) !== 'ok') return;
    }
  }
}

/** Empties a library, and lets it take writes again. The load would miss the deleted ids, so no further step follows. */
export async function deleteAll(cluster: Cluster): Promise<void> {
  const { client } = cluster;
  const readAll = () => client.readAll(client.data.sets.map((set) => set.copy()));
  await cluster.heal();
  await cluster.quiesce();
  cluster.isGivenUp = true;
  // The first compaction leaves files which the second must replace by empty ones.
  await compact(cluster);
  await deleteEach(cluster);
  await readAll();
  await compact(cluster);
  await readAll();
  await cluster.heal();
}
