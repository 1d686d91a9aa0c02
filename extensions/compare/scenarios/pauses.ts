import type { Abilities, Incident } from '../../../adapters/adapter.ts';
import { CycleAttempts } from '../../../engine/scenarios/pauses/attempts.ts';
import { chanceFor } from '../../../engine/scenarios/seeded.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { isPaused } from '../traces/divergence.ts';
import type { Both } from '../types.ts';

/** What each run without a pause earns for each new cycle. */
const ATTEMPTS_PER_RUN = 1;

/** What a run has shown. */
export interface ShownIncidents extends Both<{ readonly incidents: readonly Incident[] }> {
  readonly scenario: Scenario;
}

/** Follows runs of a comparison with scenarios that hold a thread in a cycle that the base lacks. */
export class Pauses {
  readonly #target: Abilities;
  readonly #seed: number;
  readonly #cycles: CycleAttempts;
  #runs = 0;

  constructor(target: Abilities, seed: number) {
    this.#target = target;
    this.#seed = seed;
    this.#cycles = new CycleAttempts(target, ATTEMPTS_PER_RUN);
  }

  /** The scenarios that follow a run. Give `next` the target's incidents in the last one. */
  *after(shown: ShownIncidents): Generator<Scenario, void, readonly Incident[]> {
    if (!this.#target.capabilities.has('pause') || isPaused(shown.scenario)) return;
    const chance = chanceFor(this.#seed, 'pause', this.#runs);
    this.#runs += 1;
    const old = new Set(shown.base.incidents.map(({ message }) => message));
    yield* this.#cycles.after(
      shown.scenario,
      shown.target.incidents.filter(({ message }) => !old.has(message)),
      chance,
    );
  }
}
