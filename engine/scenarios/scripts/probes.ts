import {
  addBackend,
  changeLeader,
  crash,
  crashFrontend,
  decommission,
  fault,
  heal,
  markBad,
  query,
  replicaOn,
  restartFrontend,
  restore,
  slotsPerPath,
  snapshotInterval,
  snapshotsOff,
  snapshotsOn,
  write,
} from '../../../model/commands/script.ts';
import type { AnyTabletCommand } from '../../../model/editions.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, CommandKind, Topology } from '../../../model/scenario.ts';
import type { SnapshotCommand } from '../../../model/snapshot/commands.ts';

/** The cluster of a trial, where the target does not have one already. */
export const tabletTopology = plainCluster(4);

/** The same for shared data; the second volume is there to be used and dropped. */
export const sharedDataTopology: Topology = {
  backends: [],
  sharedData: {
    volumes: [
      { name: 'v1', location: 's3://bucket/v1' },
      { name: 'v2', location: 's3://bucket/v2' },
    ],
    frontends: ['fe1'],
    computeNodes: ['cn1'],
  },
};

const place = replicaOn('b1');
const table = { table: 't1', partitions: ['p1'] } as const;
const load = { do: 'load', load: 'l1', ...table } as const;
const begin = { do: 'beginLoad', load: 'l1', ...table } as const;
const aWhile = { do: 'advance', seconds: 30 } as const;
/** What a disk holds shows in the load statistics, which are due once a minute. */
const untilStatistics = { do: 'advance', seconds: 65 } as const;
const b1 = { backend: 'b1' } as const;
const disk = { ...b1, disk: 0 } as const;

/**
 * For each command on tablets the shortest way to see that it does something. Every backend has a replica of the table and its
 * loads need all of them, so that it does not matter which backend is chosen for what.
 *
 * @param backends how many there are.
 */
