import { isDeepStrictEqual } from 'node:util';
import { plainDisk } from '../../model/plainCluster.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { snapshotParts } from '../../model/snapshot/commands.ts';
import type { Match, Pattern } from './expectation.ts';
import { restingAt, snapshotRestIn } from './rest.ts';

/** Rows that no sound system shows after any command, wherever it has put its replicas and however quick it is. */
export interface Invariant {
  /** What such a row means. */
  readonly wrong: string;
  /** One of the views of `links.ts`. */
  readonly view: string;
  readonly where: Pattern;
  /** The property that demands the same, and allows no more. */
  readonly property: string;
  /** It begins to hold after so many commands of its case. */
  readonly from?: number;
  /** It holds for so many commands of its case; for all when absent. */
  readonly until?: number;
}

/** An invariant, and what in a scenario ends it. */
type Rule = readonly [
  property: string,
  wrong: string,
  view: string,
  where: Pattern,
  endsAt?: (command: Command, scenario: Scenario) => boolean,
];

const some: Match = { min: 1 };
const same = (column: string): Match => ({ not: { unlike: column } });
const anyOf =
  (...kinds: readonly Command['do'][]) =>
  (command: Command): boolean =>
    kinds.includes(command.do);
const sets = (item: RegExp) => (command: Command) => command.do === 'setConfig' && item.test(command.name);

/** No view says which disk holds a replica, or whether a system counts a broken one. */
function blursStatistics(command: Command, { topology }: Scenario): boolean {
  const hasSsd = topology.backends.some(({ disks }) => disks.some(({ medium }) => medium !== 'HDD'));
  const asksForSsd = command.do === 'createTable' && command.medium === 'SSD';
  return hasSsd || asksForSsd || anyOf('failDisk', 'dropTable')(command) || sets(/high_water/)(command);
}

/** Numbers of replicas say what can be moved only while all tablets weigh alike, all disks are alike, and nothing is lost for good. */
function blursBalance(command: Command, { topology, commands }: Scenario): boolean {
  const [table, ...others] = commands.filter((each) => each.do === 'createTable');
  const plain = { ...plainDisk, medium: table?.medium ?? plainDisk.medium };
  const isPlain = topology.backends.every(({ disks }) => isDeepStrictEqual(disks, [plain]));
  if (!isPlain || others.length > 0) return true;
  if (command.do === 'load') return command.partitions.length !== table?.partitions.length;
  const faults = anyOf(
    'crashBackend',
    'restartBackend',
    'failWrites',
    'failClones',
    'stallClones',
    'changeLeader',
    'heal',
  );
  return !faults(command) && !anyOf('createTable', 'query', 'advance', 'addBackend')(command);
}

/** More than the rounding of a number that is printed. */
const tolerance = (value: number): Match => ({ not: { min: value - 0.01, max: value + 0.01 } });

/** A clone that has begun since the command before, while its tablet has got no load. */
const newClone: Pattern = {
  LstSched: { above: 'step.sinceMs' },
  State: ['RUNNING', 'FINISHED'],
  'tablet.visibleVersion': same('tablet.was.visibleVersion'),
};

const ofReplicas: readonly Rule[] = [
  ['SC-11', 'a backend has two replicas of a tablet', 'tablets', { doubled: some }],
  ['WQ-8', 'a visible version has gone down', 'tablets', { 'was.visibleVersion': { above: 'visibleVersion' } }],
  [
    'RF-2',
    'a refused command has changed a version',
    'tablets',
    { 'step.kind': 'refused', visibleVersion: { unlike: 'was.visibleVersion' } },
  ],
  [
    'SQL-5',
    'a replica that lags is OK',
    'replicas',
    { Status: 'OK', State: 'NORMAL', visibleVersion: { above: 'Version' } },
  ],
  ['SQL-5', 'a bad replica is OK', 'replicas', { Status: 'OK', IsBad: true }],
  ['SQL-5', 'the replica of a dead backend is OK', 'replicas', { Status: 'OK', 'backend.alive': false }],
  [
    'SC-27',
    'a complete replica was removed that its tablet needs',
    'removed',
    {
      ...{ 'step.do': 'advance', healthy: true, 'backend.alive': true, 'backend.decommissioned': false },
      ...{ 'tablet.replicationNum': { above: 'tablet.complete' }, 'tablet.was.healthy': { above: 'tablet.complete' } },
      'tablet.visibleVersion': same('visibleVersion'),
    },
    anyOf('loseReplica', 'failDisk'),
  ],
];

