/** Runs the scenarios in which commands overlap, beside the usual ones, and counts them. */
import { inScopeOf } from '../../properties/subjects.ts';
import { RACE_SOURCE, racesOfRun } from '../scenarios/races/races.ts';
import type { SeenStep } from '../scenarios/races/scouting.ts';
import { addRaces } from '../verdict/tally.ts';
import type { CampaignContext } from './context.ts';
import { withSeed } from './determinism.ts';
import type { ScenarioTrial } from './trial.ts';
import { walkOptionsOf } from './walkOptions.ts';

/** The races that belong to a run, counted from 1. None unless the target follows the timing of commands. */
export function* racesOf({ options, totals, budget }: CampaignContext, run: number): Generator<ScenarioTrial[]> {
  if (options.adapter.followsTiming !== true) return;
  const races = racesOfRun(walkOptionsOf(options), options.suites, options.seed, run);
  for (let next = races.next([]); !next.done && !budget.isSearchOver;) {
    const seen: SeenStep[] = [];
    const hasOverlapped = (): boolean => seen.some(({ after }) => after.isOverlapped);
    const trial: ScenarioTrial = {
      origin: { scenario: withSeed(options, inScopeOf(options.suites, next.value), run), run, source: RACE_SOURCE },
      isFurther: true,
      follow: (_judge, before, after, command) => void seen.push({ command, before, after }),
      onChecked: () => addRaces(totals, { scenarios: 1, overlapped: Number(hasOverlapped()) }),
    };
    yield [trial];
    next = races.next(seen);
  }
}
