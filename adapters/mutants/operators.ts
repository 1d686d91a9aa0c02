import { referenceRules as reference } from '../../model/replication/rules.ts';
import type { CommandKind } from '../../model/scenario.ts';
import { type Mutant, withFault } from './mutant.ts';

const busyKinds: ReadonlySet<CommandKind> = new Set([
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'alterReplicationNum',
  'setReplicaStatus',
  'setConfig',
  'repairTable',
  'cancelRepair',
  'addBackend',
  'dropBackend',
]);

/** Faults of what operators do to a cluster, and of what it does without telling them (R01, R04, R06, R14, R21, R22). */
export const operatorMutants: readonly Mutant[] = [
  {
    name: 'lost-data-never-noticed',
    clauses: ['R06', 'R14'],
    expected: ['DU-2'],
    story: 'A replica whose data has vanished from its disk goes on to be shown as OK.',
    source: 'https://github.com/StarRocks/starrocks/issues/1509',
    rules: withFault({ noticesLoss: () => false }),
  },
  {
    name: 'dead-backend-counted-twice',
    clauses: ['R01'],
    expected: ['DC-1'],
    story: 'A dead backend cannot be decommissioned, because it is subtracted from those that live as well.',
    source: 'https://github.com/StarRocks/starrocks/pull/37278',
    rules: withFault({ backendsLeft: (available) => available - 1 }),
  },
  {
    name: 'new-table-on-leaving-backend',
    clauses: ['R01', 'R08'],
    expected: ['DC-2'],
    story: 'The replicas of a new table are put on backends that are being decommissioned as well.',
    source: 'https://github.com/StarRocks/starrocks/pull/9473',
    rules: withFault({ takesNewTables: (backend) => backend.alive }),
  },
  {
    name: 'decommission-not-cancelled',
    clauses: ['R01', 'R14'],
    expected: ['DC-3'],
    story: 'CANCEL DECOMMISSION BACKEND is answered with success, but the backend is emptied all the same.',
    rules: withFault({ cancelsDecommission: () => false }),
  },
  {
    name: 'leaves-with-its-last-tablet',
    clauses: ['R01', 'R14'],
    expected: ['DC-4'],
    story: 'A decommissioned backend leaves the cluster while one tablet is still on it.',
    rules: withFault({ leaves: (tablets, isConfigured) => isConfigured && tablets < 2 }),
  },
  {
    name: 'emptied-backend-always-leaves',
    clauses: ['R14'],
    expected: ['DC-5'],
    story: 'An emptied backend leaves the cluster although drop_backend_after_decommission is false.',
    rules: withFault({ leaves: (tablets) => tablets === 0 }),
  },
  {
    name: 'emptied-backend-never-leaves',
    clauses: ['R14'],
    expected: ['DC-5'],
    story: 'An emptied backend stays in the cluster although drop_backend_after_decommission is true.',
    source: 'https://github.com/StarRocks/starrocks/issues/7607',
    rules: withFault({ leaves: () => false }),
  },
  {
    name: 'refuses-now-and-then',
    clauses: ['R04', 'R21'],
    expected: ['RF-3'],
    story: 'Every second statement that changes something is refused, because the system claims to be busy.',
    rules: withFault({
      turnsAway: (command, serial) =>
        busyKinds.has(command.do) && serial % 2 === 0 ? 'the system is busy' : undefined,
    }),
  },
  {
    name: 'refuses-without-a-word',
    clauses: ['R03', 'R04'],
    expected: ['RF-4'],
    story: 'A refused statement gets an error without a text.',
    rules: withFault({ reasonTold: () => '' }),
  },
  {
    name: 'bad-mark-lost-with-leader',
    clauses: ['R12', 'R22'],
    expected: ['CK-13'],
    story: 'Another leader takes the replicas that an operator has set bad for sound ones.',
    source: 'https://github.com/StarRocks/starrocks/pull/2480',
    rules: withFault({ keepsBadMarks: () => false }),
  },
  {
    name: 'decommission-lost-with-leader',
    clauses: ['R14', 'R22'],
    expected: ['CK-13'],
    story: 'Another leader does not know that a backend is being decommissioned.',
    rules: withFault({ keepsDecommissions: () => false }),
  },
  {
    name: 'hopeless-decommission-accepted',
    clauses: ['R01'],
    expected: ['DC-6'],
    story:
      'The backend that is to leave is counted among those that stay, so a decommission starts that can never end.',
    rules: withFault({ backendsLeft: (available) => available }),
  },
  {
    name: 'leaving-backend-is-no-source',
    clauses: ['R10', 'R14'],
    expected: ['SC-24'],
    story: 'Nothing is copied from a backend that is being emptied, so tablets with one replica never leave it.',
    rules: withFault({
      isSource: (replica, backend, version) =>
        backend?.decommissioned === false && reference.isSource(replica, backend, version),
    }),
  },
  {
    name: 'leaving-backend-never-emptied',
    clauses: ['R06', 'R14'],
    expected: ['SC-24'],
    story: 'The checker makes no task for replicas that only have to leave their backend.',
    rules: withFault({ needsTask: ({ status }) => status !== 'HEALTHY' && status !== 'REPLICA_RELOCATING' }),
  },
  {
    name: 'leaving-backend-not-written',
    clauses: ['R13'],
    expected: ['WQ-12'],
    story: 'Loads are refused while a backend is being emptied, although it lives.',
    source: 'https://github.com/apache/doris/pull/1138',
    rules: withFault({
      turnsAway: (command, _serial, state) =>
        command.do === 'load' && state?.backends.some(({ decommissioned }) => decommissioned)
          ? 'a backend is not available'
          : undefined,
    }),
  },
  {
    name: 'broken-disk-never-noticed',
    clauses: ['R06', 'R14'],
    expected: ['DU-2'],
    story: 'The replicas of a broken disk go on to be shown as OK.',
    rules: withFault({ noticesLoss: (backend) => backend?.disks.every(({ online }) => online) === true }),
  },
  {
    name: 'only-replica-never-marked-lost',
    clauses: ['R06'],
    expected: ['DU-2'],
    story: 'The only replica of a tablet stays OK when its data is gone, because nothing could repair it.',
    rules: withFault({ noticesLoss: (_backend, tablet) => tablet?.replicas.length !== 1 }),
  },
  {
    name: 'loss-forgotten-by-restart',
    clauses: ['R06', 'R14'],
    expected: ['DU-2'],
    story: 'A backend that restarts before it has reported lost data never reports it.',
    rules: withFault({
      changesWithRestart: ({ lost }, { id }) => ({ lost: lost.filter(({ backendId }) => backendId !== id) }),
    }),
  },
];
