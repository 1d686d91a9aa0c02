import {
  type Adapter,
  type ChangedMethod,
  type Code,
  changedMethods,
  type Hits,
  type Incident,
  type Trail,
} from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { surveyed } from '../../running/coverage.ts';
import type { ScenarioFinding } from '../../running/findings.ts';
import { CycleAttempts } from '../../scenarios/pauses/attempts.ts';
import { Races } from '../../scenarios/pauses/races.ts';
import { type Focus, focusOn, withUsersOfFields } from '../../scenarios/pauses/windows.ts';
import { oneOf, type Random, shuffled } from '../../scenarios/random.ts';
import { chanceFor, generateOnce } from '../../scenarios/seeded.ts';
import type { CampaignOptions } from '../options.ts';

/** With `drawsPauses`, so many scenarios with a pause follow each run. */
const RANDOM_PAUSES = 4;
/** With a baseline, so many changed methods are recorded in each run, and one race in them follows it. */
const MOST_CHANGED = 20;
const ATTEMPTS_PER_RUN = 1 / 2;

/** A run that has ended, and what it has shown. */
export interface Ended extends Pick<ScenarioFinding, 'scenario' | 'run'> {
  readonly incidents: readonly Incident[];
  readonly reached?: { readonly hits: Hits; readonly code: Code } | undefined;
}

/** Runs a scenario, and gives its incidents. */
type Play = (scenario: Scenario, source: string) => Promise<readonly Incident[]>;

/** For one job of a campaign: plays the scenarios with a pause that each of its runs gives rise to. */
export class Pausing {
  readonly #adapter: Adapter;
  readonly #baseline: Adapter | undefined;
  readonly #seed: number;
  readonly #cycles: CycleAttempts;
  readonly #races: Races;
  #changed: readonly ChangedMethod[] | undefined;
  #focus: Focus = new Map();
  #trails: readonly Trail[] = [];

  constructor({ adapter, baseline, seed }: Pick<CampaignOptions, 'adapter' | 'baseline' | 'seed'>) {
    this.#baseline = baseline;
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
    const chance = chanceFor(this.#seed, 'pause', run);
    const attempts = this.#cycles.after(scenario, incidents, chance);
    for (let next = attempts.next(); !next.done;) next = attempts.next(await play(next.value, 'cycle'));
    if (reached === undefined) return;
    const isRandom = this.#adapter.stepping?.drawsPauses === true;
    this.#races.add(scenario, this.#trails, this.#focus, chance);
    for (let left = isRandom ? RANDOM_PAUSES : 1; left > 0; left -= 1) {
      const race = this.#races.next(chance);
      if (race !== undefined) await play(race, isRandom ? 'random-pause' : 'edit-pause');
    }
    this.#changed ??= await this.#changedIn(reached.code);
    const changed = this.#changed;
    this.#focus = generateOnce(chance, (random) =>
      focusOn([...shuffled(random, changed).slice(0, MOST_CHANGED), ...(isRandom ? drawnLines(reached, random) : [])]),
    );
  }

  async #changedIn(code: Code): Promise<readonly ChangedMethod[]> {
    const old = await this.#baseline?.stepping?.code?.();
    return old === undefined ? [] : withUsersOfFields(changedMethods(code, old), code);
  }
}

/** Lines that have run stand in for edits. */
function drawnLines({ hits, code }: NonNullable<Ended['reached']>, random: Random): readonly ChangedMethod[] {
  const ran = code.methods.flatMap((method) =>
    method.lines.filter(({ probe }) => hits.has(probe)).map((line) => ({ method, lines: [line] })),
  );
  return ran.slice(0, RANDOM_PAUSES).map(() => oneOf(random, ran));
}