const ofLoads: readonly Rule[] = [
  ['DU-1', 'a query lacks a load that was acknowledged', 'reads', { lost: some }],
  ['WQ-6', 'a query shows a load that has failed or is still open', 'reads', { unaccepted: some }],
  [
    'WQ-3',
    'a load is visible that no replica holds',
    'tablets',
    { 'step.kind': 'loaded', visibleVersion: { above: 'was.visibleVersion' }, complete: 0 },
    anyOf('setReplicaStatus', 'loseReplica', 'failDisk', 'dropBackend'),
  ],
];

/** A tablet that has a source, and enough backends for its replicas. */
const repairable: Pattern = { healthy: some, homes: { not: { below: 'replicationNum' } } };

/** These hold once all faults have long been over. */
const ofRest: readonly Rule[] = [
  ['SC-24', 'a tablet was not repaired', 'tablets', { ...repairable, staying: { below: 'replicationNum' } }],
  [
    'SC-24',
    'a tablet keeps a replica too many',
    'tablets',
    { ...repairable, moves: 0, replicas: { above: 'replicationNum' } },
  ],
  [
    'LB-19',
    'the load is clearly uneven, and nothing is moved',
    'statistics',
    { Available: true, Class: 'HIGH', takers: some, work: 0 },
    blursBalance,
  ],
];

/** After these a copy that a move has made may rightly be the one that goes. */
const spoilsMoves = anyOf(
  ...(['crashBackend', 'dropBackend', 'decommissionBackend', 'loseReplica', 'failDisk', 'setReplicaStatus'] as const),
  ...(['alterReplicationNum', 'changeLeader', 'beginLoad', 'stallPublish', 'failWrites', 'failClones'] as const),
);

const ofTaskRows: readonly Rule[] = [
  ...['pending', 'clones'].map(
    (view): Rule => ['SQL-24', 'a task was visited before it was made', view, { Create: { above: 'LstVisit' } }],
  ),
  ['SQL-24', 'an idle scheduler visits no waiting task', 'pending', { Type: 'REPAIR', unvisitedMs: { min: 600_000 } }],
  ['SQL-24', 'a task was scheduled after its last visit', 'clones', { LstSched: { above: 'LstVisit' } }],
  ...['LstSched', 'LstVisit', 'VisibleVer'].map(
    (column): Rule => ['SQL-24', `a running task has no ${column}`, 'running', { [column]: { not: { min: 0 } } }],
  ),
  [
    'SQL-24',
    'a repair without a source does not say why it waits',
    'pending',
    {
      ...{ Status: ['REPLICA_MISSING', 'VERSION_INCOMPLETE'], LstVisit: { above: 'step.sinceMs' }, ErrMsg: '' },
      ...{ 'tablet.living': 0, 'tablet.was.living': 0 },
    },
  ],
];

const ofTasks: readonly Rule[] = [
  ...ofTaskRows,
  [
    'CL-6',
    'a clone has finished below its version',
    'history',
    {
      State: 'FINISHED',
      Finished: { above: 'step.sinceMs' },
      'destination.was.State': 'NORMAL',
      VisibleVer: { above: 'destination.Version' },
    },
    anyOf('loseReplica', 'failDisk'),
  ],
  ['SC-1', 'a task is in the wrong list', 'pending', { State: { not: 'PENDING' } }],
  ['SC-1', 'a task is in the wrong list', 'running', { State: { not: 'RUNNING' } }],
  ['SQL-15', 'a task in the history has not ended', 'history', { State: ['PENDING', 'RUNNING'] }],
  ['SC-7', 'a task has finished at no time', 'history', { State: 'FINISHED', Finished: { not: { min: 0 } } }],
  ['SC-8', 'a task has failed without a reason', 'history', { State: { not: 'FINISHED' }, ErrMsg: '' }],
  [
    'SC-9',
    'a clone runs long after its timeout',
    'running',
    { Timeout: some, overdueMs: { min: 120_000 } },
    sets(/timeout/),
  ],
  [
    'SC-14',
    'a replica is repaired from itself',
    'running',
    { Type: 'REPAIR', 'source.Version': { min: 0 }, SrcBe: same('DestBe') },
  ],
  [
    'SC-13',
    'a clone copies from a replica that lags',
    'clones',
    { ...newClone, 'source.was.visibleVersion': { above: 'source.Version' }, 'source.was.State': 'NORMAL' },
  ],
  [
    'SC-13',
    'a clone copies from a bad replica',
    'clones',
    { ...newClone, 'source.IsBad': true, 'source.was.IsBad': true },
  ],
  [
    'SC-13',
    'a clone copies from a dead backend',
    'clones',
    { ...newClone, 'source.backend.alive': false, 'source.backend.was.alive': false },
  ],
  [
    'SC-11',
    'a clone goes to a dead backend',
    'running',
    { ...newClone, 'backend.alive': false, 'backend.was.alive': false },
  ],
  [
    'SC-22',
    'an unhealthy tablet is moved',
    'running',
    {
      ...{ ...newClone, Type: 'BALANCE', Create: { above: 'step.sinceMs' } },
      ...{
        'tablet.replicationNum': { above: 'tablet.healthy' },
        'tablet.was.replicationNum': { above: 'tablet.was.healthy' },
      },
    },
  ],
  [
    'LB-18',
    'a move has lost its new copy and kept the old one',
    'history',
    {
      ...{ Type: 'BALANCE', State: 'FINISHED', Create: { above: 'step.sinceMs' }, 'tablet.moves': 1 },
      ...{ 'source.was.healthy': true, 'destination.healthy': { not: [true, false] } },
      'tablet.was.replicas': same('tablet.replicationNum'),
    },
    spoilsMoves,
  ],
];

