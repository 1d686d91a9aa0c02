import type { Adapter, Code, Hits, Incident, Trail } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { surveyed } from '../../running/coverage.ts';
import type { Found } from '../../running/findings.ts';
import { CycleAttempts } from '../../scenarios/pauses/attempts.ts';
import { Races } from '../../scenarios/pauses/races.ts';
import { type Focus, focusOn } from '../../scenarios/pauses/windows.ts';
import { oneOf, type Random } from '../../scenarios/random.ts';
import { seededFor } from '../../scenarios/seeded.ts';

/** With `drawsPauses`, so many scenarios with a pause follow each run. */
const RANDOM_PAUSES = 4;
const ATTEMPTS_PER_RUN = 1 / 2;

/** A run that has ended, and what it has shown. */
export interface Ended extends Pick<Found, 'scenario' | 'run'> {
  readonly incidents: readonly Incident[];
  readonly reached?: { readonly hits: Hits; readonly code: Code } | undefined;
}

/** Runs a scenario, and gives its incidents. */
type Play = (scenario: Scenario, source: string) => Promise<readonly Incident[]>;

/** For one job of a campaign: plays the scenarios with a pause that each of its runs gives rise to. */
export class Pausing {
  readonly #adapter: Adapter;
  readonly #seed: number;
  readonly #cycles: CycleAttempts;
  readonly #races: Races;
  /** Some of the methods that the last run has reached. */
  #focus: Focus = new Map();
  #trails: readonly Trail[] = [];

  constructor(adapter: Adapter, seed: number) {
    this.#adapter = adapter;
    this.#seed = seed;
    this.#cycles = new CycleAttempts(adapter, ATTEMPTS_PER_RUN);
    this.#races = new Races(adapter);
  }

  /** The target for the next run. */
  get adapter(): Adapter {
    return surveyed(this.#adapter, { methods: [...this.#focus.keys()] }, (trails) => {
      this.#trails = trails;
    });
  }

  /** Plays those that follow a run. */
  async after({ scenario, run, incidents, reached }: Ended, play: Play): Promise<void> {
    if (!this.#adapter.capabilities.has('pause')) return;
    const random = seededFor(this.#seed, 'pause', run);
    const attempts = this.#cycles.after(scenario, incidents, random);
    for (let next = attempts.next(); !next.done; ) next = attempts.next(await play(next.value, 'cycle'));
    if (this.#adapter.stepping?.drawsPauses !== true || reached === undefined) return;
    this.#races.add(scenario, this.#trails, this.#focus, random);
    for (let left = RANDOM_PAUSES; left > 0; left -= 1) {
      const race = this.#races.next(random);
      if (race !== undefined) await play(race, 'random-pause');
    }
    this.#focus = drawnFocus(reached, random);
  }
}

/** Lines that have run stand in for edits. */
function drawnFocus({ hits, code }: NonNullable<Ended['reached']>, random: Random): Focus {
  const ran = code.methods.flatMap((method) =>
    method.lines.filter(({ probe }) => hits.has(probe)).map((line) => ({ method, lines: [line] })),
  );
  return focusOn(ran.slice(0, RANDOM_PAUSES).map(() => oneOf(random, ran)));
}
