import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { type Emphasis, type Start, type Weights, weighted } from '../walking/generators.ts';
import type { SharedDataSuite } from '../walking/suites.ts';
import { objectGenerators, openingObjects } from './draws/objects.ts';
import { switchGenerators } from './draws/switches.ts';
import { timeGenerators } from './draws/time.ts';
import {
  brokenStore,
  type Episode,
  failingJobs,
  leftOver,
  otherVolume,
  protection,
  rareJobs,
  restartDuringPurge,
  restartWithObjects,
} from './episodes.ts';
import { sharedDataTopology } from './topologies.ts';
import type { GeneratorName } from './weights.ts';
import { disturbingGenerators, restoreWeights, sharedDataGenerators, snapshotWeights } from './weights.ts';

/** One in so many walks begins with an episode. */
const EPISODE_ONE_IN = 3;

const generators = Object.keys(sharedDataGenerators)
  .filter(isGeneratorName)
  .map((name) => [name, sharedDataGenerators[name]] as const);

/** How the commands of each of these suites are drawn. */
export const sharedDataEmphases: Readonly<Record<SharedDataSuite, Emphasis<SharedDataState>>> = {
  snapshot: emphasisOf('snapshot', snapshotWeights, 0, [
    protection,
    otherVolume,
    failingJobs,
    rareJobs,
    brokenStore,
    restartWithObjects,
    restartDuringPurge,
    restartDuringPurge,
  ]),
  restore: emphasisOf('restore', restoreWeights, 4, [protection, failingJobs, leftOver, leftOver]),
};

/**
 * @param others how many objects of other kinds there are from the beginning.
 * @param episodes with which some walks begin.
 */
function emphasisOf(
  suite: SharedDataSuite,
  weights: Weights<GeneratorName>,
  others: number,
  episodes: readonly Episode[],
): Emphasis<SharedDataState> {
  return {
    suite,
    generators: weighted(generators, weights),
    calmGenerators: weighted(generators, weights, disturbingGenerators),
    indispensable: ['advance', 'enableSnapshots', 'restartFrontend', 'createObject', 'writeTable', 'restore'],
    start: (random) => start(random, others, episodes),
  };
}

function isGeneratorName(name: string): name is GeneratorName {
  return Object.hasOwn(sharedDataGenerators, name);
}

/** With a short interval many jobs fit into a run; now and then the first commands find nothing at all. */
function start(random: Random, others: number, episodes: readonly Episode[]): Start<SharedDataState> {
  const topology = sharedDataTopology(random);
  if (oneIn(random, EPISODE_ONE_IN)) return { topology, opening: oneOf(random, episodes)(random) };
  if (oneIn(random, 15)) return { topology, opening: [] };
  const interval = oneIn(random, 10) ? [] : [timeGenerators.setInterval];
  const more = Array.from({ length: others }, () => objectGenerators.createOther);
  return { topology, opening: [...openingObjects, ...more, ...interval, switchGenerators.turnOn] };
}