const ofSlots: readonly Rule[] = [
  ['SL-2', 'more slots are taken than repairs use the path', 'slots', { used: { above: 'repairs' } }],
  [
    'SL-2',
    'a repair has taken no slot, or one was freed twice',
    'slots',
    { repairs: { above: 'used' }, AvailSlots: some },
  ],
  [
    'SL-1',
    'a repair has begun on a path without a free slot',
    'slots',
    { repairs: { above: 'was.repairs' }, 'was.TotalSlots': same('TotalSlots'), TotalSlots: { below: 'repairs' } },
  ],
  ['SL-9', 'more moves use a path than balancing has slots', 'slots', { moves: { min: 3 } }],
];

const ofStatistics: readonly Rule[] = [
  [
    'LB-23',
    'the statistics show room that the disks do not have',
    'statistics',
    { restMs: { min: 300_000 }, Available: true, extraRoom: { min: 0.01 } },
    anyOf('failDisk'),
  ],
  [
    'LB-6',
    'a backend with clearly more load has no higher score',
    'statistics',
    { Available: true, ReplCoeff: { min: 0.25 }, underrated: some },
  ],
  ['LB-20', 'the coefficients do not sum to 1', 'statistics', { coefficients: tolerance(1) }, blursStatistics],
  [
    'LB-20',
    'the coefficient of the capacity is off its curve',
    'statistics',
    // A system may declare another mark from which it is 1.
    { offCurve: tolerance(0), CapCoeff: { max: 0.99 } },
    blursStatistics,
  ],
  [
    'LB-17',
    'the statistics count other replicas than there are',
    'statistics',
    { restMs: { min: 300_000 }, Available: true, ReplicaNum: { unlike: 'replicas' } },
    blursStatistics,
  ],
];

/** After these the jobs are other ones, or the kit itself has changed what the bucket shows. */
const replacesJobs = anyOf('restore', 'damageSnapshot', 'copyVolume', 'createVolume', 'dropVolume', 'stepClock');
const givesUp = (command: Command): boolean => command.do === 'disableSnapshots' || replacesJobs(command);
const done = ['FINISHED', 'EXPIRED', 'DELETED'];

/** Only the files of StarRocks' own layout are named after journal ids. Their order is open. */
const usualLayout: Match = snapshotParts.map((_, nth) => ({ with: { [`${nth}.path`]: 'VERSION' } }));

