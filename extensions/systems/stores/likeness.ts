/**
 * Tells which violations of a store are one fact. A store that never syncs loses new ids, brings deleted keys back, and
 * does both in a real power loss and at a simulated one. Violations are alike only if they do the same sort of harm and
 * need the same fault, so neither a graver harm nor a milder fault hides behind another.
 */

import type { Likeness } from '../../../reports/cases/kind.ts';
import { harshnesses, type Violation } from '../history/checker.ts';
import type { Store } from './driver/store.ts';
import type { StoreStep } from './goals/step.ts';
import { faultsOf, harshnessOf } from './milder.ts';

/**
 * The kinds of each sort of harm, with their promises. Those of crash states come first, since they have a repair and
 * show without the kit.
 */
const sorts: Readonly<Record<string, readonly (readonly [property: string, kind: string])[]>> = {
  loss: [
    ['DK-1', 'acknowledged writes are lost'],
    ['DK-1', 'acknowledged writes are lost after a crash in its first start'],
    ['DU-1', 'acknowledged write lost'],
    ['DU-1', 'deleted key is back'],
    ['DU-1', 'write lost after it was read'],
  ],
  garbage: [
    ['DK-1', 'data is garbled'],
    ['DK-1', 'data is garbled after a crash in its first start'],
    ['DK-1', 'a read returns what nobody wrote'],
    ['DK-1', 'a read returns what nobody wrote after a crash in its first start'],
    ['WQ-6', 'invented data'],
  ],
  outage: [
    ['DK-2', 'a server does not start'],
    ['DK-2', 'the store does not serve'],
    ['DU-1', 'nothing can be read'],
    ['WQ-12', 'never serves again'],
  ],
};

/** Undefined for a violation that stands alone. */
export function likenessOf(
  { property, kind, harshness, extent }: Pick<Violation, 'property' | 'kind' | 'harshness' | 'extent'>,
  steps: readonly StoreStep[],
  { nodes }: Store,
): Likeness | undefined {
  const needed = harshness ?? harshnessOf(steps);
  // A search of crash points has tried many failed calls within one step, and each may have a cause of its own.
  if (harshness === harshnesses.other) return undefined;
  // Partitions, full disks and lost machines share a number, but no cause.
  const faults = needed === harshnesses.other ? faultsOf(steps).join('+') : needed;
  // A cluster may lose writes in a failover for quite another reason than on its disks.
  const scope = nodes.length > 1 ? property : 'any promise';
  for (const [sort, kinds] of Object.entries(sorts)) {
    const rank = kinds.findIndex((each) => each[0] === property && each[1] === kind);
    if (rank >= 0) return { key: `${sort}/${faults}/${scope}`, rank: extent === 'all saved' ? 0 : rank + 1 };
  }
  return undefined;
}
