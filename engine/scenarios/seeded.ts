import * as fc from 'fast-check';
import type { Random } from './random.ts';

/** Gives the source of chance itself. */
class Chance extends fc.Arbitrary<fc.Random> {
  override generate(random: fc.Random): fc.Value<fc.Random> {
    return new fc.Value(random.clone(), undefined);
  }

  override canShrinkWithoutContext(_value: unknown): _value is fc.Random {
    return false;
  }

  override shrink(): fc.Stream<fc.Value<fc.Random>> {
    return fc.Stream.nil();
  }
}

/** The source that `random` of fast-check is, as scenarios are drawn from it. */
export function sourceOf(random: fc.Random): Random {
  return { below: (count) => random.nextInt(0, count - 1) };
}

/** A source of chance that is the same for the same seed. */
export function seeded(seed: number): Random {
  return sourceOf(chanceOf(seed));
}

function chanceOf(seed: number): fc.Random {
  const [random] = fc.sample(new Chance(), { seed, numRuns: 1 });
  if (random === undefined) throw new RangeError('fast-check gave no sample');
  return random;
}

/** The source of chance of one run. No two runs of a campaign share one, and none needs the runs before it. */
export function seededForRun(seed: number, run: number): Random {
  return sourceOf(chanceOfRun(seed, run));
}

/** The same, as arbitraries take it. */
export function chanceOfRun(seed: number, run: number): fc.Random {
  return chanceOf(scrambled(scrambled(seed) + run));
}

/** Maps 32 bits one to one, so that neighbours end far apart; the constants are those of MurmurHash3. */
function scrambled(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
