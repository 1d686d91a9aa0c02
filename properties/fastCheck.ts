import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

/** Which values of an arbitrary are wanted. */
export interface Sampling {
  readonly seed: number;
  readonly numRuns: number;
  /** How many values are left out at the start. */
  readonly skipped?: number;
  /** With true, small and extreme values are no likelier than others. */
  readonly unbiased?: boolean;
}

/** The values of `fc.sample`, but without its promise, since scenarios are drawn in synchronous code. */
export function sample<T>(arbitrary: fc.Arbitrary<T>, { seed, numRuns, skipped = 0, unbiased = false }: Sampling): T[] {
  const generator = xorshift128plus(seed | 0);
  for (let run = 0; run < skipped; run += 1) generator.jump();
  return Array.from({ length: numRuns }, (_, nth) => {
    generator.jump();
    const bias = unbiased ? undefined : 2 + Math.floor(Math.log10(skipped + nth + 1));
    return arbitrary.generate(new fc.Random(generator), bias).value;
  });
}
