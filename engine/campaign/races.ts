/** Runs the scenarios in which commands overlap, beside the usual ones, and counts them. */
import { inScopeOf } from '../../properties/subjects.ts';
import { nthRace, RACE_SOURCE, RACES_OF_A_RUN } from '../scenarios/races/races.ts';
import { addRaces } from '../verdict/tally.ts';
import type { CampaignContext } from './context.ts';
import type { ScenarioTrial } from './trial.ts';
import { walkOptionsOf } from './walkOptions.ts';

/** The races that belong to a run, counted from 1. None unless the target follows the timing of commands. */
export function* racesOf({ options, totals, budget }: CampaignContext, run: number): Generator<ScenarioTrial[]> {
  if (options.adapter.followsTiming !== true) return;
  const drawing = walkOptionsOf(options);
  // It is learned anew in each run, so that any thread draws the same.
  let writeMs: number | undefined;
  for (let nth = (run - 1) * RACES_OF_A_RUN; nth < run * RACES_OF_A_RUN && !budget.isSearchOver; nth += 1) {
    const race = nthRace({ ...drawing, writeMs }, options.suites, options.seed, nth);
    if (race === undefined) return;
    let hasOverlapped = false;
    const trial: ScenarioTrial = {
      origin: { scenario: inScopeOf(options.suites, race), run, source: RACE_SOURCE },
      isFurther: true,
      steer: (_judge, before, after, _command, outcome) => {
        hasOverlapped ||= after.isOverlapped === true;
        if (outcome.kind === 'loaded' && !hasOverlapped) writeMs ??= after.nowMs - before.nowMs;
        return undefined;
      },
      onChecked: () => addRaces(totals, { scenarios: 1, overlapped: Number(hasOverlapped) }),
    };
    yield [trial];
  }
}
