/** The scenarios in which commands overlap, for a target that follows their `timing`. */
import type { Scenario } from '../../../model/scenario.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import { basesOf } from '../../../properties/subjects.ts';
import { inTurn } from '../random.ts';
import { seededFor } from '../seeded.ts';
import { drawableSuites } from '../walking/suites.ts';
import { raceOnSnapshots } from './snapshots.ts';
import { type RaceOptions, raceOnTablets, type Work } from './tablets.ts';

export const RACE_SOURCE = 'race';

/** A race needs one moment among many, and its scenario is short. So each run of a campaign brings this many more. */
export const RACES_OF_A_RUN = 12;

const worksOf: Partial<Readonly<Record<Suite, readonly Work[]>>> = {
  quorum: ['none', 'none', 'none', 'none', 'none', 'catching up'],
  clones: ['catching up', 'catching up', 'replacing'],
  slots: ['catching up', 'catching up', 'replacing', 'moving'],
  balancing: ['moving'],
  replication: ['none', 'none', 'catching up', 'replacing'],
};

/** The nth race of a campaign, from 0. Undefined if its suites have none that the target can run. */
export function nthRace(
  options: RaceOptions,
  suites: readonly Suite[],
  seed: number,
  nth: number,
): Scenario | undefined {
  const { capabilities, profile } = options;
  const fitting = drawableSuites(suites, capabilities).filter(
    (suite) => suite in worksOf || basesOf(suite)[0] === 'snapshot',
  );
  if (fitting.length === 0) return undefined;
  const suite = inTurn(fitting, nth);
  const random = seededFor(seed, RACE_SOURCE, nth);
  const works = worksOf[suite]?.filter(
    (work) => work !== 'moving' || suite === 'balancing' || capabilities.has('addBackend'),
  );
  const { topology, commands } = works ? raceOnTablets(options, random, works) : raceOnSnapshots(options, random);
  return { profile: profile.name, suite: basesOf(suite)[0], topology, commands, choices: commands.map(() => []) };
}
