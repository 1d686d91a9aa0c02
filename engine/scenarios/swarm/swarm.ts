import { carriesOut } from '../../../adapters/adapter.ts';
import type { Command, Scenario, Topology } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';
import { balancedTopology, smallTopology } from '../tablets/topologies.ts';
import { walk } from '../walk.ts';
import type { WalkOptions } from '../walking/plan.ts';
import { type Disturbance, disturbances } from './disturbances.ts';
import { Stage } from './stage.ts';

/** What a scenario is mostly about. */
interface Theme {
  readonly suite: string;
  readonly topology: (random: Random) => Topology;
  readonly buckets: readonly number[];
  readonly usual: readonly (keyof typeof disturbances)[];
}

const small = { suite: 'replication', topology: smallTopology, buckets: [1, 2, 3, 4] };
const themes: readonly Theme[] = [
  { ...small, usual: ['lag', 'lag', 'stalledPublish', 'openLoad', 'crash', 'quorum', 'badMark', 'newLeader'] },
  { ...small, usual: ['replicationNum', 'decommission', 'openLoad', 'lag', 'badMark', 'crash', 'stalledPublish'] },
  {
    suite: 'balancing',
    topology: balancedTopology,
    buckets: [4, 6],
    usual: ['newBackend', 'fullDisk', 'fullDisk', 'openLoad', 'setting', 'decommission'],
  },
  {
    ...small,
    suite: 'operations',
    buckets: [4, 6],
    usual: ['badClones', 'hint', 'crash', 'lag', 'setting', 'replicationNum'],
  },
  { ...small, usual: ['lostReplica', 'badMark', 'failedDisk', 'replacedBackend', 'lag', 'crash', 'newLeader'] },
];

/** One in so many scenarios begins with each: tasks compete, damage lasts until more comes, and emptied backends stay. */
const openings = [
  ['tablet_sched_slot_num_per_path', '2', 2],
  ['tablet_sched_repair_delay_factor_second', '8', 3],
  ['drop_backend_after_decommission', 'false', 2],
] as const;

/** Later in a scenario the table is often beyond repair, and a new scenario costs little. */
const MOST_COMMANDS = 45;

/** With more disturbances at a time, a cluster mostly refuses everything. */
const MOST_AT_ONCE = 3;

/**
 * Swarm testing: a few kinds of disturbances overlap on one table, and each is followed at once by a load or a read.
 *
 * @param turn counts these scenarios, whose themes come in turn.
 */
export function swarm(options: WalkOptions, random: Random, turn: number): Scenario {
  const theme = themeOf(options, turn);
  if (theme === undefined) return walk(options, random);
  const stage = stageFor(theme, random);
  const others = [1, 2].map(() => oneOf<Disturbance>(random, Object.values(disturbances)));
  const kinds = [...theme.usual.filter(() => !oneIn(random, 4)).map((name) => disturbances[name]), ...others];
  const length = Math.min(MOST_COMMANDS, options.length);
  return scenarioOn(stage, disturbed(stage, kinds, length, openingOn(stage)).slice(0, length), options);
}

/** Undefined if the suites have none. */
function themeOf(options: WalkOptions, turn: number): Theme | undefined {
  const fitting = themes.filter(({ suite }) => options.suite.split(',').includes(suite));
  return fitting[turn % fitting.length];
}

/** Those of the commands that the target can carry out. */
export function scenarioOn(stage: Stage, drawn: readonly Command[], options: WalkOptions): Scenario {
  const commands = drawn.filter((command) => carriesOut(options, command));
  return {
    profile: options.profile.name,
    suite: options.suite,
    topology: stage.topology,
    commands,
    choices: commands.map(() => []),
  };
}

/** Draws the cluster and its table. */
function stageFor({ suite, topology, buckets }: Theme, random: Random): Stage {
  const shape = {
    replicationNum: oneOf(random, suite === 'balancing' ? [1, 2, 3] : [3, 3, 3, 3, 3, 3, 2, 2, 1]),
    partitions: oneIn(random, 2) ? ['p1', 'p2'] : ['p1'],
    buckets: oneOf(random, buckets),
    ...(suite === 'balancing' || oneIn(random, 4) ? { rowBytes: oneOf(random, [2 ** 20, 2 ** 30, 2 ** 33]) } : {}),
  };
  return new Stage(topology(random), { do: 'createTable', table: 't1', ...shape }, random);
}

/** Some settings, the table, and its first load. */
export function openingOn(stage: Stage): readonly Command[] {
  const settings = openings.filter(([, , odds]) => oneIn(stage.random, odds));
  return [
    ...settings.map(([name, value]): Command => ({ do: 'setConfig', name, value })),
    stage.creation,
    stage.load('load'),
  ];
}

/** Continues the first commands up to this length. */
export function disturbed(
  stage: Stage,
  kinds: readonly Disturbance[],
  length: number,
  first: readonly Command[],
): Command[] {
  const { random } = stage;
  const commands = [...first];
  const ends: (readonly Command[])[] = [];
  while (commands.length < length) {
    const isEnding = ends.length >= MOST_AT_ONCE || random.below(MOST_AT_ONCE + 2) < ends.length;
    const [now = [], later = []] = isEnding ? ends.splice(random.below(ends.length), 1) : oneOf(random, kinds)(stage);
    if (later.length > 0) ends.push(later);
    commands.push(...now, ...oneOf(random, probes)(stage));
  }
  return commands.slice(0, Math.max(first.length, length));
}

const probes: readonly ((stage: Stage) => readonly Command[])[] = [
  () => [],
  (stage) => [stage.load('load')],
  (stage) => [stage.load('load'), stage.wait(1, 2, 4)],
  ({ table }) => [{ do: 'query', table }],
  (stage) => [stage.wait(2, 3, 5), stage.load('load')],
  (stage) => [stage.wait(3, 5, 10), oneOf(stage.random, listings(stage))],
];

function listings(stage: Stage): Command[] {
  const { table } = stage;
  return [
    { do: 'showStatistic' },
    { do: 'showTablets', table },
    { do: 'showTablet', ...stage.tablet() },
    { do: 'showBalance', table, partition: 'p1' },
  ];
}
