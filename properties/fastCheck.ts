import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

// The kit runs on the project's own fast-check. This file bridges what differs between its releases 3, 4 and 5.

const isBefore5: boolean = 'Stream' in fc;

/** fast-check 5 has replaced its streams by the iterators of Node.js 22, which have the same methods. */
declare const Iterator: { readonly from: typeof fc.stream };

/** What `shrink` of an arbitrary returns in the installed release. */
export type Shrinks<T> = ReturnType<fc.Arbitrary<T>['shrink']>;

/** An iterator as the installed release wants it from `shrink`. */
export function shrinksOf<T>(values: IterableIterator<fc.Value<T>>): Shrinks<T> {
  return isBefore5 ? fc.stream(values) : Iterator.from(values);
}

/** Which values of an arbitrary are wanted. */
export interface Sampling {
  readonly seed: number;
  readonly numRuns: number;
  /** How many values are left out at the start. */
  readonly skipped?: number;
  /** With true, small and extreme values are no likelier than others. */
  readonly unbiased?: boolean;
}

/** The values of `fc.sample`, without the promise that fast-check 5 wraps them in. */
export function sample<T>(arbitrary: fc.Arbitrary<T>, sampling: Sampling): T[] {
  if (!isBefore5) return sampleWithoutRunner(arbitrary, sampling);
  const { seed, numRuns, skipped = 0, unbiased = false } = sampling;
  return fc.sample(arbitrary, { seed, numRuns, unbiased, path: skipped === 0 ? '' : String(skipped) });
}

/** Seeds and biases each value as fast-check's runner does. Releases on a pure-rand before 8 cannot take this generator. */
export function sampleWithoutRunner<T>(
  arbitrary: fc.Arbitrary<T>,
  { seed, numRuns, skipped = 0, unbiased = false }: Sampling,
): T[] {
  const generator = xorshift128plus(seed | 0);
  for (let run = 0; run < skipped; run += 1) generator.jump();
  return Array.from({ length: numRuns }, (_, nth) => {
    generator.jump();
    const bias = unbiased ? undefined : 2 + Math.floor(Math.log10(skipped + nth + 1));
    return arbitrary.generate(new fc.Random(generator), bias).value;
  });
}
