import { ownFaultKinds } from '../../../adapters/adapter.ts';
import { nameOf } from '../../../model/replication/names.ts';
import { type Backend, faultSwitches, type State } from '../../../model/replication/state.ts';
import type { Command, CommandKind, Scenario, Topology } from '../../../model/scenario.ts';
import { settleMs } from '../../judging/index.ts';
import { type Letter, type Weights, weighed } from '../generator/alphabet.ts';
import { backendLetters } from '../generator/draws/backends.ts';
import { loadLetters } from '../generator/draws/loads.ts';
import { drawReplica, hasTable } from '../generator/draws/places.ts';
import { statementLetters } from '../generator/draws/statements.ts';
import { createTableLetter, tableLetters } from '../generator/draws/tables.ts';
import { advanceFor } from '../generator/draws/time.ts';
import { oneIn, oneOf, type Random } from '../generator/random.ts';
import { type WalkOptions, walkTablets } from '../generator/walk.ts';
import type { Weather } from './weather.ts';

/** Commands of a member's own in each phase, before it lets time pass. */
const OWN_COMMANDS = 7;
/** Within this time a load that was held up becomes visible. */
const PUBLISHING_SECONDS = 2;
/** Nobody waits longer for one command, whatever intervals a system is configured with. */
const LONGEST_SECONDS = 60;

const anyTable = createTableLetter({
  most: 2,
  partitions: ['p1', 'p2'],
  buckets: { least: 1, most: 4 },
  crowdedOneIn: 30,
  mostReplicas: 4,
  mediumOneIn: 10,
  rowBytes: [],
});

type OwnFault = (typeof ownFaultKinds)[number];

/** A fault of its own hits the tablets that a member has at that moment, so it makes no more meanwhile. */
const createTable: Letter = {
  ...anyTable,
  draw: (state, random, serial) => {
    const command = anyTable.draw(state, random, serial);
    // With one or two replicas each of them is needed, so that a wrong decision has consequences.
    return command.do === 'createTable' && oneIn(random, 3)
      ? { ...command, replicationNum: 1 + random.below(2) }
      : command;
  },
  isEnabled: (state) => anyTable.isEnabled(state) && ownFaultKinds.every((kind) => hitBy(kind, state).length === 0),
};

/** Ends as often as it begins, so that faults come and go instead of piling up. */
function ownFault(kind: OwnFault): Letter {
  return {
    kind,
    isEnabled: hasTable,
    draw: (state, random) => {
      const hit = hitBy(kind, state);
      const backend = oneOf(random, hit.length > 0 && oneIn(random, 2) ? hit : state.backends);
      return { do: kind, backend: backend.name, on: !hit.includes(backend) };
    },
  };
}

function hitBy(kind: OwnFault, { backends }: State): readonly Backend[] {
  return backends.filter(({ faults }) => faults[faultSwitches[kind]]);
}

const loseReplica: Letter = {
  kind: 'loseReplica',
  isEnabled: hasTable,
  draw: (state, random) => ({ do: 'loseReplica', ...drawReplica(state, random), leavesRuin: oneIn(random, 2) }),
};

/** A load that cannot be published takes seconds, for which the whole crowd waits at its next fault. One of those is enough. */
function unlessPublicationHangs(letter: Letter): Letter {
  if (letter.kind !== 'load' && letter.kind !== 'commitLoad') return letter;
  const hangs = ({ loads }: State): boolean => loads.some(({ versions }) => versions.length > 0);
  return { ...letter, isEnabled: (state) => letter.isEnabled(state) && !hangs(state) };
}

const weights: Weights = {
  failWrites: 6,
  stallPublish: 3,
  failClones: 3,
  repeatReports: 1,
  advance: 4,
  load: 14,
  query: 8,
  readReplica: 5,
  beginLoad: 6,
  commitLoad: 8,
  abortLoad: 2,
  createTable: 2,
  dropTable: 1,
  alterWriteQuorum: 2,
  alterReplicationNum: 6,
  setReplicaStatus: 7,
  loseReplica: 2,
  compact: 2,
  repairTable: 3,
  cancelRepair: 2,
  showReplicaStatus: 3,
  showReplicaDistribution: 2,
  showTablets: 4,
  showTablet: 2,
  showStatistic: 1,
  showProc: 3,
};