const ofJobs: readonly Rule[] = [
  [
    'SJ-1',
    'a job that had finished has gone back or failed',
    'jobs',
    { 'was.STATE': done, STATE: { not: done } },
    replacesJobs,
  ],
  [
    'SJ-1',
    'a job has come back',
    'jobs',
    { 'was.STATE': ['EXPIRED', 'DELETED', 'ERROR'], STATE: 'FINISHED' },
    replacesJobs,
  ],
  ['SJ-4', 'a job has finished at no time', 'jobs', { STATE: done, FINISHED_TIME: { not: { min: 0 } } }, replacesJobs],
  ['SJ-4', 'a finish time has changed', 'jobs', { FINISHED_TIME: { unlike: 'was.FINISHED_TIME' } }, replacesJobs],
  [
    'SJ-5',
    'a job has finished before it was created',
    'jobs',
    { CREATED_TIME: { above: 'FINISHED_TIME' } },
    replacesJobs,
  ],
  ['SJ-6', 'a job has failed without a reason', 'jobs', { STATE: 'ERROR', ERROR_MESSAGE: '' }],
  [
    'SJ-9',
    'files of a deleted snapshot are there',
    'jobs',
    { STATE: 'DELETED', 'folder.isIntact': [true, false] },
    replacesJobs,
  ],
  [
    'SN-6',
    'a snapshot is listed that is unfinished or gone',
    'jobs',
    { listed: true, STATE: { not: ['FINISHED', 'EXPIRED'] } },
    replacesJobs,
  ],
  ['SN-6', 'the newest snapshot is not listed', 'jobs', { newest: true, listed: false }, givesUp],
  ['SP-3', 'the newest snapshot is not whole', 'jobs', { newest: true, 'folder.isIntact': { not: true } }, givesUp],
  [
    'SP-8',
    'the files of a finished snapshot have changed',
    'jobs',
    { newest: true, 'was.newest': true, 'folder.files': { unlike: 'was.folder.files' } },
    givesUp,
  ],
  [
    'SN-5',
    'an old snapshot stays beside the newest',
    'jobs',
    {
      STATE: ['FINISHED', 'EXPIRED'],
      'folder.isIntact': true,
      newest: false,
      finishedJobs: some,
      restMs: { min: 300_000 },
    },
    (command) => givesUp(command) || anyOf('failStore', 'breakStore', 'crashFrontend', 'changeLeader')(command),
  ],
  ...Object.entries({ feJournalId: 'FE_JOURNAL_ID', starmgrJournalId: 'STARMGR_JOURNAL_ID' }).map(
    ([id, column]): Rule => [
      'SP-3',
      `an image is not that of the listed ${column}`,
      'jobs',
      { newest: true, 'folder.files': usualLayout, [`folder.${id}`]: { unlike: `snapshot.${column}` } },
      givesUp,
    ],
  ),
  ['SJ-10', 'a snapshot was given up without a successor', 'jobs', { 'was.newest': true, finishedJobs: 0 }, givesUp],
];

const hasFiles: Pattern = { STATE: done, 'folder.isIntact': [true, false] };
const isOld: Pattern = { CREATED_TIME: { below: 'step.sinceMs' } };

/** These hold after some intervals without faults, whatever came before. */
const ofRestWhileOn: readonly Rule[] = [
  ['SN-1', 'no new snapshot was finished', 'jobs', { restMs: { min: 4_000_000 } }],
  ['SN-6', 'the newest snapshot is not listed', 'jobs', { newest: true, listed: false }],
  ['SP-3', 'the newest snapshot is not whole', 'jobs', { newest: true, 'folder.isIntact': { not: true } }],
  ['SP-7', 'files of a replaced snapshot stay', 'jobs', { ...isOld, ...hasFiles }],
  ['SN-4', 'a replaced snapshot stays listed', 'jobs', { ...isOld, listed: true }],
];

/** These hold long after OFF. */
const ofRestWhileOff: readonly Rule[] = [
  ['SN-8', 'files of a snapshot stay after OFF', 'jobs', hasFiles],
  ['SN-8', 'a snapshot stays listed after OFF', 'jobs', { listed: true }],
  ['SN-11', 'a job has begun while OFF', 'jobs', { CREATED_TIME: { above: 'step.sinceMs' } }],
];

/** The invariants of a scenario, each for as long as nothing happens there that might excuse a system. */
export function invariantsOf(scenario: Scenario): readonly Invariant[] {
  const { topology, commands } = scenario;
  const rules =
    topology.sharedData === undefined ? [ofReplicas, ofLoads, ofTasks, ofSlots, ofStatistics].flat() : ofJobs;
  const lasting = rules.flatMap(([property, wrong, view, where, endsAt]) => {
    const until = commands.findIndex((command) => endsAt?.(command, scenario));
    return until === 0 ? [] : [{ wrong, view, where, property, ...(until < 0 ? {} : { until }) }];
  });
  const after = (from: number | undefined, resting: readonly Rule[]): readonly Invariant[] =>
    resting
      .filter(([, , , , endsAt]) => !commands.some((command) => endsAt?.(command, scenario)))
      .flatMap(([property, wrong, view, where]) =>
        from === undefined ? [] : [{ wrong, view, where, property, from, until: from + 1 }],
      );
  if (topology.sharedData === undefined) return [...lasting, ...after(restingAt(scenario), ofRest)];
  const waits = snapshotRestIn(scenario);
  return [...lasting, ...after(waits?.on, ofRestWhileOn), ...after(waits?.off, ofRestWhileOff)];
}
