import type { SyncAdapter } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import { coverageGuided } from './generator/coverageGuided.ts';
import { drawFaultless } from './generator/faultless.ts';
import { drawEpisodes } from './generator/liveEpisodes.ts';
import { seeded } from './generator/seeded.ts';
import { judgeScenario, scenariosEnd, type Underway, walkOptionsOf } from './scenarios.ts';
import { isOver } from './timeLimit.ts';
import type { CampaignOptions } from './types.ts';

/** So many scenarios without faults share the cluster at a time, for this part of the campaign's time. */
const SIDE_BY_SIDE = 8;
const SHARED_TIME = 0.3;

/** The scripted episodes are slow. They begin after the first few chosen scenarios, and are repeated after so many. */
const EPISODES_AT = 2;
const EPISODES_EVERY = 40;

/** A chosen scenario is cut where it has shown most, nearly always before this length. Drawing more only makes choosing slow. */
const MOST_COMMANDS = 60;

/** So many runs are kept for chosen scenarios: only those exercise the rare properties that a certificate needs. */
const RUNS_KEPT = 100;

/**
 * Judges scenarios on a target whose time passes by itself. A chosen scenario has the cluster to itself, and the next one is chosen
 * meanwhile. Between two of them, scenarios without faults run side by side.
 *
 * @throws TargetError when the conversation breaks.
 */
export async function judgeLiveScenarios(underway: Underway, reference: SyncAdapter): Promise<void> {
  const { options, judged, gathered } = underway;
  const isExercised = (id: string): boolean => (gathered.exercised.get(id) ?? 0) > 0;
  const drawing = walkOptionsOf(options);
  const length = canShare(options) ? Math.min(options.length, MOST_COMMANDS) : options.length;
  const seek = coverageGuided({ ...drawing, length }, reference, judged, isExercised);
  const random = seeded(options.seed);
  const runsLeft = (): number => (isOver(scenariosEnd(underway)) ? 0 : options.runs - gathered.runs);
  const hasRunsToSpare = (): boolean => canShare(options) && runsLeft() >= RUNS_KEPT + SIDE_BY_SIDE;
  const sharing = timeShare(SHARED_TIME);
  let episodes: Scenario[] = [];
  let chosen = await seek(random);
  for (let turn = 0; runsLeft() > 0; turn += 1) {
    [chosen] = await Promise.all([runsLeft() > 1 ? seek(random) : chosen, judgeTogether(underway, [chosen])]);
    if (turn % EPISODES_EVERY === EPISODES_AT) episodes = drawEpisodes(drawing, random);
    if (runsLeft() > 0) await judgeTogether(underway, episodes.splice(0, 1));
    while (hasRunsToSpare() && sharing.isDue()) {
      const faultless = Array.from({ length: SIDE_BY_SIDE }, () => drawFaultless(drawing, random));
      await sharing.spend(() => judgeTogether(underway, faultless));
    }
  }
}

/** Keeps one kind of work to a share of the time from now on. */
function timeShare(share: number) {
  const startMs = performance.now();
  let spentMs = 0;
  return {
    isDue: (): boolean => spentMs < share * (performance.now() - startMs),
    spend: async (work: () => Promise<void>): Promise<void> => {
      const fromMs = performance.now();
      await work();
      spentMs += performance.now() - fromMs;
    },
  };
}

/** A snapshot covers the whole cluster, so scenarios on shared data would disturb each other. */
function canShare({ adapter: { topology } }: CampaignOptions): boolean {
  return topology !== undefined && topology.sharedData === undefined;
}

/** When one scenario breaks off, the others still end and clean up before the campaign does. */
async function judgeTogether(underway: Underway, scenarios: readonly Scenario[]): Promise<void> {
  const first = underway.gathered.runs + 1;
  const ends = await Promise.allSettled(scenarios.map((each, nth) => judgeScenario(underway, each, first + nth)));
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
}