const ownLetters = weighed(
  [
    advanceFor([1]),
    createTable,
    loseReplica,
    ...ownFaultKinds.map(ownFault),
    ...backendLetters.filter(({ kind }) => kind === 'compact' || kind === 'setReplicaStatus'),
    ...loadLetters.map(unlessPublicationHangs),
    ...tableLetters,
    ...statementLetters,
  ].map((letter) => [letter.kind, letter] as const),
  weights,
);

/** Leaves its place to any letter that is enabled. */
const anyLetter: Letter = { ...advanceFor([1]), isEnabled: () => false };

function given(command: Command): Letter {
  return { kind: command.do, isEnabled: () => true, draw: () => command };
}

/** Draws a scenario that lives through a weather, with tables of its own. It ends with time for every repair, and reads them. */
export function drawMember(
  options: WalkOptions & { readonly topology: Topology },
  weather: Weather,
  random: Random,
): Scenario {
  const { profile, suite, capabilities, topology } = options;
  const seconds = (ms: number): number => Math.min(LONGEST_SECONDS, Math.ceil(ms / 1000));
  const pause = advanceFor([seconds(profile.schedulerIntervalMs)]);
  const own = Array.from({ length: OWN_COMMANDS }, () => anyLetter);
  const capped = fittedTo(weather, topology);
  const opening = weather.flatMap((commands, phase) => [
    ...commands.map(given),
    ...(phase === 0 ? [capped(createTable), ...own.slice(0, OWN_COMMANDS / 2)] : []),
    ...(phase > 0 && phase < weather.length - 1 ? [...own, pause] : []),
  ]);
  const plan = { topology, opening, letters: lettersFor(options, random).map(capped), length: opening.length };
  const untilRepaired = seconds(settleMs(profile, profile.cloneTimeoutMinMs) + 10 * profile.checkerIntervalMs);
  const end = (state: State, soFar: readonly Command[]): readonly Command[] =>
    [...commits(soFar), ...endOf(state, untilRepaired)].filter((command) => capabilities.has(command.do));
  const drawn = walkTablets({ ...plan, suite: 'replication', settles: true }, options, random, end);
  return { profile: profile.name, suite, ...drawn };
}

/** A single table with a replica on every backend would have a decommission refused, for the whole crowd. */
function fittedTo(weather: Weather, { backends }: Topology): (letter: Letter) => Letter {
  if (!weather.flat().some((command) => command.do === 'decommissionBackend')) return (letter) => letter;
  const capped = (command: Command): Command =>
    'replicationNum' in command && command.replicationNum === backends.length
      ? { ...command, replicationNum: backends.length - 1 }
      : command;
  return (letter) => ({ ...letter, draw: (...drawing) => capped(letter.draw(...drawing)) });
}

/** What every member may do. */
const indispensable: readonly CommandKind[] = ['load', 'createTable', 'advance'];

/** Most members do without half of the kinds of commands or more. Then the others follow each other closely, as deep bugs need it. */
function lettersFor({ capabilities }: WalkOptions, random: Random): readonly Letter[] {
  const able = ownLetters.filter(({ kind }) => capabilities.has(kind));
  const keptOneIn = oneOf(random, [1, 2, 2, 3]);
  const kept = new Set([...new Set(able.map(({ kind }) => kind))].filter(() => oneIn(random, keptOneIn)));
  return able.filter(({ kind }) => indispensable.includes(kind) || kept.has(kind));
}

/** The target may have begun a load that the reference has refused. One that stays open keeps replicas from being removed. */
function commits(commands: readonly Command[]): readonly Command[] {
  const open = new Set<string>();
  for (const command of commands) {
    if (command.do === 'beginLoad') open.add(command.load);
    if (command.do === 'commitLoad' || command.do === 'abortLoad') open.delete(command.load);
  }
  return [...open].map((load) => ({ do: 'commitLoad', load }));
}

function endOf(state: State, seconds: number): readonly Command[] {
  const tables = state.tables.map((table) => ({
    table: nameOf(table),
    partitions: table.partitions.map(({ name }) => name),
  }));
  const loads = (label: string): Command[] =>
    tables.map((into) => ({ do: 'load', load: `${label}_${into.table}`, ...into }));
  // The time for repairs counts from the last thing that was done, and only for tables whose loads were visible by then.
  return [
    { do: 'advance', seconds: PUBLISHING_SECONDS },
    ...loads('healed'),
    { do: 'advance', seconds },
    ...loads('last'),
    ...tables.map(({ table }): Command => ({ do: 'query', table })),
  ];
}
