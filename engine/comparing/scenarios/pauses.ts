import type { Abilities, Incident } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { CycleAttempts } from '../../scenarios/pauses/attempts.ts';
import { seededFor } from '../../scenarios/seeded.ts';
import type { Both } from '../types.ts';
import type { Drawn } from './draw.ts';

/** What each run without a pause earns for each new cycle. */
const ATTEMPTS_PER_RUN = 1;

/** What a run has shown. */
export interface Shown extends Both<{ readonly incidents: readonly Incident[] }> {
  readonly scenario: Scenario;
}

/** Follows runs of a comparison with scenarios that hold a thread in a cycle that the base lacks. */
export class Pauses {
  readonly #target: Abilities;
  readonly #seed: number;
  readonly #cycles: CycleAttempts;
  #due: Generator<Drawn, void, readonly Incident[]> | undefined;
  #runs = 0;

  constructor(target: Abilities, seed: number) {
    this.#target = target;
    this.#seed = seed;
    this.#cycles = new CycleAttempts(target, ATTEMPTS_PER_RUN);
  }

  /** The scenario that follows this run; undefined when it is the turn of the other sources. */
  after(shown: Shown): Drawn | undefined {
    if (!this.#target.capabilities.has('pause')) return undefined;
    this.#due ??= this.#following(shown);
    const next = this.#due.next(shown.target.incidents);
    if (!next.done) return next.value;
    this.#due = undefined;
    return undefined;
  }

  *#following(shown: Shown): Generator<Drawn, void, readonly Incident[]> {
    const random = seededFor(this.#seed, 'pause', this.#runs);
    this.#runs += 1;
    const old = new Set(shown.base.incidents.map(({ message }) => message));
    const attempts = this.#cycles.after(
      shown.scenario,
      shown.target.incidents.filter(({ message }) => !old.has(message)),
      random,
    );
    for (let next = attempts.next(); !next.done; )
      next = attempts.next(yield { scenario: next.value, source: 'cycle' });
  }
}
