import type { ConfigSwitch } from '../../../../adapters/adapter.ts';
import { inTurn, oneIn, oneOf, type Random, shuffled } from '../../../../engine/scenarios/random.ts';
import { Stage } from '../../../../engine/scenarios/swarm/stage.ts';
import { scenarioOn } from '../../../../engine/scenarios/swarm/swarm.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import { changeLeader, heal, settle } from '../../../../model/commands/script.ts';
import { type Activity, activities as allActivities, type TableAction } from '../../../../model/commands/unmodelled.ts';
import { plainCluster, plainDisk } from '../../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import { type Cues, oneByCues } from '../cues.ts';
import { courses } from './activities.ts';
import { Cast } from './cast.ts';
import { events as allEvents, type Event } from './events.ts';
import { type Assignment, assignment, loads, repairs } from './goals.ts';

/** The kinds of tables, in turn. */
const layouts: readonly (readonly TableAction[])[] = [
  [],
  ['recreateRandom'],
  [],
  ['colocate'],
  [],
  ['recreateAutomatic'],
  ['disableReplicatedStorage'],
];

/** The scheduler uses a new backend once its load statistics have been renewed. */
const STATISTICS_SECONDS = 22;

/** Sets an item that the model does not follow. */
export function unmodelledSetting(name: string, value: string | boolean): Command {
  return { do: 'setConfig', name, value: String(value), isUnmodelled: true };
}

/** Gives a switch its other value. */
export function flipped({ name, isOn }: ConfigSwitch): Command {
  return unmodelledSetting(name, !isOn);
}

/** The nth scenario in which some events happen while some activities are under way. The seed chooses the cluster, the order, and who is hit. */
export function overlapScenario(nth: number, options: WalkOptions, random: Random): Scenario {
  const assigned = assignment(nth);
  const cast = new Cast(stageFor(assigned, random));
  const { switches = [] } = options;
  const flips = switches.length === 0 ? [] : [inTurn(switches, nth), oneOf(random, switches)].map(flipped);
  // The balancer leaves colocated tables alone.
  const layout = inTurn(layouts, nth).filter((each) => each !== 'colocate' || !assigned.activities.includes('move'));
  const first = opening(cast, layout, flips);
  const rounds = [
    () => plainRound(cast, assigned),
    () => round(cast, shuffled(random, assigned.activities), assigned.events),
  ];
  const isPlainFirst = assigned.events.some(({ isFinal }) => isFinal) || oneIn(random, 2);
  const commands = [...first, ...(isPlainFirst ? rounds : rounds.toReversed()).flatMap((next) => [...next(), heal])];
  return scenarioOn(cast.stage, [...commands.slice(0, -1).slice(0, options.length - 1), settle], options);
}

/**
 * A scenario in which the activities and events meet that these cues name. Two short rounds share one opening, and the ending shows
 * what they have left in the data and in the journal.
 */
export function cuedOverlap(cues: Cues, options: WalkOptions, random: Random): Scenario {
  const [first, second] = [cuedAssignment(cues, random), cuedAssignment(cues, random)];
  const cast = new Cast(stageFor(first, random));
  const layout = oneIn(random, 2) ? [] : oneByCues(random, cues, layouts, (actions) => actions.join(' '));
  const rounds = [first, second].flatMap(({ activities, events }) => [...round(cast, activities, events), heal]);
  const ending: Command[] = [
    cast.stage.wait(12),
    { do: 'query', table: cast.stage.table },
    changeLeader,
    cast.stage.wait(3),
  ];
  const commands = [...opening(cast, layout, []), ...rounds].slice(0, options.length - ending.length);
  return scenarioOn(cast.stage, [...commands, ...ending], options);
}

/** Cues seldom name the damage that a condition guards against, so one of the events is drawn without them. */
function cuedAssignment(cues: Cues, random: Random): Assignment {
  const some = <T>(most: number, draw: () => T): T[] => [
    ...new Set(Array.from({ length: 1 + random.below(most) }, draw)),
  ];
  const harmless = allEvents.filter(({ isFinal }) => isFinal !== true);
  return {
    activities: some(3, () => oneByCues(random, cues, allActivities, (name) => name)),
    events: [...some(2, () => oneByCues(random, cues, allEvents, ({ name }) => name)), oneOf(random, harmless)],
  };
}

/** Events can hide what the mere overlap of loads and work on replicas does. With two loads, one often ends before that work and one after. */
function plainRound(cast: Cast, { activities }: Assignment): readonly Command[] {
  const { random } = cast.stage;
  const work = activities.find((each) => repairs.includes(each)) ?? cast.any<Activity>('full clone', 'removal');
  return round(
    cast,
    [
      cast.any<Activity>('open load', 'prepared load', 'prepared load'),
      ...shuffled(random, [work, oneOf(random, loads)]),
    ],
    [],
  );
}

function stageFor({ activities: during, events }: Assignment, random: Random): Stage {
  const has = (pattern: RegExp): boolean => events.some(({ name }) => pattern.test(name));
  const replicationNum = oneOf(random, during.includes('incremental clone') ? [2, 3, 3] : [1, 1, 2, 3, 3]);
  const disks =
    has(/Disk|Ssd/) || oneIn(random, 6)
      ? [plainDisk, { ...plainDisk, medium: oneOf(random, ['HDD', 'SSD'] as const) }]
      : [plainDisk];
  const shape = {
    replicationNum,
    partitions: has(/dropPartition|truncate|overwrite/) || oneIn(random, 3) ? ['p1', 'p2'] : ['p1'],
    buckets: during.includes('move') ? 2 : oneOf(random, [1, 2]),
  };
  return new Stage(
    plainCluster(replicationNum, () => disks),
    { do: 'createTable', table: 't1', ...shape },
    random,
    true,
  );
}

function opening(cast: Cast, layout: readonly TableAction[], flips: readonly Command[]): readonly Command[] {
  const { stage } = cast;
  return [
    unmodelledSetting('tablet_sched_disable_balance', true),
    stage.creation,
    ...layout.map((action) => cast.onTable(action)),
    ...Array.from({ length: layout.includes('recreateRandom') ? 2 : 1 }, () => stage.load('load')),
    ...Array.from({ length: cast.any(1, 1, 2) }, () => stage.added()),
    stage.wait(STATISTICS_SECONDS),
    ...flips,
  ];
}

/** Begins the activities, lets the events happen, and ends the activities in any order. */
function round(cast: Cast, activities: readonly Activity[], events: readonly Event[]): readonly Command[] {
  const { stage } = cast;
  const { random } = stage;
  // Nothing can be begun on a table that lies in the recycle bin.
  const begun = lastly(activities, (each) => each === 'stay in the recycle bin').map((each) => courses[each](cast));
  const happening = lastly(shuffled(random, events), ({ isFinal }) => isFinal === true);
  return [
    ...begun.flatMap(([begin]) => begin),
    ...happening.flatMap(({ commands }) => [...commands(cast), ...(oneIn(random, 4) ? [stage.wait(1, 3)] : [])]),
    ...shuffled(random, begun).flatMap(([, ...ends]) => ends.flat()),
  ];
}

function lastly<T>(values: readonly T[], isLast: (value: T) => boolean): readonly T[] {
  return [...values.filter((each) => !isLast(each)), ...values.filter(isLast)];
}
