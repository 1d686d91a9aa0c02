import { homeOf } from '../../model/replication/facts.ts';
import type { State, Tablet } from '../../model/replication/state.ts';
import { at } from '../../model/util/vector.ts';
import { type Mutant, withFault } from './mutant.ts';

/** Faults that change nothing while the tablets of a partition have equal sizes. */
export const sizeMutants: readonly Mutant[] = [
  {
    name: 'one-size-for-a-partition',
    clauses: ['R23'],
    expected: ['LB-12'],
    story:
      'The balancer takes each tablet to be as large as the last of its partition, so larger ones move to and fro.',
    rules: withFault({
      bytesOfMove: (bytes, tablet, state) => bytes && bytes * (lastBeside(tablet, state).rowBytes / tablet.rowBytes),
    }),
  },
];

function lastBeside(tablet: Tablet, state: State): Tablet {
  const buckets = homeOf(state, tablet)?.partition.buckets ?? 1;
  return at(state.tablets, tablet.ordinal - tablet.bucket + buckets - 1) ?? tablet;
}
