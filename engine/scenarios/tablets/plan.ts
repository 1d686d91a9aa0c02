import { oneIn, type Random } from '../random.ts';
import type { CommandGenerator, Emphasis, Start } from '../walking/generators.ts';
import { type Plan, type PlanOptions, planOf } from '../walking/plan.ts';
import { drawSuite, isSharedDataSuite } from '../walking/suites.ts';
import { dense } from './dense.ts';
import { lagByStalling } from './draws/rush.ts';
import { showBalanceGenerator } from './draws/statements.ts';
import { emphases, type TabletSuite, withShows } from './emphasis.ts';
import { drawDesignOpening } from './openings/designs.ts';
import { drawEpisode } from './openings/episodes.ts';
import { inRealTime, onCluster } from './realTime.ts';

/** One in so many scenarios opens with a rare event. */
const EPISODE_ONE_IN = 3;

/**
 * Draws a plan for a scenario about tablets.
 *
 * @param suite the suites of which one is emphasised, with commas between.
 * @throws RangeError when a suite is unknown or about something else.
 */
export function drawPlan(suite: string, options: PlanOptions, random: Random): Plan {
  const { length, capabilities, topology, profile } = options;
  const drawn = drawSuite(suite, capabilities, random);
  if (isSharedDataSuite(drawn)) throw new RangeError(`the suite '${drawn}' is not about tablets`);
  const usual = capabilities.has('virtualTime') ? inVirtualTime(drawn, options) : inRealTime(emphases[drawn], profile);
  const emphasis = profile.edition === undefined ? usual : withBalanceViews(usual);
  const plan = planOf(topology === undefined ? emphasis : onCluster(emphasis, topology), length, capabilities, random);
  const stalls =
    profile.loadsThrough !== 'eachReplica' && capabilities.has('virtualTime') && capabilities.has('stallPublish');
  return stalls ? { ...plan, opening: plan.opening.map(lagByStalling) } : plan;
}

/** About one in twenty commands looks at the views of balance. */
function withBalanceViews(emphasis: Emphasis): Emphasis {
  const more = (generators: readonly CommandGenerator[]): readonly CommandGenerator[] => [
    ...generators,
    ...Array.from({ length: Math.ceil(generators.length / 20) }, () => showBalanceGenerator),
  ];
  return { ...emphasis, generators: more(emphasis.generators), calmGenerators: more(emphasis.calmGenerators) };
}

/** Where time costs nothing, scenarios also play rare events, and show their states to the properties of statements. */
function inVirtualTime(suite: TabletSuite, options: PlanOptions): Emphasis {
  const { profile, capabilities, topology, suite: judged, isDense, drawsDenseCommands } = options;
  const isShown = suite !== 'operations' && judged?.split(',').includes('operations') === true;
  const own = isDense === true ? dense(emphases[suite], drawsDenseCommands === true) : emphases[suite];
  const emphasis = isShown ? withShows(own) : own;
  if (topology !== undefined) return emphasis;
  const start = (random: Random): Start =>
    drawDesignOpening(options, random) ??
    (oneIn(random, EPISODE_ONE_IN) ? drawEpisode(suite, profile, capabilities, random, isDense) : undefined) ??
    emphasis.start(random);
  return { ...emphasis, start };
}
