import {
  addBackend,
  changeLeader,
  crash,
  createTable,
  decommission,
  during,
  fault,
  heal,
  load,
  markBad,
  noBalance,
  query,
  readReplica,
  replicaOn,
  replicate,
  resumeBalance,
  rounds,
  slotsPerPath,
  times,
  wait,
} from '../../../model/commands/script.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, DiskSpec, Medium, Topology } from '../../../model/scenario.ts';
import { Limits } from '../../../properties/questions/index.ts';
import { oneOf, type Random } from '../random.ts';
import type { TabletSuite } from '../tablets/emphasis.ts';
import { fitted, generatorOf } from '../tablets/fitting.ts';
import { addSpare, SPARE, untilCloned, untilRepair, untilSettled } from '../tablets/openings/steps.ts';
import type { Start } from '../walking/generators.ts';
import type { PlanOptions } from '../walking/plan.ts';

/**
 * The opening of a scenario that brings about something which every campaign must have seen. Episodes are drawn, and a campaign may
 * miss one. Drills are played in turn.
 */
type Drill = (profile: Profile, random: Random) => Script;

interface Script {
  readonly commands: readonly Command[];
  /** Three plain backends when absent. */
  readonly topology?: Topology;
  /** Nothing is drawn after it. */
  readonly isAll?: true;
}

/** Drills in the order of their turns, each with the suite that it is for. */
export type Drills = readonly (readonly [TabletSuite, Drill])[];

const drills: Drills = [
  ['replication', laggingBesideSpare],
  ['balancing', (profile) => movesOn('SSD', 'HDD', profile)],
  ['operations', cellsOfViews],
  ['replication', loadsDuringDecommission],
  ['balancing', loadsDuringMoves],
  ['operations', quorumUnderNewLeader],
  ['replication', readsDuringClone],
  ['balancing', hopelessRepair],
  ['operations', hintInLongQueue],
  ['replication', mergedVersions],
  ['balancing', emptiestCannotTake],
  ['replication', hundredsOfTablets],
  ['replication', secondPartitionShort],
  ['balancing', (profile) => movesOn('HDD', 'SSD', profile)],
  ['replication', overlappingLoads],
  ['balancing', newDisk],
  ['replication', dropDuringClone],
  ['replication', loadsDuringRepair],
  ['balancing', bothCouldGive],
  ['replication', longOutage],
  ['balancing', unevenDisks],
  ['replication', loadDuringCatchUp],
  ['balancing', movesBesideRepairs],
  ['balancing', manyMovesToOneDisk],
  ['replication', badBesideFullSpare],
  ['operations', hintAmongTwo],
  ['balancing', leaderAfterMovesToFirst],
  ['balancing', movesInOneWait],
  ['replication', reportOfFormerDestination],
  ['balancing', repairsOnEverySource],
  ['balancing', singleReplicasMove],
];

/** After so many turns the drills of a suite come again. */
export function drillCount(suite: TabletSuite): number {
  return drills.filter(([own]) => own === suite).length;
}

/** How a drill begins its scenario. */
export interface DrillStart extends Start {
  readonly suite: TabletSuite;
  readonly isAll: boolean;
}

/** The drill of the judged suites whose turn it is; undefined when there is none, or the target cannot play it. */
export function drillOf(options: PlanOptions, random: Random, turn: number, among = drills): DrillStart | undefined {
  const { profile, capabilities, suite: judged = '' } = options;
  const own = among.filter(([suite]) => judged.split(',').includes(suite));
  const [suite, drill] = own[turn % own.length] ?? [];
  if (suite === undefined || drill === undefined) return undefined;
  if (options.topology !== undefined || !capabilities.has('virtualTime')) return undefined;
  const { commands: script, topology = plainCluster(3), isAll = false } = drill(profile, random);
  const { commands, lacking } = fitted(script, { capabilities });
  return lacking.length > 0 ? undefined : { suite, topology, opening: commands.map(generatorOf), isAll };
}

/** A replica is a version behind, and a free backend invites a full clone. */
function laggingBesideSpare(profile: Profile): Script {
  const damage = [
    noBalance,
    createTable({ buckets: 2 }),
    load(),
    addSpare,
    untilCounted(profile),
    ...lag('b1', profile),
  ];
  return { commands: [...damage, untilRepair(profile), untilRepair(profile), query] };
}

