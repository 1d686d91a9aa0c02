import * as fc from 'fast-check';
import { type Shrinks, sample, shrinksOf } from '../../properties/fastCheck.ts';
import type { Random } from './random.ts';

/** Gives the source of chance itself. */
class Chance extends fc.Arbitrary<fc.Random> {
  override generate(random: fc.Random): fc.Value<fc.Random> {
    return new fc.Value(random.clone(), undefined);
  }

  override canShrinkWithoutContext(_value: unknown): _value is fc.Random {
    return false;
  }

  override shrink(): Shrinks<fc.Random> {
    return shrinksOf([].values());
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
  const [random] = sample(new Chance(), { seed, numRuns: 1 });
  if (random === undefined) throw new RangeError('fast-check gave no sample');
  return random;
}

/** The chance of the nth scenario of a source, from 0. No two scenarios share it, and none needs those before it. */
export function seededFor(seed: number, source: string, nth: number): Random {
  return sourceOf(chanceFor(seed, source, nth));
}

/** The same, as arbitraries take it. The opening runs take the seed as it is, so that short campaigns stay as they were released. */
export function chanceFor(seed: number, source: string, nth: number): fc.Random {
  const letters = source === 'opening' ? [] : [...source];
  const own = letters.reduce((sum, letter) => scrambled(sum + letter.charCodeAt(0)), scrambled(seed));
  return chanceOf(scrambled(own + nth + 1));
}

/** Maps 32 bits one to one, so that neighbours end far apart; the constants are those of MurmurHash3. */
function scrambled(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
