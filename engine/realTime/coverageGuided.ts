import type * as fc from 'fast-check';
import type { SyncAdapter } from '../../adapters/adapter.ts';
import type { Command, Scenario, Topology } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { drawInTurns, ranked } from '../campaign/steering/candidates.ts';
import { COMMAND_SECONDS, type Preview, previewOf } from '../campaign/steering/preview.ts';
import { generate } from '../scenarios/seeded.ts';
import { offDuringJob } from '../scenarios/sharedData/episodes.ts';
import { walkEpisode } from '../scenarios/sharedData/walk.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import { ScenarioArbitrary } from '../shrinking/arbitrary.ts';

/**
 * Of so many drawn scenarios one is run. Drawing them takes seconds: so many of them are new each time, and the first one is chosen of
 * few, because the target waits for it.
 */
const CANDIDATES = 40;
const FRESH_CANDIDATES = 8;
const FIRST_CANDIDATES = 8;
/** So often, and the first time soon, snapshots are switched off in the middle of one. */
const EPISODE_EVERY = 20;
const EPISODE_AT = 2;
/** Once every property has had so many scenarios, any scenario is as good as another. */
const ENOUGH = 3;
/** Seeing a property once more is worth so much less; and what was hoped for in vain is a little less likely to come the next time. */
const REPETITION_LOSS = 10;
const DISAPPOINTMENT_LOSS = 1.2;
/**
 * So often a MUST about snapshots may miss its moment by chance. From then on the target gets twice as much time each time, as it
 * must be slow. Replicas are waited for anyway, and more time between commands would leave nothing that overlaps.
 */
const MISSES = 8;
const SLOWEST = 8;
/** A MUST that was never exercised forbids a certificate, a SHOULD does not. */
const SHOULD_WORTH = 0.3;

/** Draws the next scenario; between two pieces of that work others get their turn. */
export type Seek = (random: fc.Random) => Promise<Scenario>;

/**
 * Draws scenarios for a target on which each takes minutes: of many, the one that shows most, for its time, of what the scenarios
 * before it have not shown, and only as far as it does. What it shows and how long it takes the reference knows. What was not chosen
 * is a candidate again the next time.
 * @param properties those that the target can be judged by
 * @param isExercised whether the target has let a property judge anything yet: it may be too quick, or too slow, for what was foreseen
 */
export function coverageGuided(
  options: WalkOptions,
  reference: SyncAdapter,
  properties: readonly Property[],
  isExercised: (id: string) => boolean,
): Seek {
  const walks = new ScenarioArbitrary(options);
  const foreseen = properties.map(() => 0);
  let candidates: readonly Preview[] = [];
  let serial = 0;
  /** What it is worth that a property is exercised once more. */
  const worths = (): readonly number[] =>
    properties.map(({ id, level }, nth) => {
      const times = foreseen[nth] ?? 0;
      const worth = level === 'must' ? 1 : SHOULD_WORTH;
      if (!isExercised(id)) return worth / DISAPPOINTMENT_LOSS ** times;
      return times < ENOUGH ? worth / REPETITION_LOSS ** times : 0;
    });
  const slownessFor = (nth: number): number => {
    const property = properties[nth];
    if (property?.level !== 'must' || isExercised(property.id)) return 1;
    return Math.min(SLOWEST, 2 ** Math.max(0, (foreseen[nth] ?? 0) - MISSES + 1));
  };
  // It is unknown how slow the target and the connection are, so every other candidate is foreseen as on a slow one.
  const draw = (random: fc.Random, nth: number): Preview => {
    const scenario = generate(walks, random);
    return previewOf(scenario, reference, properties, options.profile, nth % 2 === 0 ? scenario : slowly(scenario));
  };
  return async (random) => {
    serial += 1;
    const cluster = serial % EPISODE_EVERY === EPISODE_AT ? clusterToSwitch(options) : undefined;
    if (cluster !== undefined) return generate(switchesDuringJob(cluster, options), random);
    const worth = worths();
    if (!worth.some((each) => each > 0)) return generate(walks, random);
    const count = serial === 1 ? FIRST_CANDIDATES : Math.max(FRESH_CANDIDATES, CANDIDATES - candidates.length);
    const previews = [...candidates, ...(await drawInTurns(count, (nth) => draw(random, nth)))];
    const [best, ...others] = ranked(previews, (each) => cutOf(each, worth).gain);
    const choice = cutOf(best, worth);
    candidates = others.slice(0, CANDIDATES - FRESH_CANDIDATES);
    const isShared = choice.scenario.topology.sharedData !== undefined;
    const slowness = isShared ? Math.max(1, ...choice.exercised.map(slownessFor)) : 1;
    for (const nth of choice.exercised) foreseen[nth] = (foreseen[nth] ?? 0) + 1;
    return slowed(choice.scenario, slowness);
  };
}

/** A scenario as far as it is worth its time. */
interface Choice {
  readonly scenario: Scenario;
  /** Places of the properties that have something to judge. */
  readonly exercised: readonly number[];
  /** Worth for each second. */
  readonly gain: number;
}

/** The scenario up to where it has shown most for its time; all of it when it shows nothing new. */
function cutOf({ scenario, moments }: Preview, worth: readonly number[]): Choice {
  const exercised: number[] = [];
  let sum = 0;
  let best = { length: scenario.commands.length, gain: 0, count: 0 };
  for (const moment of moments) {
    exercised.push(...moment.exercised);
    for (const nth of moment.exercised) sum += worth[nth] ?? 0;
    const gain = sum / moment.seconds;
    if (gain > best.gain) best = { length: moment.length, gain, count: exercised.length };
  }
  const { commands, choices } = scenario;
  const cut = { ...scenario, commands: commands.slice(0, best.length), choices: choices.slice(0, best.length) };
  return { scenario: cut, exercised: exercised.slice(0, best.count), gain: best.gain };
}

/** The cluster that is there, when scenarios are about its snapshots and may switch them on and off. */
function clusterToSwitch({ suite, capabilities, topology }: WalkOptions): Topology | undefined {
  const isAboutSnapshots = suite.split(',').includes('snapshot') && topology?.sharedData !== undefined;
  const hasSwitch = capabilities.has('enableSnapshots') && capabilities.has('disableSnapshots');
  return isAboutSnapshots && hasSwitch ? topology : undefined;
}

/** The reference sees nothing new in it: what it judges after OFF is the same whether a job was under way or not. */
function switchesDuringJob(cluster: Topology, options: WalkOptions): ScenarioArbitrary {
  const { profile, suite } = options;
  return new ScenarioArbitrary(options, (random) => ({
    profile: profile.name,
    suite,
    ...walkEpisode(offDuringJob, cluster, options, random),
  }));
}

/** The same with the time that passes after each command while the target is looked at: clones are over in seconds. */
function slowly({ commands, choices, ...rest }: Scenario): Scenario {
  return {
    ...rest,
    commands: commands.flatMap((command) => [command, { do: 'advance', seconds: COMMAND_SECONDS }]),
    choices: commands.flatMap((_, nth) => [choices[nth] ?? [], []]),
  };
}

/** The same with more time wherever time passes. */
function slowed({ commands, ...rest }: Scenario, times: number): Scenario {
  const slow = (command: Command): Command =>
    command.do === 'advance' ? { ...command, seconds: times * command.seconds } : command;
  return { ...rest, commands: times === 1 ? commands : commands.map(slow) };
}
