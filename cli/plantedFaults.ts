import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { campaignDefaults } from '../engine/index.ts';
import type { MutantReport } from '../engine/selfCheck/mutation.ts';
import { shortestInCorpus } from '../fixtures/corpus.ts';
import { properties, propertiesOf } from '../properties/catalog.ts';
import type { Suite } from '../properties/questions/index.ts';
import type { Io } from './context.ts';
import { namedAmong } from './names.ts';
import type { DrawOptions, ProfileOptions } from './options.ts';
import { progressLine } from './progress.ts';
import { type PlantOrder, plantAsOrdered } from './threads/mutantOrders.ts';
import { type JobsOptions, mapInThreads, threadCount } from './threads/threads.ts';

/**
 * The mutants of these names, or when none is named all that a property of these suites must notice.
 *
 * @throws UsageError when there is none of a name.
 */
export function chosenMutants(names: readonly string[], suites: readonly Suite[]): readonly Mutant[] {
  if (names.length === 0) return mutants.filter((mutant) => isAbout(mutant, suites));
  return [...new Set(names)].map((name) => namedAmong('mutant', name, mutants));
}

/** These suites, and those of the mutants that no property of these must notice. */
export function suitesFor(chosen: readonly Mutant[], suites: readonly Suite[]): readonly Suite[] {
  const others = chosen.filter((mutant) => !isAbout(mutant, suites)).flatMap(suitesOf);
  return [...new Set([...suites, ...others])];
}

function isAbout(mutant: Mutant, suites: readonly Suite[]): boolean {
  return propertiesOf(suites).some(({ id }) => mutant.expected.includes(id));
}

function suitesOf({ expected }: Mutant): readonly Suite[] {
  return properties.filter(({ id }) => expected.includes(id)).map(({ suite }) => suite);
}

/** Options of commands that plant faults. */
export type PlantOptions = DrawOptions &
  ProfileOptions &
  JobsOptions &
  Pick<PlantOrder, 'stopsAtShortestKnown' | 'withCorePromises'> & { readonly shortest?: true };

/** States of a scope that a search for one shortest counterexample may visit: a few seconds. */
const SHORTEST_STATES = 30_000;

/** So many faults are worth starting a thread for. */
const FAULTS_OF_A_THREAD = 10;

/** Plants faults, each by itself, and shows how far that has come. */
export async function plant(chosen: readonly Mutant[], options: PlantOptions, { stderr }: Io): Promise<MutantReport> {
  const { profile, seed, runs, length, shrink: shrinkExecutions = campaignDefaults.shrinkExecutions } = options;
  const { stopsAtShortestKnown = false, withCorePromises = false } = options;
  const search = options.shortest === true ? { shortestStates: SHORTEST_STATES } : {};
  const suites = suitesFor(chosen, options.suite);
  const planting = { suites, profile, seed, runs, length, shrinkExecutions, shortestKnown: shortestInCorpus() };
  const progress = progressLine(stderr);
  const results = await mapInThreads(
    threadCount(options, chosen.length / FAULTS_OF_A_THREAD),
    ['plantAsOrdered', plantAsOrdered],
    chosen.map(({ name }) => ({ ...planting, ...search, stopsAtShortestKnown, withCorePromises, mutant: name })),
    (done) => progress.show(`${done}/${chosen.length} mutants run`),
  ).finally(() => progress.clear());
  return { total: results.length, caught: results.filter(({ caught }) => caught).length, mutants: results };
}
