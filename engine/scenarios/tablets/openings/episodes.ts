import type { Capability } from '../../../../adapters/adapter.ts';
import {
  changeLeader,
  crash,
  createTable,
  decommission,
  fault,
  heal,
  load,
  markBad,
  noBalance,
  query,
  readReplica,
  replicaOn,
  rounds,
  times,
  wait,
} from '../../../../model/commands/script.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../../random.ts';
import type { Start } from '../../walking/generators.ts';
import type { TabletSuite } from '../emphasis.ts';
import { fitted, generatorOf } from '../fitting.ts';
import { denseEpisodes } from './denseEpisodes.ts';
import {
  addSpare,
  missedLoad,
  perhaps,
  restart,
  SPARE,
  untilCloned,
  untilMoves,
  untilRepair,
  untilSettled,
} from './steps.ts';

/**
 * The first commands of a scenario, which bring about an event that independent draws hardly ever do. It plays on the backends
 * b1 to b3, so that a table with three replicas has one on each of them, wherever a target likes to put replicas.
 */
type Episode = (random: Random, profile: Profile) => readonly Command[];

const episodes: Readonly<Record<TabletSuite, readonly Episode[]>> = {
  replication: [strandedLoad, strandedLoad, overlappingLoads, lateReport, twoLagging, silentLoss],
  operations: [emptiedBackend, emptiedBackend, restartDuringRepair],
  balancing: [disturbedMove, disturbedMove, leaderAfterMove, emptiedBackend],
};

const backends = ['b1', 'b2', 'b3'];

/** The start of a scenario that opens with a rare event; undefined when the target cannot play the one that was drawn. */
export function drawEpisode(
  suite: TabletSuite,
  profile: Profile,
  capabilities: ReadonlySet<Capability>,
  random: Random,
  isDense = false,
): Start | undefined {
  const more = isDense && suite !== 'balancing' ? denseEpisodes : [];
  const commands = oneOf<Episode>(random, [...episodes[suite], ...more])(random, profile);
  if (fitted(commands, { capabilities }, []).lacking.length > 0) return undefined;
  return { topology: plainCluster(backends.length), opening: commands.map(generatorOf) };
}

/** A replica that a load needs for its quorum is lost between commit and publication. */
function strandedLoad(random: Random, profile: Profile): readonly Command[] {
  const needsAll = !oneIn(random, 4);
  const loss = oneOf<readonly Command[]>(random, [
    [{ do: 'loseReplica', ...replicaOn('b1') }],
    [markBad('b1')],
    [addSpare, markBad('b1')],
    [addSpare, { do: 'dropBackend', backend: 'b1' }],
  ]);
  return [
    createTable({ writeQuorum: needsAll ? 'ALL' : 'MAJORITY' }),
    ...(needsAll ? [] : [fault('failWrites', 'b2')]),
    fault('stallPublish', 'b1'),
    load(),
    ...perhaps(random, load()),
    ...perhaps(random, changeLeader),
    ...loss,
    heal,
    untilSettled(profile),
    load(),
    query,
  ];
}

/** Loads share some of their partitions, and not all of the partitions can publish. */
function overlappingLoads(random: Random, profile: Profile): readonly Command[] {
  const others = ['p2', 'p3', 'p4'];
  const partitions = ['p1', ...others];
  const loads = [load('', 't1', others), ...others.map((other) => load('', 't1', ['p1', other]))];
  return [
    createTable({ replicationNum: oneOf(random, [1, 1, 2]), partitions }),
    fault('stallPublish', oneOf(random, backends)),
    ...loads,
    query,
    heal,
    untilSettled(profile),
    query,
  ];
}

/** A clone times out, and reports when the next task of its tablet is running already. */
function lateReport(random: Random, profile: Profile): readonly Command[] {
  const isFull = oneIn(random, 2);
  const destination = isFull ? SPARE : 'b1';
  return [
    noBalance,
    createTable(),
    ...(isFull ? [load(), addSpare, markBad('b1')] : missedLoad('b1')),
    fault('stallClones', destination),
    untilRepair(profile),
    load(),
    wait(profile.cloneTimeoutMinMs + profile.checkerIntervalMs),
    heal,
    ...rounds(4, profile),
    readReplica(destination),
  ];
}

