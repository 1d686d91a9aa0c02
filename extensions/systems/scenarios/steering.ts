/** Remembers what the scenarios of a run have brought together, so that `schedule.ts` can favour what is new. */

/** So many times more likely is a pair that is new, and one of which only the variants are new. */
const STEERING = { pair: 300, variants: 20 };

/** One side of a pair. */
export interface PairSide {
  readonly name?: string | undefined;
  /** An operation just before a fault and the same one under it make two pairs. Another fault is `around` it. */
  readonly where?: 'before' | 'under' | 'around';
  readonly variant?: string | undefined;
}

/** The pairs that the scenarios of a run have had so far. */
export class Steering {
  readonly #pairs = new Set<string>();
  readonly #variants = new Set<string>();
  #size = 0;

  /** How many pairs there have been that are worth a further scenario. Variants and overlaps of faults are not. */
  get size(): number {
    return this.#size;
  }

  /** By how much a choice gains that would bring these together. */
  gain(operation: PairSide, fault: PairSide): number {
    if (operation.name === undefined) return 0;
    const [pair, variants] = keysOf(operation, fault);
    if (!this.#pairs.has(pair)) return STEERING.pair;
    return this.#variants.has(variants) ? 0 : STEERING.variants;
  }

  note(operation: PairSide, fault: PairSide): void {
    if (operation.name === undefined) return;
    const [pair, variants] = keysOf(operation, fault);
    if (!this.#pairs.has(pair) && operation.where !== 'around') this.#size += 1;
    this.#pairs.add(pair);
    this.#variants.add(variants);
  }
}

function keysOf(operation: PairSide, fault: PairSide): readonly [pair: string, variants: string] {
  const pair = `${operation.name}/${operation.where}/${fault.name}`;
  return [pair, `${pair}/${operation.variant}/${fault.variant}`];
}
