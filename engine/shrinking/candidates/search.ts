import type { Command, CreateTable, Scenario } from '../../../model/scenario.ts';
import { replaced, without } from '../../scenarios/edits.ts';
import { oneIn, oneOf, type Random } from '../../scenarios/random.ts';
import { seeded } from '../../scenarios/seeded.ts';
import { mergedTimes } from './candidates.ts';
import { anyVariationOf, variationsOf, waitsFor, withSpareNode } from './edits/variations.ts';
import { richerScenarios, withBuckets } from './richer.ts';
import { sharedDataInsertions } from './searchSharedData.ts';

/** How many scenarios the last search draws, for each command beyond the second. */
const DRAWS_A_COMMAND = 400;

/** Scenarios without one command in which another has other arguments: what deletion alone cannot reach. */
export function* droppedAndVaried(scenario: Scenario): Generator<Scenario> {
  for (const place of dispensable(scenario)) yield* variationsOf(without(scenario, new Set([place])));
  for (const merged of mergedTimes(scenario)) yield* variationsOf(merged);
}

/** Scenarios in which a single command, made of the names that the scenario uses, takes the place of two. */
export function* droppedAndReplaced(scenario: Scenario): Generator<Scenario> {
  yield* replacedPairs(scenario, 1);
  yield* replacedPairs(withSpareNode(scenario), 1);
  yield* replacedPairs(scenario, 2);
  yield* replacedPairs(withBuckets(withSpareNode(scenario), 3), 1);
}

/** Scenarios without one command or two neighbours, in a cluster where more happens by itself. */
export function* droppedAndEnriched(scenario: Scenario): Generator<Scenario> {
  const places = dispensable(scenario);
  const neighbours = places.filter((place) => places.includes(place + 1)).map((place) => [place, place + 1]);
  for (const dropped of [...places.map((place) => [place]), ...neighbours])
    yield* richerScenarios(without(scenario, new Set(dropped)));
}

/** @param gap how far apart the two are: those that do one thing together are mostly close. */
function* replacedPairs(scenario: Scenario, gap: number): Generator<Scenario> {
  const places = dispensable(scenario);
  const insertions = insertionsFor(scenario);
  for (const left of places.filter((place) => places.includes(place + gap))) {
    const rest = without(scenario, new Set([left, left + gap]));
    for (const place of new Set([left, left + gap - 1]))
      for (const command of insertions) yield inserted(rest, place, command);
  }
}

/** The last search: shorter scenarios that are several changes away. There are too many to try all, so a fixed sample is drawn. */
export function* shorterByChance(scenario: Scenario): Generator<Scenario> {
  const random = seeded(scenario.commands.length);
  const insertions = insertionsFor(scenario);
  for (let draw = DRAWS_A_COMMAND * Math.min(4, scenario.commands.length - 2); draw > 0; draw -= 1) {
    let candidate = withoutAny(oneIn(random, 3) ? withSpareNode(scenario) : scenario, random);
    if (oneIn(random, 3)) candidate = withoutAny(candidate, random);
    for (let changes = 1 + random.below(4); changes > 0; changes -= 1)
      candidate = changed(candidate, [insertions, insertions, scenario.commands], random);
    if (candidate.commands.length < scenario.commands.length) yield candidate;
  }
}

function withoutAny(scenario: Scenario, random: Random): Scenario {
  const places = dispensable(scenario);
  return places.length === 0 ? scenario : without(scenario, new Set([oneOf(random, places)]));
}

function changed(scenario: Scenario, stocks: readonly (readonly Command[])[], random: Random): Scenario {
  if (!oneIn(random, 3)) return anyVariationOf(scenario, random);
  const command = oneOf(random, oneOf(random, stocks));
  const places = dispensable(scenario);
  if (places.length > 0 && !oneIn(random, 3)) return replaced(scenario, oneOf(random, places), command);
  const rest = withoutAny(scenario, random);
  return inserted(rest, random.below(rest.commands.length + 1), command);
}

/** The places of all commands but the only one that creates a table, without which nothing happens. */
export function dispensable({ commands }: Scenario): number[] {
  const isOnlyTable = commands.filter((command) => command.do === 'createTable').length === 1;
  return commands.flatMap((command, place) => (isOnlyTable && command.do === 'createTable' ? [] : [place]));
}

function inserted(scenario: Scenario, place: number, command: Command): Scenario {
  return {
    ...scenario,
    commands: [...scenario.commands.slice(0, place), command, ...scenario.commands.slice(place)],
    choices: [...scenario.choices.slice(0, place), [], ...scenario.choices.slice(place)],
  };
}

function insertionsFor(scenario: Scenario): Command[] {
  if (scenario.topology.sharedData !== undefined) return [...waitsFor(scenario), ...sharedDataInsertions(scenario)];
  const backends = scenario.topology.backends.map((backend) => backend.name).slice(0, 4);
  const tables = scenario.commands.filter((command) => command.do === 'createTable');
  return [
    ...waitsFor(scenario),
    ...tables.flatMap((table): Command[] => [
      { do: 'load', load: 'l99', table: table.table, partitions: table.partitions },
      ...[1, 2, 3].map(
        (replicationNum): Command => ({ do: 'alterReplicationNum', table: table.table, replicationNum }),
      ),
      { do: 'query', table: table.table },
      { do: 'repairTable', table: table.table },
    ]),
    ...backends.flatMap((backend) => onBackend(backend)),
    ...tables.flatMap((table) => backends.flatMap((backend) => onReplica(table, backend))),
    { do: 'heal' },
    { do: 'changeLeader' },
    { do: 'addBackend', backend: `b${scenario.topology.backends.length + 1}` },
  ];
}

function onBackend(backend: string): Command[] {
  return [
    { do: 'decommissionBackend', backend },
    { do: 'failWrites', backend, on: true },
    { do: 'crashBackend', backend },
    { do: 'dropBackend', backend },
    { do: 'stallClones', backend, on: true },
    { do: 'failClones', backend, on: true },
    { do: 'failDisk', backend, disk: 0 },
  ];
}

function onReplica(table: CreateTable, backend: string): Command[] {
  const place = { table: table.table, partition: table.partitions[0] ?? 'p1', bucket: 0, backend };
  return [
    { do: 'setReplicaStatus', ...place, status: 'bad' },
    { do: 'loseReplica', ...place },
    { do: 'readReplica', ...place },
  ];
}