/** What a replica lacks has been merged on all others. */
function mergedVersions(profile: Profile): Script {
  const merges = ['b2', 'b3'].map((backend): Command => ({ do: 'compact', ...replicaOn(backend) }));
  const repairs = times(4, [untilRepair(profile), untilCloned(profile)]);
  const read = readReplica('b1');
  return { commands: [createTable(), load(), ...lag('b1', profile), load(), ...merges, ...repairs, read, query] };
}

/** A backend stays dead while another one lags: without a spare backend, with one that is full, and when that has room again. */
function longOutage(profile: Profile): Script {
  const lagging = [...lag('b1', profile), untilSettled(profile)];
  const dead = [noBalance, createTable({ writeQuorum: 'ONE' }), load(), crash('b3'), untilDead(profile)];
  const full = [addSpare, fillSpare(plainDisk.totalBytes)];
  return { commands: [...dead, ...lagging, ...full, ...lagging, fillSpare(0), untilSettled(profile), query, heal] };
}

/** The only backend without a replica is full, so a bad replica can be made anew only where it lies. */
function badBesideFullSpare(profile: Profile): Script {
  const full = [addSpare, fillSpare(plainDisk.totalBytes), untilCounted(profile)];
  return { commands: [noBalance, createTable(), load(), ...full, markBad('b1'), untilSettled(profile), query] };
}

function fillSpare(usedBytes: number): Command {
  return { do: 'fillDisk', backend: SPARE, disk: 0, usedBytes };
}

/** Other files fill a part of some disks, and a backend gets an empty disk beside one that holds all of its replicas. */
function unevenDisks(profile: Profile): Script {
  const used = { ...plainDisk, usedBytes: plainDisk.totalBytes / 4 };
  const disk = { backend: 'b1', disk: 1 };
  const filling: readonly Command[] = [
    { do: 'failDisk', ...disk },
    untilCounted(profile),
    createTable({ buckets: 4 }),
    load(),
  ];
  return {
    topology: clusterOf([[plainDisk, plainDisk], [plainDisk], [used]]),
    commands: [...filling, { do: 'replaceDisk', ...disk }, ...whileBalancing],
  };
}

/** Queries take turns among the replicas, so there are more of them than replicas. */
function readsDuringClone(profile: Profile): Script {
  return { commands: [...hangingClone(profile), ...times(5, [query]), load(), heal, untilCloned(profile), query] };
}

/** Every backend has a replica, so that the one that was repaired is read wherever a system likes to place them. */
function loadDuringCatchUp(profile: Profile): Script {
  const held = [fault('stallClones', 'b1'), ...lag('b1', profile), ...times(3, [untilRepair(profile)])];
  const repairs = times(4, [untilRepair(profile), untilCloned(profile)]);
  const reads = ['b1', 'b2', 'b3'].map((backend) => readReplica(backend));
  return { commands: [createTable(), load(), ...held, load(), heal, ...repairs, ...reads] };
}

/** It does not end with `heal`, which would start a backend that has died. */
function dropDuringClone(profile: Profile): Script {
  const drop: Command = { do: 'dropTable', table: 't1' };
  return {
    commands: [...hangingClone(profile), drop, fault('stallClones', SPARE, false), wait(120_000), createTable()],
  };
}

/** A clone times out, and its destination is full by then. The report comes while the next clone hangs on another backend. */
function reportOfFormerDestination(profile: Profile): Script {
  const other: readonly Command[] = [addBackend('b5'), fault('stallClones', 'b5')];
  const untilNext = wait(2 * profile.cloneTimeoutMinMs - profile.checkerIntervalMs);
  const elsewhere = [...other, fillSpare(plainDisk.totalBytes), untilNext];
  const read = readReplica('b5');
  const report = [fault('stallClones', SPARE, false), ...rounds(1, profile), read, untilRepair(profile), read];
  return { commands: [...hangingClone(profile), ...elsewhere, ...report, heal] };
}

/** A load into two partitions has its quorum in one of them only. */
function secondPartitionShort(profile: Profile, random: Random): Script {
  const partitions = ['p1', 'p2'];
  const orders = [partitions, partitions.toReversed()];
  const damage = [...lag('b1', profile, [oneOf(random, partitions)]), fault('failWrites', 'b2')];
  return {
    commands: [createTable({ partitions }), ...damage, ...orders.map((order) => load('', 't1', order)), query, heal],
  };
}

