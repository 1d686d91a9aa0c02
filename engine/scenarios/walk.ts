import { plainCluster } from '../../model/plainCluster.ts';
import type { Scenario } from '../../model/scenario.ts';
import { oneIn, oneOf, type Random } from './random.ts';
import { type Drills, drillOf } from './scripts/drills.ts';
import { walkSharedData } from './sharedData/walk.ts';
import { prepareLoad } from './tablets/draws/loads.ts';
import { generatorOf } from './tablets/fitting.ts';
import { tablesOnBothMedia } from './tablets/openings/media.ts';
import { aroundPreparedLoad } from './tablets/openings/preparedLoads.ts';
import { drawPlan } from './tablets/plan.ts';
import { withVariedDisks } from './tablets/topologies.ts';
import { walkTablets } from './tablets/walk.ts';
import type { WalkOptions } from './walking/plan.ts';
import { drawSuite, isSharedDataSuite, suitesOf } from './walking/suites.ts';

/**
 * Draws a scenario by walking the model: each command is drawn among those that are enabled in the state that the
 * earlier ones lead to, and so are the decisions that the specification leaves open.
 *
 * @param suite what it is mostly about.
 * @throws RangeError when a suite is unknown.
 */
export function walk(
  options: WalkOptions,
  random: Random,
  suite = drawSuite(options.suite, options.capabilities, random),
): Scenario {
  const drawn = isSharedDataSuite(suite)
    ? walkSharedData(suite, options, random)
    : walkTablets(drawPlan(suite, options, random), options, random);
  return { profile: options.profile.name, suite: options.suite, ...drawn };
}

/**
 * A scenario that opens with a drill, or undefined when the target cannot play the one whose turn it is.
 *
 * @param turn counts the drills of a campaign.
 */
export function walkDrill(options: WalkOptions, random: Random, turn: number, among?: Drills): Scenario | undefined {
  const drill = drillOf(options, random, turn, among);
  if (drill === undefined) return undefined;
  const { suite, topology, opening, isAll } = drill;
  const drawn = drawPlan(suite, options, random);
  const length = Math.min(options.length, Math.max(opening.length, isAll ? 0 : drawn.length));
  const plan = { ...drawn, topology, opening, length, settles: drawn.settles && !isAll };
  return { profile: options.profile.name, suite: options.suite, ...walkTablets(plan, options, random) };
}

/**
 * A scenario that opens with a prepared load, and goes on as a walk that prepares loads as often as it commits them.
 *
 * @param turn counts these scenarios of a campaign.
 */
export function walkPrepared(options: WalkOptions, random: Random, turn: number): Scenario {
  const opening = aroundPreparedLoad(turn, options.profile, random);
  const drawn = drawPlan('replication', options, random);
  const generators = drawn.generators.flatMap((generator) =>
    generator.kind === 'commitLoad' ? [generator, prepareLoad] : [generator],
  );
  const length = Math.min(options.length, Math.max(opening.length, drawn.length));
  const plan = { ...drawn, topology: plainCluster(3), opening, generators, length };
  return { profile: options.profile.name, suite: options.suite, ...walkTablets(plan, options, random) };
}

/** A walk about tablets, on backends whose disks all differ. Those about balancing mostly open with a table on each medium. */
export function walkVariedDisks(options: WalkOptions, random: Random): Scenario {
  const { profile, capabilities } = options;
  const suite = oneOf(
    random,
    suitesOf(options).filter((each) => !isSharedDataSuite(each)),
  );
  const drawn = drawPlan(suite, options, random);
  const topology = withVariedDisks(drawn.topology, profile, random);
  const tables = suite === 'balancing' && !oneIn(random, 3) ? tablesOnBothMedia(topology, profile, random) : undefined;
  const opening = tables?.filter((command) => capabilities.has(command.do)).map(generatorOf) ?? drawn.opening;
  const length = Math.min(options.length, Math.max(opening.length, drawn.length));
  return {
    profile: profile.name,
    suite: options.suite,
    ...walkTablets({ ...drawn, topology, opening, length }, options, random),
  };
}
