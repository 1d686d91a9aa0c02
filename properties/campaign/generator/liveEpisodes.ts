import type { Profile } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Suite } from '../../judging/index.ts';
import type { Random } from './random.ts';
import type { WalkOptions } from './walk.ts';

/**
 * Scripted scenarios for a running cluster. Backlogs, timeouts and moves take a minute to build up, so among the few scenarios that
 * there is time for, a random walk hardly ever gets there.
 */

/** The backends in the roles of an episode, and the numbers in force. */
interface Cast {
  readonly one: string;
  readonly other: string;
  readonly all: readonly string[];
  readonly profile: Profile;
}

/** An episode that would wait longer than this is left out, as on a cluster that is not tuned. */
const LONGEST_SECONDS = 120;
/** Three replicas and a backend to spare. */
const FEWEST_BACKENDS = 4;
/** A release picks moves and ages waiting tasks this often. SC-5 allows three such rounds. */
const STATISTICS_MS = 20_000;

const episodes: readonly (readonly [readonly Suite[], (cast: Cast) => readonly Command[]])[] = [
  [['replication', 'operations', 'balancing'], competingRepairs],
  [['replication', 'balancing'], emptiedBackend],
  [['replication'], readCopies],
  [['replication'], stalledPublication],
  [['replication'], droppedDatabase],
  [['operations', 'balancing'], backlog],
];

/** The episodes about these suites that the target can play, with backends drawn for their roles. */
export function drawEpisodes({ profile, suite, capabilities, topology }: WalkOptions, random: Random): Scenario[] {
  if (topology === undefined || topology.backends.length < FEWEST_BACKENDS) return [];
  const all = topology.backends.map(({ name }) => name);
  const [one = '', other = ''] = [...all, ...all].slice(random.below(all.length));
  const isPossible = (command: Command): boolean =>
    capabilities.has(command.do) && (command.do !== 'advance' || command.seconds <= LONGEST_SECONDS);
  return episodes
    .filter(([suites]) => suites.some((each) => suite.split(',').includes(each)))
    .map(([, script]) => script({ one, other, all, profile }))
    .filter((commands) => commands.every(isPossible))
    .map((commands) => ({ profile: profile.name, suite, topology, commands, choices: commands.map(() => []) }));
}

/** A load is committed while no backend publishes it, and one backend is lost before it becomes visible. */
function stalledPublication({ one, all, profile }: Cast): readonly Command[] {
  return [
    table('t1', 3, 2),
    ...fault('stallPublish', all, true),
    load('l1', 't1'),
    { do: 'crashBackend', backend: one },
    ...fault('stallPublish', all, false),
    wait(deathMs(profile)),
    ...rounds(2, profile),
    { do: 'restartBackend', backend: one },
    ...rounds(2, profile),
  ];
}

/**
 * Many replicas lag and compete for few slots; then clones to one backend hang, which makes it a busy source. The replicas miss the
 * publication, not the write: a release refuses the whole load when a primary replica cannot write.
 */
function competingRepairs({ one, other, all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    ...['t1', 't2'].map((name) => table(name, 3, 8 * all.length)),
    ...fault('stallPublish', [one], true),
    load('l1', 't1'),
    wait(profile.checkerIntervalMs),
    ...rounds(5, profile),
    ...fault('stallClones', [one, other], true),
    ...rounds(1, profile),
    wait(3 * profile.schedulerIntervalMs),
    ...fault('stallPublish', [other], true),
    load('l2', 't2'),
    wait(profile.checkerIntervalMs),
    wait(3 * profile.schedulerIntervalMs),
    { do: 'showProc', path: '/cluster_balance' },
    { do: 'showProc', path: '/cluster_balance/pending_tablets' },
    { do: 'repairTable', table: 't2' },
    ...fault('stallClones', [one], false),
    ...rounds(4, profile),
    { do: 'dropTable', table: 't1' },
    ...rounds(1, profile),
  ];
}

/** One tablet gets two more replicas and is loaded during the first clone. Then all of its replicas are read. */
function readCopies({ all, profile }: Cast): readonly Command[] {
  return [
    table('t1', 1, 1),
    load('l1', 't1'),
    ...fault('stallClones', all, true),
    { do: 'alterReplicationNum', table: 't1', replicationNum: 3 },
    { do: 'repairTable', table: 't1' },
    wait(profile.checkerIntervalMs + 2 * profile.schedulerIntervalMs),
    load('l2', 't1'),
    { do: 'heal' },
    wait(2 * queueingMs(profile) + 10 * profile.schedulerIntervalMs),
    ...all.map((backend): Command => ({ do: 'readReplica', table: 't1', partition: 'p1', bucket: 0, backend })),
  ];
}