function loadsDuringDecommission(profile: Profile): Script {
  return loadsAfter([decommission('b1')], profile);
}

function loadsDuringRepair(profile: Profile, random: Random): Script {
  return loadsAfter(oneOf(random, [[markBad('b1')], [{ do: 'dropBackend', backend: 'b1' }]]), profile);
}

/** Many backends are free, and no clone ends without having missed a load. */
function loadsAfter(damage: readonly Command[], profile: Profile): Script {
  const spares = [SPARE, 'b5', 'b6'].map(addBackend);
  const untilDue = wait(Math.max(1_000, 2 * profile.repairDelayMs - profile.checkerIntervalMs));
  return {
    commands: [
      noBalance,
      createTable(),
      load(),
      ...spares,
      untilCounted(profile),
      ...damage,
      untilDue,
      ...steadyLoads(45),
    ],
  };
}

function loadsDuringMoves(profile: Profile): Script {
  const looks = times(6, [wait(profile.checkerIntervalMs / 2)]);
  return { commands: [createTable({ buckets: 8 }), load(), addSpare, ...steadyLoads(45), ...looks] };
}

/** A replica is one too many, and each load begins before the last one has ended. */
function overlappingLoads({ checkerIntervalMs, repairDelayMs }: Profile): Script {
  const begin: Command = { do: 'beginLoad', load: '', table: 't1', partitions: ['p1'] };
  const commit: Command = { do: 'commitLoad', load: '' };
  const turns = 12 + Math.ceil((3 * repairDelayMs) / checkerIntervalMs);
  const loads = times(turns, [wait(checkerIntervalMs), begin, commit]);
  return { commands: [noBalance, createTable(), load(), begin, replicate('t1', 2), ...loads, commit] };
}

/** Each look costs much here, and repairing all of it would take long. So it ends when the checker has been round twice. */
function hundredsOfTablets(profile: Profile, random: Random): Script {
  const partitions = ['p1', 'p2', 'p3'];
  const created = createTable({ partitions, buckets: oneOf(random, [70, 100, 130]) });
  const looks: readonly Command[] = [
    { do: 'showStatistic' },
    { do: 'showReplicaStatus', table: 't1', partitions: ['p3'] },
    { do: 'showTablets', table: 't1' },
    { do: 'showReplicaDistribution', table: 't1' },
  ];
  const checks = [untilRepair(profile), ...times(2, [wait(profile.checkerIntervalMs)])];
  const damage = lag('b1', profile, ['p2', 'p3']);
  return {
    commands: [noBalance, created, load('', 't1', partitions), ...damage, ...looks, ...checks, query],
    isAll: true,
  };
}

/** The lists of tasks are shown while a large tablet is cloned and afterwards, and the tablet when its size must be known. */
function cellsOfViews(profile: Profile): Script {
  const list = (name: string): Command => ({ do: 'showProc', path: `/cluster_balance/${name}_tablets` });
  const tablets: readonly Command[] = [
    { do: 'showTablets', table: 't1' },
    { do: 'showTablet', table: 't1', partition: 'p1', bucket: 0 },
  ];
  const clone = [
    ...hangingClone(profile, 30_000_000),
    list('running'),
    heal,
    untilRepair(profile),
    untilRepair(profile),
  ];
  return { commands: [...clone, list('history'), wait(700_000), ...tablets] };
}

/** The quorum is changed, and then tried from both sides under another leader. */
function quorumUnderNewLeader(_profile: Profile, random: Random): Script {
  const alter: Command = { do: 'alterWriteQuorum', table: 't1', writeQuorum: oneOf(random, ['ALL', 'ONE']) };
  const tries = ['b1', 'b2'].flatMap((backend) => [fault('failWrites', backend), load()]);
  return { commands: [createTable(), alter, changeLeader, ...tries, heal] };
}

/** Many repairs wait when the hint comes, and then the leader forgets it. */
function hintInLongQueue(profile: Profile): Script {
  const afterwards = [changeLeader, ...lagOfTwoTables(profile), untilRepair(profile)];
  return { commands: [...hintInQueue(8, 8, profile), heal, ...rounds(10, profile), ...afterwards] };
}

