import { type SyncAdapter, UnrestError } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import { coverageGuided } from './generator/coverageGuided.ts';
import { drawFaultless } from './generator/faultless.ts';
import { drawEpisodes } from './generator/liveEpisodes.ts';
import { seeded, seededForRun } from './generator/seeded.ts';
import { jobsOf } from './jobs.ts';
import { inLanes } from './lanes.ts';
import { judgeScenario, scenariosEnd, type Underway, walkOptionsOf } from './scenarios.ts';
import { tallyOf } from './tally.ts';
import { isOver } from './timeLimit.ts';
import type { CampaignOptions } from './types.ts';

/** So many scenarios without faults share the cluster at a time, for this part of the campaign's time; half of it while a MUST needs an episode. */
const SIDE_BY_SIDE = 12;
const SHARED_TIME = 0.4;
/** They come in batches, at whose end the cluster waits for the slowest. */
const BATCH = 4 * SIDE_BY_SIDE;

/** The scripted episodes are slow. They begin after the first few chosen scenarios, and are repeated after so many. */
const EPISODES_AT = 2;
const EPISODES_EVERY = 40;
/** An episode can miss its moment. While a MUST that it aims at is unexercised, it is played again. */
const RETRIES_AT = 10;
const RETRIES_EVERY = 4;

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
  // A campaign that is resumed must not draw its first scenarios again.
  const random = gathered.runs === 0 ? seeded(options.seed) : seededForRun(options.seed, gathered.runs);
  const runsLeft = (): number => (isOver(scenariosEnd(underway)) ? 0 : options.runs - gathered.runs);
  const runsToSpare = (): number => (canShare(options) ? runsLeft() - RUNS_KEPT : 0);
  const unexercised = (): string[] => judged.map(({ id }) => id).filter((id) => !isExercised(id));
  const sharing = timeShare();
  const judgeInTurn = async (scenarios: readonly Scenario[]): Promise<void> => {
    for (const scenario of scenarios) if (runsLeft() > 0) await judgeTogether(underway, [scenario]);
  };
  let episodes: Scenario[] = [];
  let chosen = await seek(random);
  for (let turn = 0; runsLeft() > 0; turn += 1) {
    [chosen] = await Promise.all([runsLeft() > 1 ? seek(random) : chosen, judgeTogether(underway, [chosen])]);
    if (turn % EPISODES_EVERY === EPISODES_AT) episodes = drawEpisodes(drawing, random);
    await judgeInTurn(episodes.splice(0, 1));
    const needed = drawEpisodes(drawing, random, unexercised());
    if (turn >= RETRIES_AT && (turn - RETRIES_AT) % RETRIES_EVERY === 0) await judgeInTurn(needed);
    while (runsToSpare() > 0 && sharing.isBelow(needed.length > 0 ? SHARED_TIME / 2 : SHARED_TIME)) {
      const faultless = Array.from({ length: Math.min(BATCH, runsToSpare()) }, () => drawFaultless(drawing, random));
      await sharing.spend(() => judgeTogether(underway, faultless));
    }
  }
}

/** Keeps one kind of work to a share of the time from now on. */
function timeShare() {
  const startMs = performance.now();
  let spentMs = 0;
  return {
    isBelow: (share: number): boolean => spentMs < share * (performance.now() - startMs),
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
  const errors: unknown[] = [];
  await inLanes(SIDE_BY_SIDE, scenarios.entries(), async ([nth, scenario]) => {
    if (errors.length > 0 || isOver(scenariosEnd(underway))) return;
    await judgeScenario(underway, scenario, first + nth).catch((error: unknown) => {
      if (!(error instanceof UnrestError)) errors.push(error);
    });
    if (errors.length === 0) saveCheckpoint(underway);
  });
  if (errors.length > 0) throw errors[0];
}

/** Of the numbered jobs only the laws exist here, and those are done. */
function saveCheckpoint({ options, gathered }: Underway): void {
  options.onCheckpoint?.({ next: jobsOf(options).laws, open: [], tally: tallyOf(gathered) });
}
