import type { Pattern } from '../expectation.ts';
import { anyOf, type Rule, same, sets, some } from './rule.ts';

/** A clone that has begun since the command before, while its tablet has got no load. */
const newClone: Pattern = {
  LstSched: { above: 'step.sinceMs' },
  State: ['RUNNING', 'FINISHED'],
  'tablet.visibleVersion': same('tablet.was.visibleVersion'),
};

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

/** The rules about the scheduler's tasks. */
export const ofTasks: readonly Rule[] = [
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

/** The rules about the slots of storage paths. */
export const ofSlots: readonly Rule[] = [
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
