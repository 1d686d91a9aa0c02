/** A stream of seeded random numbers. */
import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64';
import { xoroshiro128plus, xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';

export class Draws {
  readonly #generator: ReturnType<typeof xoroshiro128plusFromState>;

  /**
   * Streams of one seed are independent if their names differ, so that a draw of one part does not shift those of another. Fixtures of
   * adapters depend on the numbers of the stream without a name.
   */
  constructor(seed: number, name?: string) {
    const stateOf = (text: string): number[] => [1, 2, 3, 4].map((word) => hash(text, word));
    this.#generator =
      name === undefined ? xoroshiro128plus(seed) : xoroshiro128plusFromState(stateOf(`${seed} ${name}`));
    // The first numbers of similar seeds are similar.
    if (name === undefined) this.#generator.jump();
  }

  /** From 0 up to, but without, 1. */
  fraction(): number {
    return uniformFloat64(this.#generator);
  }

  /** Both bounds are possible. */
  integer(least: number, most: number): number {
    return least + Math.floor(this.fraction() * (most - least + 1));
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  fill(bytes: Uint8Array): void {
    // The generator's high bits are its best.
    for (let index = 0; index < bytes.length; index += 1) bytes[index] = this.#generator.next() >>> 24;
  }
}

/** Similar texts must give unlike states, or their streams would begin with similar numbers. */
function hash(text: string, salt: number): number {
  let state = Math.imul(salt, 0x9e3779b1);
  for (let index = 0; index < text.length; index += 1) {
    state = Math.imul(state ^ text.charCodeAt(index), 0x85ebca6b);
    state = Math.imul(state ^ (state >>> 15), 0xc2b2ae35);
    state ^= state >>> 13;
  }
  return state;
}