/** Two repairs hang and two wait, and then there is one slot more: the shortest queue whose order shows. */
function hintAmongTwo(profile: Profile): Script {
  return { commands: [...hintInQueue(3, 1, profile), slotsPerPath(3), ...rounds(3, profile), heal] };
}

/** Repairs of two tables wait for the slots of one backend. The table that would come last gets a hint. */
function hintInQueue(firstBuckets: number, secondBuckets: number, profile: Profile): readonly Command[] {
  const tables = [createTable({ buckets: firstBuckets }), createTable({ table: 't2', buckets: secondBuckets })];
  const queue = [fault('stallClones', 'b1'), untilRepair(profile), { do: 'repairTable', table: 't2' } as const];
  return [slotsPerPath(2), noBalance, ...tables, ...lagOfTwoTables(profile), ...queue];
}

function lagOfTwoTables(profile: Profile): readonly Command[] {
  return [fault(lagFault(profile), 'b1'), load(), load('', 't2'), heal];
}

/** Elsewhere moves go to the newest backend, whose copy a new leader would also spare if it went by the order of backends. */
function leaderAfterMovesToFirst(profile: Profile): Script {
  const filling = beside(['b1'], [createTable({ buckets: 8 }), load()], profile);
  const moves = [fault('stallClones', 'b1'), untilCounted(profile), heal, untilCloned(profile)];
  return { topology: plainCluster(4), commands: [...filling, ...moves, changeLeader, ...whileBalancing] };
}

/** Runners of fixtures remember no tasks, so they can tell which copy a move has dropped only if one wait holds all of it. */
function movesInOneWait({ statisticsIntervalMs, checkerIntervalMs }: Profile): Script {
  return {
    commands: [createTable({ buckets: 8 }), load(), addSpare, wait(statisticsIntervalMs + 2 * checkerIntervalMs)],
  };
}

/** The same where the copy to drop is the old or the new one. Nothing follows, since a case with a fault does not get that invariant. */
function singleReplicasMove(profile: Profile): Script {
  return {
    commands: movesInOneWait(profile).commands.with(0, createTable({ buckets: 8, replicationNum: 1 })),
    isAll: true,
  };
}

/** Backends have two media, and the table lies on the second. */
function movesOn(medium: Medium, other: Medium, profile: Profile): Script {
  const disks = [other, medium].map((each) => ({ ...plainDisk, medium: each }));
  const commands = [...beside([SPARE], [createTable({ buckets: 8, medium }), load()], profile), ...whileBalancing];
  return { topology: clusterOf([disks, disks, disks, disks]), commands };
}

/** Only the empty backend has a second medium, and more moves go to it than its right disk has slots. */
function manyMovesToOneDisk(profile: Profile): Script {
  const fast: DiskSpec = { ...plainDisk, medium: 'SSD' };
  const filling = [createTable({ buckets: 16, medium: 'SSD' }), load()];
  const commands = [...beside([SPARE], filling, profile), ...whileBalancing];
  return { topology: clusterOf([[fast], [fast], [fast], [plainDisk, fast]]), commands };
}

/** Repairs hang in all their slots of a backend that has replicas to give. Each wait is long enough for any scheduler to try a move. */
function movesBesideRepairs(profile: Profile): Script {
  const filling = [slotsPerPath(1), createTable({ buckets: 4 }), createTable({ table: 't2', buckets: 24 }), load()];
  const hanging = [fault('stallClones', 'b1'), ...lag('b1', profile), untilRepair(profile)];
  const looks = times(8, [wait(Limits.slowestRoundMs(profile))]);
  return { commands: [...filling, ...hanging, addSpare, ...looks, heal] };
}

/** Repairs hang between the only two backends that have replicas, so no move can avoid their paths, whether or not it shows its own. */
function repairsOnEverySource(profile: Profile): Script {
  const pair = { replicationNum: 2, writeQuorum: 'ONE', buckets: 8 } as const;
  const filling = [slotsPerPath(2), createTable(pair), createTable({ ...pair, table: 't2' }), load()];
  const hanging = [fault('stallClones', 'b1'), ...lag('b1', profile), untilRepair(profile)];
  const looks = times(8, [wait(Limits.slowestRoundMs(profile))]);
  return { topology: plainCluster(2), commands: [...filling, ...hanging, addSpare, ...looks, heal] };
}

