import { mutants } from '../../adapters/mutants/catalog.ts';
import { soundVariants } from '../../adapters/variants/catalog.ts';
import { withCorePromise } from '../../engine/selfCheck/corePromise.ts';
import { type MutantResult, type Planting, runMutant } from '../../engine/selfCheck/mutation.ts';
import { judgeGroup, type SoundnessResult, type Varying } from '../../engine/selfCheck/soundness.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import type { Suite } from '../../properties/questions/index.ts';
import { namedAmong } from '../names.ts';

/** A fault to plant, in values that can be handed to another thread. */
export interface PlantOrder extends Omit<Planting, 'properties' | 'proveShortest'> {
  /** The most states of a scope that a search for the shortest counterexample may visit; no search when absent. */
  readonly shortestStates?: number;
  readonly mutant: string;
  readonly suites: readonly Suite[];
  /** Whether the mutant's core promise must fail too. */
  readonly withCorePromises?: boolean;
}

/** Plants a fault in this thread. */
export async function plantAsOrdered({
  mutant: name,
  suites,
  withCorePromises,
  shortestStates,
  ...planting
}: PlantOrder): Promise<MutantResult> {
  const mutant = namedAmong('mutant', name, mutants);
  const properties = propertiesOf(suites);
  const proof = shortestStates === undefined ? {} : await exhaustiveSearch(properties, shortestStates);
  const result = await runMutant({ ...planting, ...proof, properties }, mutant);
  return withCorePromises ? withCorePromise(planting, mutant, result) : result;
}

async function exhaustiveSearch(
  properties: Planting['properties'],
  maxStates: number,
): Promise<Pick<Planting, 'proveShortest'>> {
  const { shortestOf } = await import('../../extensions/explore/index.ts');
  return {
    proveShortest: (mutant, profile, mostCommands) =>
      shortestOf(mutant, { properties, profile, mostCommands, maxStates })?.commands,
  };
}

/** Sound variants to judge together, in values that can be handed to another thread. */
export interface VariantOrder extends Omit<Varying, 'properties'> {
  readonly names: readonly string[];
}

/** Judges a combination of variants in this thread. */
export function judgeAsOrdered({ names, ...varying }: VariantOrder): Promise<SoundnessResult> {
  const group = names.map((name) => namedAmong('variant', name, soundVariants));
  return judgeGroup({ ...varying, properties: propertiesOf(varying.suites) }, group);
}
