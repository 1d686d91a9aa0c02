import { oneIn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import { faultGenerators } from '../../../../engine/scenarios/sharedData/draws/faults.ts';
import { objectGenerators } from '../../../../engine/scenarios/sharedData/draws/objects.ts';
import type { SharedDataGenerator } from '../../../../engine/scenarios/sharedData/draws/places.ts';
import { switchGenerators } from '../../../../engine/scenarios/sharedData/draws/switches.ts';
import { INTERVAL, timeGenerators } from '../../../../engine/scenarios/sharedData/draws/time.ts';
import { withEdition } from '../../../../engine/scenarios/sharedData/edition.ts';
import { sharedDataEmphases } from '../../../../engine/scenarios/sharedData/emphasis.ts';
import { dropDatabase, intoJob, wait } from '../../../../engine/scenarios/sharedData/episodes.ts';
import { settling } from '../../../../engine/scenarios/sharedData/settling.ts';
import { followed } from '../../../../engine/scenarios/sharedData/walk.ts';
import type { Course } from '../../../../engine/scenarios/walking/course.ts';
import { just } from '../../../../engine/scenarios/walking/generators.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import { type Plan, planOf } from '../../../../engine/scenarios/walking/plan.ts';
import type { Command, Scenario, Topology } from '../../../../model/scenario.ts';
import type { SharedDataState } from '../../../../model/snapshot/state.ts';
import { fullVacuumEpisode } from './fullVacuum.ts';
import { garbageEpisode } from './steppedGarbage.ts';
import { damageEpisode, restoreEpisode } from './steppedRestores.ts';

const { crash, crashBusy, restart } = faultGenerators;
const { createTable, writeTable, dropTable } = objectGenerators;

/** Longer scenarios would be fewer, and slower to shrink. */
const MOST_COMMANDS = 80;
/** The documented interval, and shorter ones that are still longer than a job. */
const intervals = ['600', '600', '120', '60', '30'];
/** They start a JVM, or matter only to what does; or they make each load block, and drops fail. */
const scriptedOnly: readonly Command['do'][] = ['restore', 'damageSnapshot', 'copyVolume', 'holdPublish'];
/** Two more snapshots, and the time that the recycle bin then takes. */
const untilErased = [intoJob(25), intoJob(25), wait(310), wait(1)];

/** The nth scenario with restores for a stepped frontend with shared data, from 0. */
export function steppedRestore(nth: number, options: WalkOptions, random: Random): Scenario {
  const episode = restoreEpisode(nth, random).map(adapting(nth, random));
  return scripted(episode, clusterOf(options, nth % 4 === 3), options, random);
}

/** The nth scenario that restores a damaged snapshot on such a frontend. */
export function steppedDamage(nth: number, options: WalkOptions, random: Random): Scenario {
  return scripted(damageEpisode(nth, random).map(adapting(nth, random)), clusterOf(options, false), options, random);
}

/** The nth scenario about garbage for such a frontend. */
export function steppedGarbage(nth: number, options: WalkOptions, random: Random): Scenario {
  return scripted(garbageEpisode(nth, random), clusterOf(options, false), options, random);
}

/** The nth scenario with full vacuums for such a frontend. */
export function steppedFullVacuum(nth: number, options: WalkOptions, random: Random): Scenario {
  return scripted(fullVacuumEpisode(nth, options, random).map(just), clusterOf(options, false), options, random);
}

/** The nth random walk for such a frontend. It has no restores. */
export function steppedWalk(nth: number, options: WalkOptions, random: Random): Scenario {
  const plan = walkPlan(clusterOf(options, nth % 4 === 0), options, random);
  const adapt = adapting(nth, random);
  const adapted = { ...plan, opening: plan.opening.map(adapt), generators: plan.generators.map(adapt) };
  return endingWith([...settling, ...untilErased].map(adapt), adapted, options, random);
}

/** @param neighbour whether another cluster keeps its snapshots in the same bucket. */
function clusterOf({ topology }: WalkOptions, neighbour: boolean): Topology {
  if (topology?.sharedData === undefined) throw new RangeError('the target has no cluster with shared data');
  return { ...topology, sharedData: { ...topology.sharedData, neighbour } };
}

function scripted(
  episode: readonly SharedDataGenerator[],
  topology: Topology,
  options: WalkOptions,
  random: Random,
): Scenario {
  const empty = { suite: 'snapshot', topology, opening: [], generators: [], length: 0, settles: true } as const;
  return endingWith(episode, empty, options, random);
}

function endingWith(
  generators: readonly SharedDataGenerator[],
  plan: Plan<SharedDataState>,
  options: WalkOptions,
  random: Random,
): Scenario {
  const end = (course: Course<SharedDataState>): void => {
    for (const generator of generators)
      if (generator.isEnabled(course.state))
        course.take(generator.draw(course.state, random, course.commands.length + 1));
  };
  return { profile: options.profile.name, suite: options.suite, ...followed(plan, options, random, end) };
}

function walkPlan(
  topology: Topology,
  { profile, capabilities, length }: WalkOptions,
  random: Random,
): Plan<SharedDataState> {
  const emphasis =
    profile.edition === undefined ? sharedDataEmphases.snapshot : withEdition(sharedDataEmphases.snapshot);
  const cheap = new Set([...capabilities].filter((each) => !scriptedOnly.some((kind) => kind === each)));
  const plan = planOf(emphasis, Math.min(length, MOST_COMMANDS), cheap, random);
  // Such a release would sleep through the usual interval first.
  const prelude = profile.firstJobAfter === 'firstRound' ? [timeGenerators.setInterval, crash, restart] : [];
  return {
    ...plan,
    topology,
    opening: [...prelude, ...plan.opening],
    generators: [...plan.generators, ...moreGenerators(random)],
  };
}

/** More jobs and garbage than the reference gets, and in every other scenario more ends in the middle of a job. */
function moreGenerators(random: Random): readonly SharedDataGenerator[] {
  const times = (count: number, generators: () => readonly SharedDataGenerator[]) =>
    Array.from({ length: count }, generators).flat();
  return [
    ...times(10, () => [intoJob(1 + random.below(25))]),
    ...times(3, () => [createTable, writeTable, dropTable]),
    ...times(oneOf(random, [0, 4]), () => [crash, crashBusy, crashBusy, switchGenerators.turnOffBusy]),
    dropDatabase,
    ...times(30, () => [restart]),
  ];
}

/** Gives the generators of one scenario its interval, and drops tables in all ways that a frontend has. Half of the requests that fail time out. */
function adapting(nth: number, ofScenario: Random): (generator: SharedDataGenerator) => SharedDataGenerator {
  const [interval, parity] = [oneOf(ofScenario, intervals), Math.floor(nth / 2) % 2];
  const gone = new Set<string>();
  const adapted = (command: Command, random: Random): Command => {
    if (command.do === 'recoverTable' && gone.has(command.table)) return { do: 'readTable', table: command.table };
    if (command.do === 'failStore' && command.nth % 2 === parity) return { ...command, timesOut: true };
    if (command.do === 'setConfig' && command.name === INTERVAL && Number(command.value) <= 60)
      return { ...command, value: interval };
    if (command.do !== 'dropObject' || (command.object.kind !== 'table' && command.object.kind !== 'database'))
      return command;
    const ways = command.object.kind === 'table' ? [{}, {}, { truncatedFirst: true }, { partitionFirst: true }] : [{}];
    const how = { ...oneOf(random, ways), ...(oneIn(random, 2) && { force: true }) };
    if (Object.keys(how).length > 0) gone.add(command.object.name);
    return { ...command, ...how };
  };
  return (generator) => ({
    ...generator,
    draw: (state, random, serial) => adapted(generator.draw(state, random, serial), random),
  });
}
