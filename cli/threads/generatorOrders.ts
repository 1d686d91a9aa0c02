import { chooserOf, type Generation, sampleFor } from '../../engine/index.ts';
import type { Scenario } from '../../model/scenario.ts';

/** A thread serves one campaign. It keeps the first copy of its settings, since the model caches by the identity of a profile. */
let kept: Generation | undefined;

function steeringFor(generation: Generation) {
  kept ??= generation;
  const sample = sampleFor(kept, kept.options);
  return { sample, chooser: chooserOf(kept, [], sample) };
}

/** The combinations that the sample of a steered campaign meets. */
export function sampleAsOrdered(generation: Generation): readonly string[] {
  return steeringFor(generation).sample.combinations;
}

/** The scenario of a run after the opening ones. */
export function generateAsOrdered({ generation, run }: { generation: Generation; run: number }): Scenario {
  return steeringFor(generation).chooser.scenarioOf(run);
}
