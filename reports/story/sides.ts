import type { Cells } from './comparison.ts';
import type { Proof } from './proof.ts';

/** A column of the table of a proof. */
export type Side = readonly [head: string, cells: (row: Proof) => Cells | undefined];

/**
 * What is shown of each row, the target last.
 *
 * @param isCompared whether there is a run on the reference.
 */
export function sidesOf(proof: readonly Proof[], isCompared: boolean): readonly Side[] {
  const reference: Side = ['On the reference', ({ expected }) => expected];
  const earlier: Side = [
    'On the target, one observation earlier',
    ({ subject, before, seen }) => (subject === 'answer' ? {} : before === undefined ? seen : before.cells),
  ];
  return [
    ...(isCompared ? [reference] : []),
    ...(proof.some(({ before }) => before !== undefined) ? [earlier] : []),
    ['On the target', ({ seen }) => seen],
  ];
}
