import type { ConfigSwitch } from '../../../../adapters/adapter.ts';
import { inTurn, oneIn, oneOf, type Random, shuffled } from '../../../../engine/scenarios/random.ts';
import { Stage } from '../../../../engine/scenarios/swarm/stage.ts';
import { scenarioOn } from '../../../../engine/scenarios/swarm/swarm.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import { heal, settle } from '../../../../model/commands/script.ts';
import type { Activity, TableAction } from '../../../../model/commands/unmodelled.ts';
import { plainCluster, plainDisk } from '../../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import { courses } from './activities.ts';
import { Cast } from './cast.ts';
import type { Event } from './events.ts';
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
