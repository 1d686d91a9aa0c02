import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { type Emphasis, type Start, type Weights, weighed } from '../walking/alphabet.ts';
import type { SharedDataSuite } from '../walking/suites.ts';
import { objectLetters, openingObjects } from './draws/objects.ts';
import { switchLetters } from './draws/switches.ts';
import { timeLetters } from './draws/time.ts';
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
import type { LetterName } from './weights.ts';
import { disturbingLetters, restoreWeights, sharedDataLetters, snapshotWeights } from './weights.ts';

/** One in so many walks begins with an episode. */
const EPISODE_ONE_IN = 3;

const letters = Object.keys(sharedDataLetters)
  .filter(isLetterName)
  .map((name) => [name, sharedDataLetters[name]] as const);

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
  weights: Weights<LetterName>,
  others: number,
  episodes: readonly Episode[],
): Emphasis<SharedDataState> {
  return {
    suite,
    letters: weighed(letters, weights),
    calmLetters: weighed(letters, weights, disturbingLetters),
    indispensable: ['advance', 'enableSnapshots', 'restartFrontend', 'createObject', 'writeTable', 'restore'],
    start: (random) => start(random, others, episodes),
  };
}

function isLetterName(name: string): name is LetterName {
  return Object.hasOwn(sharedDataLetters, name);
}

/** With a short interval many jobs fit into a run; now and then the first commands find nothing at all. */
function start(random: Random, others: number, episodes: readonly Episode[]): Start<SharedDataState> {
  const topology = sharedDataTopology(random);
  if (oneIn(random, EPISODE_ONE_IN)) return { topology, opening: oneOf(random, episodes)(random) };
  if (oneIn(random, 15)) return { topology, opening: [] };
  const interval = oneIn(random, 10) ? [] : [timeLetters.setInterval];
  const more = Array.from({ length: others }, () => objectLetters.createOther);
  return { topology, opening: [...openingObjects, ...more, ...interval, switchLetters.turnOn] };
}