/** A database is dropped while repairs of its tablets wait. */
function droppedDatabase({ all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    table('t1', 2, 8 * all.length),
    { do: 'repairTable', table: 't1' },
    { do: 'cancelRepair', table: 't1' },
    { do: 'alterReplicationNum', table: 't1', replicationNum: 3 },
    { do: 'showReplicaStatus', table: 't1' },
    { do: 'repairTable', table: 't1' },
    wait(profile.checkerIntervalMs + profile.schedulerIntervalMs),
    { do: 'dropTable', table: 't1', withDatabase: true },
    ...rounds(2, profile),
  ];
}

/** A backend loses its replicas of a table. Tablets then move to it, and repairs come in between. */
function emptiedBackend({ one, other, all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    table('t1', 2, 2 * all.length),
    load('l1', 't1'),
    ...Array.from({ length: 2 * all.length }, (_, bucket) => setBad('t1', bucket, one)),
    wait(queueingMs(profile) + 10 * profile.schedulerIntervalMs),
    ...fault('stallClones', all, true),
    setting('tablet_sched_disable_balance', false),
    wait(STATISTICS_MS),
    ...rounds(2, profile),
    { do: 'showProc', path: '/cluster_balance/balance_stat' },
    ...[0, 1, 2, 3].map((bucket) => setBad('t1', bucket, other)),
    wait(profile.checkerIntervalMs),
    ...rounds(2, profile),
    { do: 'heal' },
    ...rounds(8, profile),
    wait(profile.checkerIntervalMs),
  ];
}

/** More repairs than the queue holds, all of which hang until they time out. A hint for another table arrives meanwhile. */
function backlog({ one, other, all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    setting('tablet_sched_max_scheduling_tablets', 7 * all.length),
    table('t1', 2, 16 * all.length),
    table('t2', 3, 1),
    ...fault('stallClones', all, true),
    { do: 'alterReplicationNum', table: 't1', replicationNum: 3 },
    wait(queueingMs(profile)),
    ...[one, other].map((backend) => setBad('t2', 0, backend)),
    { do: 'repairTable', table: 't2' },
    ...rounds(4, profile),
    wait(profile.cloneTimeoutMinMs),
    wait(profile.priorityAgingMs + 3 * STATISTICS_MS - profile.cloneTimeoutMinMs),
    { do: 'repairTable', table: 't1' },
  ];
}

const fewSlots = setting('tablet_sched_slot_num_per_path', 2);
const noBalance = setting('tablet_sched_disable_balance', true);

function setting(name: string, value: number | boolean): Command {
  return { do: 'setConfig', name, value: String(value) };
}

function table(name: string, replicationNum: number, buckets: number): Command {
  return { do: 'createTable', table: name, replicationNum, partitions: ['p1'], buckets, writeQuorum: 'ONE' };
}

function load(label: string, into: string): Command {
  return { do: 'load', load: label, table: into, partitions: ['p1'] };
}

function fault(kind: 'stallClones' | 'stallPublish', backends: readonly string[], on: boolean): Command[] {
  return backends.map((backend) => ({ do: kind, backend, on }));
}

function setBad(name: string, bucket: number, backend: string): Command {
  return { do: 'setReplicaStatus', table: name, partition: 'p1', bucket, backend, status: 'bad' };
}

function wait(ms: number): Command {
  return { do: 'advance', seconds: Math.max(1, Math.ceil(ms / 1000)) };
}

function rounds(count: number, { schedulerIntervalMs }: Profile): Command[] {
  return Array.from({ length: count }, () => wait(schedulerIntervalMs));
}

/** A release calls a backend dead after the fourth missed heartbeat. */
function deathMs({ heartbeatIntervalMs }: Profile): number {
  return 5 * heartbeatIntervalMs;
}

/** The first round of the checker may only start the delay of a repair. */
function queueingMs({ checkerIntervalMs, repairDelayMs }: Profile): number {
  return 2 * (checkerIntervalMs + repairDelayMs);
}