export function tabletTrials(backends: number): Readonly<Record<AnyTabletCommand['do'], readonly Command[]>> {
  const made = { do: 'createTable', ...table, replicationNum: backends, writeQuorum: 'ALL', buckets: 1 } as const;
  const crashed = [made, crash('b1'), aWhile] as const;
  const loaded = [made, load] as const;
  return {
    createTable: [made],
    dropTable: [made, { do: 'dropTable', table: 't1' }],
    alterWriteQuorum: [made, { do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ONE' }],
    load: loaded,
    beginLoad: [made, begin, { do: 'commitLoad', load: 'l1' }],
    commitLoad: [made, begin, { do: 'commitLoad', load: 'l1' }],
    abortLoad: [made, begin, { do: 'abortLoad', load: 'l1' }, { do: 'commitLoad', load: 'l1' }],
    query: [...loaded, query],
    crashBackend: crashed,
    restartBackend: [...crashed, { do: 'restartBackend', ...b1 }, aWhile],
    addBackend: [addBackend('b9'), aWhile],
    dropBackend: [{ do: 'dropBackend', ...b1 }],
    decommissionBackend: [decommission('b1')],
    cancelDecommission: [decommission('b1'), { do: 'cancelDecommission', ...b1 }],
    loseReplica: [...loaded, { do: 'loseReplica', ...place }, { do: 'readReplica', ...place }],
    compact: [...loaded, { do: 'compact', ...place }],
    setReplicaStatus: [made, markBad('b1')],
    failWrites: [made, fault('failWrites', 'b1'), load],
    failClones: [fault('failClones', 'b1')],
    stallClones: [fault('stallClones', 'b1')],
    stallPublish: [made, fault('stallPublish', 'b1'), load],
    repeatReports: [fault('repeatReports', 'b1')],
    delayReports: [fault('delayReports', 'b1')],
    loseAnswers: [fault('loseAnswers', 'b1')],
    loseVersion: [...loaded, crash('b1'), { do: 'loseVersion', ...place }, heal, { do: 'readReplica', ...place }],
    dropBackendWithoutForce: [{ do: 'dropBackendWithoutForce', ...b1 }],
    recycle: [made, { do: 'recycle', table: 't1', seconds: 1 }],
    alterReplicationNum: [made, { do: 'alterReplicationNum', table: 't1', replicationNum: 1 }],
    repairTable: [made, { do: 'repairTable', ...table }],
    cancelRepair: [made, { do: 'repairTable', ...table }, { do: 'cancelRepair', ...table }],
    beginSchemaChange: [made, { do: 'beginSchemaChange', table: 't1' }],
    endSchemaChange: [made, { do: 'beginSchemaChange', table: 't1' }, { do: 'endSchemaChange', table: 't1' }],
    failDisk: [{ do: 'failDisk', ...disk }, aWhile],
    replaceDisk: [{ do: 'failDisk', ...disk }, aWhile, { do: 'replaceDisk', ...disk }, untilStatistics],
    fillDisk: [{ do: 'fillDisk', ...disk, usedBytes: 0.875 * 2 ** 40 }, untilStatistics],
    changeLeader: [made, { do: 'repairTable', ...table }, changeLeader],
    readReplica: [...loaded, { do: 'readReplica', ...place }],
    showReplicaStatus: [made, { do: 'showReplicaStatus', ...table }],
    showReplicaDistribution: [made, { do: 'showReplicaDistribution', ...table }],
    showTablets: [made, { do: 'showTablets', ...table }],
    showBalance: [made, { do: 'showBalance', table: 't1', partition: 'p1' }],
    showTablet: [made, { do: 'showTablet', table: 't1', partition: 'p1', bucket: 0 }],
    showStatistic: [{ do: 'showStatistic' }],
    showProc: [{ do: 'showProc', path: '/cluster_balance' }],
    setConfig: [slotsPerPath(5), aWhile],
    advance: [aWhile],
    heal: [...crashed, heal, aWhile],
  };
}

const database = { do: 'createObject', object: { kind: 'database', name: 'd1' } } as const;
const sharedTable = { kind: 'table', name: 't1', database: 'd1' } as const;
const stored = [database, { do: 'createObject', object: sharedTable }] as const;
const written = [...stored, write('l1')] as const;
const dropped = [...stored, { do: 'dropObject', object: sharedTable }] as const;
const snapshot = [snapshotsOn, { do: 'advance', seconds: 1_900 }] as const;

/** The same for each command on shared-data clusters. */
export const sharedDataTrials: Readonly<Record<SnapshotCommand['do'], readonly Command[]>> = {
  enableSnapshots: snapshot,
  alterSnapshotInterval: [snapshotsOn, { do: 'alterSnapshotInterval', interval: { value: 2, unit: 'HOUR' } }],
  showSnapshotStatus: [{ do: 'showSnapshotStatus' }],
  addNode: [{ do: 'addNode', role: 'computeNode', host: 'cn9' }],
  disableSnapshots: [...snapshot, snapshotsOff],
  createSnapshot: [{ do: 'createSnapshot' }],
  createVolume: [{ do: 'createVolume', volume: 'v3', location: 's3://bucket/v3' }],
  alterVolume: [{ do: 'alterVolume', volume: 'v2', comment: 'tried' }],
  dropVolume: [{ do: 'dropVolume', volume: 'v2' }],
  setDefaultVolume: [{ do: 'setDefaultVolume', volume: 'v2' }],
  describeVolume: [{ do: 'describeVolume', volume: 'v2' }],
  createObject: stored,
  dropObject: dropped,
  recoverTable: [...dropped, { do: 'recoverTable', table: 't1' }],
  writeTable: written,
  readTable: [...written, { do: 'readTable', table: 't1' }],
  holdPublish: [...stored, { do: 'holdPublish', on: true }, write('l1')],
  vacuum: [...written, { do: 'vacuum', full: false }],
  eraseRecycleBin: [...dropped, { do: 'eraseRecycleBin' }],
  checkpoint: [{ do: 'checkpoint' }],
  failStore: [{ do: 'failStore', request: 'put', nth: 1 }, ...snapshot],
  breakStore: [{ do: 'breakStore', on: true }, ...snapshot],
  damageSnapshot: [...snapshot, { do: 'damageSnapshot', job: 1, part: 'feImage', how: 'remove' }],
  copyVolume: [...written, { do: 'copyVolume', volume: 'v1', location: 's3://bucket/copy' }],
  crashFrontend: [crashFrontend],
  restartFrontend: [crashFrontend, restartFrontend],
  stepClock: [{ do: 'stepClock', seconds: 3_600 }],
  restore: [...snapshot, database, restore()],
};

/** Items about tablets have no effect on a cluster with shared data. */
export const sharedSetConfigTrial: readonly Command[] = [snapshotInterval(77)];

/** What changes nothing that a client could see at once; for the time there is a trial of its own. */
export const unseenKinds: readonly CommandKind[] = [
  'compact',
  'failClones',
  'stallClones',
  'repeatReports',
  'delayReports',
  'loseAnswers',
  'recycle',
  'advance',
  'vacuum',
  'checkpoint',
  'copyVolume',
  'stepClock',
];

/** Whether a kind of command is one on tablets. */
export function isTabletKind(kind: CommandKind): kind is AnyTabletCommand['do'] {
  return !Object.hasOwn(sharedDataTrials, kind);
}
