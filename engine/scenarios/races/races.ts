/** The scenarios in which commands overlap, for a target that follows their `timing`. */
import type { Scenario } from '../../../model/scenario.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import { basesOf } from '../../../properties/subjects.ts';
import { inTurn } from '../random.ts';
import { seededFor } from '../seeded.ts';
import type { PlanOptions } from '../walking/plan.ts';
import { drawableSuites } from '../walking/suites.ts';
import type { Series } from './scouting.ts';
import { racesOnSnapshots } from './snapshots.ts';
import { racesOnTablets, type Work } from './tablets.ts';

export const RACE_SOURCE = 'race';

/** A race needs one moment among many, and its scenario is short. So each run brings a series of so many for each suite. */
const SERIES_LENGTH = 6;
const LEAST_SERIES = 2;

const worksOf: Partial<Readonly<Record<Suite, readonly Work[]>>> = {
  quorum: ['none', 'none', 'none', 'none', 'none', 'catching up'],
  clones: ['catching up', 'replacing', 'catching up'],
  slots: ['catching up', 'replacing', 'catching up', 'moving'],
  balancing: ['moving'],
  replication: ['none', 'catching up', 'none', 'replacing'],
};

/** The races of a run, counted from 1. They depend on nothing that another run has seen, so that any thread draws the same. */
export function* racesOfRun(
  options: PlanOptions,
  suites: readonly Suite[],
  seed: number,
  run: number,
): Series<Scenario> {
  const { capabilities, profile } = options;
  const fitting = drawableSuites(suites, capabilities).filter(
    (suite) => suite in worksOf || basesOf(suite)[0] === 'snapshot',
  );
  const count = fitting.length === 0 ? 0 : Math.max(LEAST_SERIES, fitting.length);
  for (let nth = (run - 1) * count; nth < run * count; nth += 1) {
    const suite = inTurn(fitting, nth);
    const random = seededFor(seed, RACE_SOURCE, nth);
    const works = worksOf[suite]?.filter(
      (work) => work !== 'moving' || suite === 'balancing' || capabilities.has('addBackend'),
    );
    const series = works
      ? racesOnTablets(options, random, inTurn(works, Math.floor(nth / fitting.length)))
      : racesOnSnapshots(options, random);
    let next = series.next([]);
    for (let left = SERIES_LENGTH; left > 0 && !next.done; left -= 1) {
      const choices = next.value.commands.map(() => []);
      next = series.next(yield { profile: profile.name, suite: basesOf(suite)[0], ...next.value, choices });
    }
  }
}
