import type { SyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { suites } from '../../judging/index.ts';
import { seeded } from '../generator/seeded.ts';
import { drawableSuites } from '../generator/suites.ts';
import { type WalkOptions, walk } from '../generator/walk.ts';
import type { Reach } from '../types.ts';
import { ranked } from './candidates.ts';
import { metBy } from './circumstances.ts';

/** Twice as many show only one combination in twenty more, and choose no better. */
const SCENARIOS_OF_A_SUITE = 10;

/** A third one adds about a tenth to the catches, and more than that to the time of a fast program. */
const CANDIDATES = 2;

/**
 * What the reference meets in a fixed sample of scenarios. Jobs cannot learn from each other, so this tells each of them which
 * combinations exist and which are rare. It does not depend on the seed, so the shares of two campaigns can be compared.
 */
export class Sample {
  readonly #reference: SyncAdapter;
  /** In how many of its scenarios each combination is met. */
  readonly #counts = new Map<string, number>();

  constructor(options: WalkOptions) {
    this.#reference = memoryAdapter(options.profile);
    const named = suites.filter((suite) => options.suite.split(',').includes(suite));
    const random = seeded(0);
    for (const suite of drawableSuites(named, options.capabilities))
      for (let nth = 0; nth < SCENARIOS_OF_A_SUITE; nth += 1) this.#count(walk(options, random, suite));
  }

  /** Of some scenarios, the one that meets most of what is rare. */
  choose(draw: () => Scenario): Scenario {
    // Each is tried as soon as it is drawn, while the model still recalls its steps.
    const candidates = Array.from({ length: CANDIDATES }, () => this.#previewed(draw()));
    return ranked(candidates, ({ gain }) => gain)[0].scenario;
  }

  /** How much of the sample a target has met. */
  reachOf(met: ReadonlySet<string>): Reach {
    return { known: this.#counts.size, missed: [...this.#counts.keys()].filter((name) => !met.has(name)).sort() };
  }

  #previewed(scenario: Scenario) {
    const names = [...metBy(this.#reference, scenario)];
    return { scenario, gain: names.reduce((sum, name) => sum + 1 / (1 + (this.#counts.get(name) ?? 0)), 0) };
  }

  #count(scenario: Scenario): void {
    for (const name of metBy(this.#reference, scenario)) this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
  }
}

const latest = new WeakMap<object, { readonly key: string; readonly sample: Sample }>();

/** The sample for a target. It takes about a second, so the jobs of one campaign share it. */
export function sampleFor(target: object, options: WalkOptions): Sample {
  const key = `${options.profile.name} ${options.suite} ${options.length}`;
  const known = latest.get(target);
  const sample = known?.key === key ? known.sample : new Sample(options);
  latest.set(target, { key, sample });
  return sample;
}