/** Two replicas are behind, and one of them misses every further load. */
function twoLagging(random: Random, profile: Profile): readonly Command[] {
  const [failing, other] = oneIn(random, 2) ? ['b1', 'b2'] : ['b2', 'b1'];
  return [
    createTable({ writeQuorum: 'ONE' }),
    fault('failWrites', failing),
    ...missedLoad(other),
    untilCloned(profile),
    ...times(8, [untilRepair(profile), load()]),
  ];
}

/** Data vanishes, and no load or query runs into the gap. */
function silentLoss(random: Random, profile: Profile): readonly Command[] {
  return [
    createTable({ replicationNum: oneOf(random, [1, 3, 3]), buckets: 3 }),
    load(),
    oneIn(random, 2) ? { do: 'loseReplica', ...replicaOn('b1') } : { do: 'failDisk', backend: 'b1', disk: 0 },
    ...oneOf(random, [[], [changeLeader], restart('b1'), restart('b1')]),
    untilSettled(profile),
    query,
  ];
}

/** A backend, dead or alive, is emptied to the end. */
function emptiedBackend(random: Random, profile: Profile): readonly Command[] {
  const leave = decommission('b1');
  const meanwhile = oneOf<readonly Command[]>(random, [
    [createTable({ table: 't2', buckets: 4 })],
    [changeLeader],
    [{ do: 'dropTable', table: 't1' }],
    [untilRepair(profile), { do: 'cancelDecommission', backend: 'b1' }, untilRepair(profile), leave],
  ]);
  return [
    { do: 'setConfig', name: 'drop_backend_after_decommission', value: oneOf(random, ['true', 'false']) },
    createTable({ replicationNum: 1 + random.below(3), buckets: 3 }),
    load(),
    addSpare,
    ...(oneIn(random, 3) ? [crash('b1'), untilRepair(profile), leave, heal] : [leave]),
    ...meanwhile,
    untilSettled(profile),
  ];
}

/** The leader changes, or a backend restarts, before, during and after a clone. */
function restartDuringRepair(random: Random, profile: Profile): readonly Command[] {
  const interruption = (): readonly Command[] =>
    oneIn(random, 2) ? [changeLeader] : restart(oneOf(random, ['b1', 'b2', SPARE]));
  return [
    createTable({ writeQuorum: 'ONE', buckets: 2 }),
    addSpare,
    ...missedLoad('b2'),
    markBad('b1'),
    ...interruption(),
    untilRepair(profile),
    ...interruption(),
    untilRepair(profile),
    untilCloned(profile),
    ...interruption(),
  ];
}

/** Moves to a new backend are cancelled or fail; then balancing has time to try again. */
function disturbedMove(random: Random, profile: Profile): readonly Command[] {
  const pause = wait(profile.checkerIntervalMs);
  const disturbance = oneOf<readonly Command[]>(random, [
    [fault('failClones', SPARE), pause],
    [fault('stallClones', SPARE), wait(profile.cloneTimeoutMinMs), pause],
    [decommission(SPARE), pause, { do: 'cancelDecommission', backend: SPARE }],
    [{ do: 'dropBackend', backend: SPARE }, pause, addSpare],
    [...missedLoad('b1'), pause],
    [crash('b1'), pause],
  ]);
  const minutes = times(5, [wait(70_000)]);
  return [...untilMoves(profile), ...rounds(random.below(2), profile), ...disturbance, heal, ...minutes];
}

/** The leader changes when moves have made their copies, and the old replicas are still there. */
function leaderAfterMove(_random: Random, profile: Profile): readonly Command[] {
  return [...untilMoves(profile), untilCloned(profile), changeLeader, untilRepair(profile), untilRepair(profile)];
}
