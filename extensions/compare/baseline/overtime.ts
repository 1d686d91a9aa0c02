import type { CampaignContext } from '../../../engine/campaign/context.ts';
import { scenarioTester } from '../../../engine/campaign/tester.ts';
import { walkOptionsOf } from '../../../engine/campaign/walkOptions.ts';
import { scriptCount, scriptedEpisode } from '../../../engine/scenarios/scripts/goals/episodes.ts';
import { chanceFor, generateOnce } from '../../../engine/scenarios/seeded.ts';
import { endAfter, isOver, never } from '../../../engine/search/pacing/timeLimit.ts';
import { testOnce } from '../../../engine/search/search.ts';

/** No script begins later than this share of the time limit after the search. */
const OVERTIME_SHARE = 1 / 10;

/**
 * Plays the scripts of the MUSTs that are still vacuous when time has ended the search of a stepped frontend. Where the builds differ
 * harmlessly, examining old failures can take so long that the search never comes to those scripts, and would give no verdict.
 *
 * @throws TargetError when a build breaks off
 */
export async function exerciseVacuous(context: CampaignContext): Promise<void> {
  const { options, judged, totals } = context;
  const { adapter, timeLimitMs = 0 } = options;
  if (adapter.stepping === undefined || adapter.topology?.sharedData !== undefined) return;
  // What one shard has not exercised may be the work of another.
  if ((options.shard?.count ?? 1) > 1) return;
  const endMs = endAfter(OVERTIME_SHARE * timeLimitMs);
  const isOpen = (): boolean => totals.runs < options.runs && !totals.bailed && !isOver(endMs);
  const isVacuous = (id: string): boolean =>
    !totals.exercised.get(id) && judged.some((each) => each.id === id && each.level === 'must');
  for (let nth = 0; nth < scriptCount && isOpen(); nth += 1) {
    const chance = chanceFor(options.seed, 'script', nth);
    const episode = generateOnce(chance, (random) => scriptedEpisode(nth, walkOptionsOf(options), random));
    const situations = episode?.stages.flatMap((stage) => stage.situations) ?? [];
    if (episode !== undefined && situations.some(({ judgedBy }) => judgedBy.some(isVacuous)))
      await testOnce(
        scenarioTester(context),
        { origin: { scenario: episode.scenario, run: totals.runs + 1, source: 'script' } },
        never,
      );
  }
}
