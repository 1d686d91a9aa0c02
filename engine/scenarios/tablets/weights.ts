import { definedKinds, definitionOf } from '../../../model/commands/definitions.ts';
import type { Weights } from '../walking/generators.ts';

/** Loads and faults, and reads of single replicas, by which copies are judged. */
export const replicationWeights = column(0);
/** Damage to be shown, tasks that wait, and the statements themselves. */
export const operationsWeights = column(1);
/** Disks that fill, backends that come, long times, and little else. */
export const balancingWeights = column(2);

function column(nth: 0 | 1 | 2): Weights {
  return Object.fromEntries(
    definedKinds.flatMap((kind) => {
      const { weight } = definitionOf(kind);
      return typeof weight === 'object' ? [[kind, weight[nth]]] : [];
    }),
  );
}