/** Some tablets have lost their only replica with a disk. Their repairs wait for ever, and the others have to be balanced. */
function hopelessRepair(profile: Profile): Script {
  const disks = [plainDisk, plainDisk];
  const filling = [
    createTable({ replicationNum: 1, buckets: 24 }),
    load(),
    { do: 'failDisk', backend: 'b1', disk: 0 } as const,
  ];
  const commands = [...beside([SPARE], [...filling, untilRepair(profile)], profile), ...whileBalancing];
  return { topology: clusterOf([disks, disks, disks, disks]), commands };
}

/** Two backends have no replicas, and the one with the least load has no room for any. */
function emptiestCannotTake(profile: Profile): Script {
  const small = { ...plainDisk, totalBytes: 1_000_000 };
  const used = { ...plainDisk, usedBytes: 1_000_000 };
  const filling = [createTable({ buckets: 8, rowBytes: 10_000_000 }), load()];
  const commands = [...beside([SPARE, 'b5'], filling, profile), ...whileBalancing];
  return { topology: clusterOf([[plainDisk], [plainDisk], [plainDisk], [small], [used]]), commands };
}

/** The backend with the least load has tablets that the others lack, so that a move in the wrong direction is possible. */
function bothCouldGive(profile: Profile): Script {
  const marks = Array.from({ length: 10 }, (_, bucket) => markBad(SPARE, { bucket }));
  const uneven = [
    createTable({ replicationNum: 2, buckets: 16 }),
    load(),
    ...marks,
    ...times(4, [untilRepair(profile)]),
  ];
  const commands = [noBalance, ...uneven, resumeBalance, ...whileBalancing];
  return { topology: plainCluster(4), commands };
}

/** A disk and a backend come after the number of slots was changed. */
function newDisk(profile: Profile): Script {
  const disk = { backend: 'b1', disk: 0 };
  const pause = wait(profile.checkerIntervalMs);
  return {
    commands: [
      slotsPerPath(3),
      createTable(),
      { do: 'failDisk', ...disk },
      pause,
      { do: 'replaceDisk', ...disk },
      addSpare,
      pause,
    ],
  };
}

/** Five minutes, in steps so short that it is known by which statistics each move was picked. */
const whileBalancing = times(20, [wait(15_000)]);

function steadyLoads(count: number): readonly Command[] {
  return times(count, [load(), wait(2_000)]);
}

/** A full clone of the only tablet of t1 hangs on the spare backend. */
export function hangingClone(profile: Profile, rowBytes?: number): readonly Command[] {
  const created = createTable(rowBytes === undefined ? {} : { rowBytes });
  const spare = [addSpare, fault('stallClones', SPARE), untilCounted(profile)];
  return [noBalance, created, load(), ...spare, markBad('b1'), untilRepair(profile), ...rounds(2, profile)];
}

/** The replicas on a backend miss a load. */
export function lag(backend: string, profile: Profile, partitions?: readonly string[]): readonly Command[] {
  return during(lagFault(profile), [backend], load('', 't1', partitions));
}

/** In a release a load fails as a whole when its primary replica cannot write. */
function lagFault({ loadsThrough }: Profile): 'failWrites' | 'stallPublish' {
  return loadsThrough === 'eachReplica' ? 'failWrites' : 'stallPublish';
}

/** These backends are down meanwhile, and so stay empty. */
function beside(empty: readonly string[], commands: readonly Command[], profile: Profile): readonly Command[] {
  return [...empty.map(crash), untilDead(profile), ...commands, heal];
}

/** Long enough for heartbeats to show that a backend has stopped. */
export function untilDead({ heartbeatRetryTimes, heartbeatIntervalMs }: Profile): Command {
  return wait((heartbeatRetryTimes + 4) * heartbeatIntervalMs);
}

/** A new backend may get no replicas before the load statistics know it. */
export function untilCounted({ statisticsIntervalMs, schedulerIntervalMs }: Profile): Command {
  return wait(statisticsIntervalMs + 2 * schedulerIntervalMs);
}

function clusterOf(disks: readonly (readonly DiskSpec[])[]): Topology {
  return plainCluster(disks.length, (nth) => disks[nth] ?? []);
}
