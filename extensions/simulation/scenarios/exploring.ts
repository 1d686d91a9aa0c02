import type { Prefix } from '../../../engine/scenarios/edits.ts';
import { oneByWeight, oneIn, oneOf, type Random } from '../../../engine/scenarios/random.ts';
import { type Disturbance, settingAmong } from '../../../engine/scenarios/swarm/disturbances.ts';
import { commitsFor } from '../../../engine/scenarios/swarm/settled.ts';
import { Stage } from '../../../engine/scenarios/swarm/stage.ts';
import { disturbed, openingOn, scenarioOn } from '../../../engine/scenarios/swarm/swarm.ts';
import { everyDisturbance, type Topic, topics } from '../../../engine/scenarios/swarm/topics.ts';
import type { WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import { heal, settle } from '../../../model/commands/script.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import type { Command, CreateTable, Scenario } from '../../../model/scenario.ts';
import { type Cues, oneByCues } from './cues.ts';
import { statementVariation } from './everyStatement.ts';
import { Cast } from './overlaps/cast.ts';
import { events } from './overlaps/events.ts';

/** Most decisions depend on the health of replicas and backends, and on how many are needed. */
const damages = (
  ['crash', 'lag', 'badMark', 'decommission', 'openLoad', 'stalledPublish', 'quorum', 'replicationNum'] as const
).map((name) => everyDisturbance[name]);

/** So many kinds of disturbances a scenario has. With more, the same two would seldom meet. */
const KINDS = 6;

/** An excerpt goes on for so many commands after the step that it is about. */
const SEQUEL = 6;

/** A variation may keep only so many commands before that step. */
const leads = [3, 6, 10, 16, Number.POSITIVE_INFINITY];

/** One in so many variations repeats the last steps, so many at most. */
const [REPEATED_ONE_IN, REPEATED] = [4, 16];

/** So many steps of another way a variation borrows, at most. */
const BORROWED = 3;

/** One in so many variations of a statement gets faults in place of other statements. */
const FAULTS_ONE_IN = 3;

/** A swarm scenario for comparing builds. No property needs to know what it should lead to, so it may do anything. */
export function exploringSwarm(topic: Topic, options: WalkOptions, random: Random): Scenario {
  const stage = stageFor(topic, random);
  const names = [...topic.staples, ...Array.from({ length: KINDS }, () => oneOf(random, topic.disturbances))];
  const kinds = names.map((name) => underNewLeader(topic, interleaved(everyDisturbance[name])));
  const opening = openingOn(stage).toSpliced(-1, 0, ...setupOn(stage, topic));
  const ending = endingOn(stage);
  const commands = disturbed(stage, kinds, options.length - ending.length, opening);
  return scenarioOn(stage, [...commands, ...ending].slice(0, options.length), options);
}

/** With replicated storage, a load fails as a whole when a primary replica cannot write, whatever the quorum. */
function setupOn(stage: Stage, topic: Topic): Command[] {
  const { random, table } = stage;
  const delay: Command = { do: 'setConfig', name: 'tablet_sched_repair_delay_factor_second', value: '30' };
  const direct: Command = { do: 'unmodelled', action: 'disableReplicatedStorage', table };
  return [
    ...(random.below(4) < topic.slowRepairs ? [delay] : []),
    ...(topic === topics.loads && oneIn(random, 3) ? [direct] : []),
    ...Array.from({ length: random.below(4) }, () => settingAmong(topic.settings)(stage)[0]).flat(),
  ];
}

function stageFor(topic: Topic, random: Random): Stage {
  const topology = topic.topology(random);
  const isHeavy = topic === topics.balancing || oneIn(random, 4);
  const creation: CreateTable = {
    do: 'createTable',
    table: 't1',
    replicationNum: Math.min(topology.backends.length, oneOf(random, topic.replicationNums)),
    ...(oneIn(random, 3) && { writeQuorum: oneOf(random, ['ONE', 'ONE', 'ALL']) }),
    partitions: oneIn(random, 3) ? ['p1', 'p2'] : ['p1'],
    buckets: oneOf(random, topic.buckets),
    ...(isHeavy && { rowBytes: oneOf(random, [2 ** 20, 2 ** 30, 2 ** 33]) }),
  };
  return new Stage(topology, creation, random, true);
}

/** Now and then a load, or some damage, comes between the commands of a disturbance. */
function interleaved(kind: Disturbance): Disturbance {
  return (stage) => {
    const [begin, end = []] = kind(stage);
    if (begin.length < 2 || !oneIn(stage.random, 3)) return [begin, end];
    const [more, cure = []] = intruder(stage);
    return [begin.toSpliced(1 + stage.random.below(begin.length - 1), 0, ...more), [...end, ...cure]];
  };
}

const intruder: Disturbance = (stage) =>
  oneIn(stage.random, 3)
    ? [[stage.load('load')]]
    : oneOf(stage.random, [...damages, everyDisturbance.newLeader])(stage);

const anyEvent: Disturbance = (stage) => [oneOf(stage.random, events).commands(new Cast(stage))];

function cuedDisturbance(cues: Cues): Disturbance {
  const choices: readonly (readonly [name: string, kind: Disturbance])[] = [
    ...Object.entries(everyDisturbance),
    ...events.map(({ name, commands }): [string, Disturbance] => [name, (stage) => [commands(new Cast(stage))]]),
  ];
  return (stage) => oneByCues(stage.random, cues, choices, ([name]) => name)[1](stage);
}

/** What the journal lacks shows only under a new leader, and only until the backends have reported. */
function underNewLeader(topic: Topic, kind: Disturbance): Disturbance {
  if (topic !== topics.journal) return kind;
  return (stage) => {
    const [begin, end = []] = kind(stage);
    const pause = oneIn(stage.random, 2) ? [stage.wait(1, 2, 6, 7)] : [];
    return [[...begin, ...pause, ...everyDisturbance.newLeader(stage)[0]], end];
  };
}

/**
 * The steps that have led to some code, with other disturbances around the last of them, so that it meets other states. Most leave out
 * what came earlier: if they still reach the code, the next ones are cheaper.
 * @param other the way to another part of that code. Its last steps may be one of the disturbances.
 * @param cues the words around that code, which choose further disturbances
 */
export function variation(
  { scenario, length }: Omit<Prefix, 'weight'>,
  topic: Topic,
  options: WalkOptions,
  random: Random,
  other?: Omit<Prefix, 'weight'>,
  cues: Cues = new Map(),
): Scenario {
  const stage = Stage.after(scenario, length, random);
  if (stage === undefined) return exploringSwarm(topic, options, random);
  const kept = scenario.commands.slice(0, length);
  const opening = kept.splice(0, kept.indexOf(stage.creation) + 1);
  if (oneIn(random, REPEATED_ONE_IN)) return scenarioOn(stage, [...opening, ...twice(stage, kept)], options);
  const last = kept.splice(-oneOf(random, leads));
  const lead = [...kept.filter((command, nth) => nth === 0 || isLasting(command)), ...last];
  const setting = oneIn(random, 4) ? settingAmong(topic.settings)(stage)[0] : [];
  const kinds = [intruder, anyEvent, everyDisturbance[oneOf(random, topic.disturbances)]];
  if (cues.size > 0) kinds.push(cuedDisturbance(cues), cuedDisturbance(cues));
  if (other !== undefined && other.scenario !== scenario) kinds.push(endOf(other), endOf(other));
  for (let left = 1 + random.below(2); left > 0; left -= 1)
    lead.splice(Math.max(0, lead.length - 1 - random.below(6)), 0, ...oneOf(random, kinds)(stage)[0]);
  return scenarioOn(stage, [...opening, ...setting, ...lead, stage.wait(3, 8), ...sequelOn(stage, topic)], options);
}

/** What some code has failed to clear up shows only when the same happens again. */
function twice(stage: Stage, steps: readonly Command[]): readonly Command[] {
  return [...steps, heal, ...commitsFor(steps), stage.wait(1, 5), ...repeatable(stage, steps).slice(-REPEATED), settle];
}

/** The last steps of another scenario without their waits, all on one backend of this one. */
function endOf({ scenario, length }: Omit<Prefix, 'weight'>): Disturbance {
  return (stage) => {
    const backend = stage.backend();
    const steps = scenario.commands
      .slice(0, length)
      .filter((each) => !/^(advance|await|settle|heal|query)$/.test(eventOf(each)));
    const last = repeatable(stage, steps).slice(-1 - stage.random.below(BORROWED));
    return [last.map((each) => ('backend' in each ? { ...each, backend } : each))];
  };
}

/** The steps that can be taken once more, with new labels for their loads. */
function repeatable(stage: Stage, steps: readonly Command[]): readonly Command[] {
  const labels = new Map(
    steps.flatMap((each) => ('load' in each ? [[each.load, stage.load('load').load] as const] : [])),
  );
  return steps
    .filter((each) => !isLasting(each))
    .map((each) => ('load' in each ? { ...each, load: labels.get(each.load) ?? '' } : each));
}

/** A variation of one of these prefixes, on one of these topics; undefined if none leaves room for more. */
export function variationAmong(
  prefixes: readonly Prefix[],
  among: readonly Topic[],
  options: WalkOptions,
  random: Random,
  cues?: Cues,
): Scenario | undefined {
  const short = prefixes.filter(({ length }) => length < options.length);
  if (short.length === 0) return undefined;
  const prefix = oneByWeight(random, short);
  const ofStatements = oneIn(random, FAULTS_ONE_IN)
    ? undefined
    : statementVariation(prefix.scenario, prefix.length, random);
  return ofStatements ?? variation(prefix, oneOf(random, among), options, random, oneOf(random, short), cues);
}

/** Later commands may need what it has made. */
function isLasting(command: Command): boolean {
  return /^(setConfig|createTable|addBackend|alterWriteQuorum|colocate|recreate|statement)/.test(eventOf(command));
}

function sequelOn(stage: Stage, topic: Topic): readonly Command[] {
  if (topic === topics.journal) return [{ do: 'changeLeader' }, stage.wait(3)];
  return oneIn(stage.random, 2) ? [] : [stage.load('load'), settle];
}

/** The first steps of a scenario, a few more, and an ending. */
export function excerpt(
  { scenario, length: steps }: Omit<Prefix, 'weight'>,
  options: WalkOptions,
  random: Random,
): Scenario {
  const stage = Stage.after(scenario, steps + SEQUEL, random);
  return stage === undefined
    ? scenario
    : scenarioOn(stage, [...scenario.commands.slice(0, steps + SEQUEL), ...endingOn(stage)], options);
}

/** Brings out what no view shows yet: a repair that can no longer start, and a journal that disagrees with memory, before or after that. */
function endingOn(stage: Stage): readonly Command[] {
  const recovery: Command[] = [{ do: 'heal' }, stage.wait(12, 13, 24, 25), { do: 'query', table: stage.table }];
  const election: Command[] = [{ do: 'changeLeader' }, stage.wait(4)];
  return oneIn(stage.random, 2) ? [...recovery, ...election] : [...election, ...recovery];
}
