import type { Command, Scenario, Topology } from '../../../../model/scenario.ts';
import type { SharedDataState } from '../../../../model/snapshot/state.ts';
import { oneIn, oneOf, type Random } from '../../random.ts';
import type { Course } from '../../walking/course.ts';
import type { WalkOptions } from '../../walking/plan.ts';
import { type Plan, planOf } from '../../walking/plan.ts';
import { faultLetters } from '../draws/faults.ts';
import { objectLetters } from '../draws/objects.ts';
import type { SharedDataLetter } from '../draws/places.ts';
import { switchLetters } from '../draws/switches.ts';
import { INTERVAL, timeLetters } from '../draws/time.ts';
import { withEdition } from '../edition.ts';
import { sharedDataEmphases } from '../emphasis.ts';
import { dropDatabase, intoJob, wait } from '../episodes.ts';
import { settling } from '../settling.ts';
import { followed } from '../walk.ts';
import { garbageEpisode } from './steppedGarbage.ts';
import { restoreEpisode } from './steppedRestores.ts';

const { crash, crashBusy, restart } = faultLetters;
const { createTable, writeTable, dropTable } = objectLetters;

/** Longer scenarios would be fewer, and slower to shrink. */
const MOST_COMMANDS = 80;
/** The documented interval, and shorter ones that are still longer than a job. */
const intervals = ['600', '600', '120', '60', '30'];
/** They start a JVM, or matter only to what does; or they make each load block, and drops fail. */
const scriptedOnly: readonly Command['do'][] = ['restore', 'damageSnapshot', 'copyVolume', 'holdPublish'];
/** Two more snapshots, and the time that the recycle bin then takes. */
const untilErased = [intoJob(25), intoJob(25), wait(310), wait(1)];

/**
 * The scenario of a run on a stepped frontend with shared data; undefined for any other target. A restore costs as much as several
 * scenarios, so only some runs have any.
 */
export function steppedSharedData(run: number, options: WalkOptions, random: Random): Scenario | undefined {
  const { topology, profile, suite, capabilities } = options;
  if (options.isDense !== true || topology?.sharedData === undefined) return undefined;
  const restores = capabilities.has('restore') ? restoreEpisode(run, random) : undefined;
  const usual = walkPlan(
    { ...topology, sharedData: { ...topology.sharedData, neighbour: run % 4 === 1 } },
    options,
    random,
  );
  const adapt = adapting(oneOf(random, intervals), Math.floor(run / 2) % 2);
  const episode = restores?.map(adapt) ?? garbageEpisode(run, random);
  const plan = episode === undefined ? usual : { ...usual, opening: [], length: 0, settles: true };
  const end = (course: Course<SharedDataState>): void => {
    for (const letter of episode ?? [...settling, ...untilErased].map(adapt))
      if (letter.isEnabled(course.state)) course.take(letter.draw(course.state, random, course.commands.length + 1));
  };
  const adapted = { ...plan, opening: plan.opening.map(adapt), letters: plan.letters.map(adapt) };
  return { profile: profile.name, suite, ...followed(adapted, options, random, end) };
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
  const prelude = profile.firstJobAfter === 'firstRound' ? [timeLetters.setInterval, crash, restart] : [];
  return {
    ...plan,
    topology,
    opening: [...prelude, ...plan.opening],
    letters: [...plan.letters, ...moreLetters(random)],
  };
}

/** More jobs and garbage than the reference gets, and in every other scenario more ends in the middle of a job. */
function moreLetters(random: Random): readonly SharedDataLetter[] {
  const times = (count: number, letters: () => readonly SharedDataLetter[]) =>
    Array.from({ length: count }, letters).flat();
  return [
    ...times(10, () => [intoJob(1 + random.below(25))]),
    ...times(3, () => [createTable, writeTable, dropTable]),
    ...times(oneOf(random, [0, 4]), () => [crash, crashBusy, crashBusy, switchLetters.turnOffBusy]),
    dropDatabase,
    ...times(30, () => [restart]),
  ];
}

/** Gives the letters of one scenario its interval, and drops tables in all ways that a frontend has. Half of the requests that fail time out. */
function adapting(interval: string, parity: number): (letter: SharedDataLetter) => SharedDataLetter {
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
  return (letter) => ({
    ...letter,
    draw: (state, random, serial) => adapted(letter.draw(state, random, serial), random),
  });
}
