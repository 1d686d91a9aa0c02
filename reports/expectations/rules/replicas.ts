import { anyOf, type Rule, same, some } from './rule.ts';

/** The rules about replicas and their versions. */
export const ofReplicas: readonly Rule[] = [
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

/** The rules about loads and queries. */
export const ofLoads: readonly Rule[] = [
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
