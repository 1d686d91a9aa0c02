import type { Abilities, ChangedMethod, Hits, Incident } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { aimedAtPoint } from '../../scenarios/pauses/aiming.ts';
import { CycleAttempts } from '../../scenarios/pauses/attempts.ts';
import { drawnAim } from '../../scenarios/pauses/points.ts';
import type { Random } from '../../scenarios/random.ts';
import { seededFor } from '../../scenarios/seeded.ts';
import type { Both } from '../types.ts';
import type { Drawn } from './draw.ts';

/** What each run without a pause earns: for each new cycle, and for the changed methods. */
const earned = { attempts: 1, pauses: 1 / 2 };
/** Pauses are saved up for the runs that reach an edit, and no run gets more than these. */
const MOST_AT_ONCE = 4;

/** What a run has shown. */
export interface Shown extends Both<{ readonly incidents: readonly Incident[] }> {
  readonly scenario: Scenario;
  /** The changed methods of the target, and what has run of its code. */
  readonly changed: readonly ChangedMethod[];
  readonly hits: Hits;
}

/** Follows runs of a comparison with scenarios that hold a thread: in a cycle that the base lacks, or in a changed method. */
export class Pauses {
  readonly #target: Abilities;
  readonly #seed: number;
  readonly #cycles: CycleAttempts;
  #due: Generator<Drawn, void, readonly Incident[]> | undefined;
  #runs = 0;
  #made = 0;

  constructor(target: Abilities, seed: number) {
    this.#target = target;
    this.#seed = seed;
    this.#cycles = new CycleAttempts(target, earned.attempts);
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
    yield* this.#inEdits(shown, random);
  }

  *#inEdits({ scenario, changed, hits }: Shown, random: Random): Generator<Drawn, void, unknown> {
    const reached = changed.filter(({ lines }) => lines.some(({ probe }) => hits.has(probe)));
    for (let left = MOST_AT_ONCE; left > 0 && this.#made < this.#runs * earned.pauses; left -= 1) {
      const aim = drawnAim(scenario, hits, reached, random);
      if (aim === undefined) return;
      this.#made += 1;
      yield { scenario: aimedAtPoint(scenario, aim, this.#target, random), source: 'edit-pause' };
    }
  }
}
