import { definedKinds, definitionOf } from '../../../model/commands/definitions.ts';
import type { SuiteWeights } from '../../../model/commands/switches.ts';
import type { Weights } from '../walking/generators.ts';

/** Loads and faults, and reads of single replicas, by which copies are judged. */
export const replicationWeights = weightsOf('replication');
/** Damage to be shown, tasks that wait, and the statements themselves. */
export const operationsWeights = weightsOf('operations');
/** Disks that fill, backends that come, long times, and little else. */
export const balancingWeights = weightsOf('balancing');

function weightsOf(suite: keyof SuiteWeights): Weights {
  return Object.fromEntries(
    definedKinds.flatMap((kind) => {
      const { weight } = definitionOf(kind);
      return typeof weight === 'object' ? [[kind, weight[suite]]] : [];
    }),
  );
}
