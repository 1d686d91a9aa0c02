import * as fc from 'fast-check';
import { sample } from '../../properties/fastCheck.ts';
import type { Random } from './random.ts';

/** Generates by a function. A failing scenario is shrunk by `ScenarioArbitrary`, whatever has generated it. */
class Generated<T> extends fc.Arbitrary<T> {
  readonly #generate: (random: fc.Random) => T;

  constructor(generate: (random: fc.Random) => T) {
    super();
    this.#generate = generate;
  }

  override generate(random: fc.Random): fc.Value<T> {
    return new fc.Value(this.#generate(random), undefined);
  }

  override canShrinkWithoutContext(_value: unknown): _value is T {
    return false;
  }

  override shrink(): IteratorObject<fc.Value<T>> {
    return [].values();
  }
}

/** The arbitrary of what a function draws. */
export function arbitraryOf<T>(draw: (random: Random) => T): fc.Arbitrary<T> {
  return new Generated((random) => draw(sourceOf(random)));
}

/** The next value of an arbitrary, without bias. */
export function generate<T>(arbitrary: fc.Arbitrary<T>, chance: fc.Random): T {
  return arbitrary.generate(chance, undefined).value;
}

/** The next value of the arbitrary of `draw`, for one that depends on the runs so far and so serves only once. */
export function generateOnce<T>(chance: fc.Random, draw: (random: Random) => T): T {
  return generate(arbitraryOf(draw), chance);
}

/** The source that `random` of fast-check is, as scenarios are drawn from it. */
export function sourceOf(random: fc.Random): Random {
  return { below: (count) => random.nextInt(0, count - 1) };
}

/** A source of chance that is the same for the same seed. */
export function seeded(seed: number): Random {
  return sourceOf(chanceOf(seed));
}

/** The same, as arbitraries take it. */
export function chanceOf(seed: number): fc.Random {
  const [random] = sample(new Generated((each) => each.clone()), { seed, numRuns: 1 });
  if (random === undefined) throw new RangeError('fast-check gave no sample');
  return random;
}

/** The chance of the nth scenario of a source, from 0. No two scenarios share it, and none needs those before it. */
export function seededFor(seed: number, source: string, nth: number): Random {
  return sourceOf(chanceFor(seed, source, nth));
}

/** The same, as arbitraries take it. */
export function chanceFor(seed: number, source: string, nth: number): fc.Random {
  const own = [...source].reduce((sum, letter) => scrambled(sum + letter.charCodeAt(0)), scrambled(seed));
  return chanceOf(scrambled(own + nth + 1));
}

/** Maps 32 bits one to one, so that neighbours end far apart; the constants are those of MurmurHash3. */
function scrambled(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
