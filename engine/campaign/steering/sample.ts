import { memoryAdapter } from '../../../adapters/memory.ts';
import { chanceOf, generateOnce } from '../../scenarios/seeded.ts';
import { walk } from '../../scenarios/walk.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';
import { suitesOf } from '../../scenarios/walking/suites.ts';
import { metBy } from './circumstances.ts';
import { Steering } from './steering.ts';

/** Twice as many show only one combination in twenty more, and choose no better. */
const SCENARIOS_OF_A_SUITE = 10;

/**
 * A steering that has learnt from a fixed sample. Jobs cannot learn from each other, so this tells each of them which
 * combinations exist and which are rare. It does not depend on the seed, so the shares of two campaigns can be compared.
 */
function sampled(options: WalkOptions): Steering {
  const [reference, chance] = [memoryAdapter(options.profile), chanceOf(0)];
  const steering = new Steering(reference);
  for (const suite of suitesOf(options))
    for (let nth = 0; nth < SCENARIOS_OF_A_SUITE; nth += 1)
      steering.learn(generateOnce(chance, (random) => metBy(reference, walk(options, random, suite))));
  return steering;
}

const latest = new WeakMap<object, { readonly key: string; readonly sample: Steering }>();

/** The sample for a target. It takes about a second, so the jobs of one campaign share it. */
export function sampleFor(target: object, options: WalkOptions): Steering {
  const key = `${options.profile.name} ${options.suite} ${options.length}`;
  const known = latest.get(target);
  const sample = known?.key === key ? known.sample : sampled(options);
  latest.set(target, { key, sample });
  return sample;
}
