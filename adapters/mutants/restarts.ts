import type { Partition, State } from '../../model/replication/state.ts';
import { type Mutant, withFault, withSnapshotFault } from './mutant.ts';

function withPartitions(
  { tables }: State,
  change: (partition: Partition, ofTable: number) => Partial<Partition>,
): Partial<State> {
  return {
    tables: tables.map((table) => ({
      ...table,
      partitions: table.partitions.map((partition) => ({ ...partition, ...change(partition, table.replicationNum) })),
    })),
  };
}

/** Faults that show after an ordinary restart or a change of leader (R22, S10). */
export const restartMutants: readonly Mutant[] = [
  {
    name: 'quorum-lost-with-leader',
    clauses: ['R04', 'R22'],
    expected: ['CK-13'],
    story: 'A table property is not replayed: under the next leader every write_quorum is MAJORITY.',
    source: 'https://github.com/StarRocks/starrocks/pull/40062',
    rules: withFault({
      changesWithLeader: ({ tables }) => ({ tables: tables.map((table) => ({ ...table, writeQuorum: 'MAJORITY' })) }),
    }),
  },
  {
    name: 'partition-number-lost-with-leader',
    clauses: ['R01', 'R22'],
    expected: ['CK-13'],
    story: 'Under the next leader every partition has the replication_num of its table again.',
    rules: withFault({
      changesWithLeader: (state) => withPartitions(state, (_partition, replicationNum) => ({ replicationNum })),
    }),
  },
  {
    name: 'last-load-lost-with-leader',
    clauses: ['R02', 'R22'],
    expected: ['WQ-8'],
    story: 'The next leader has not replayed the last publication, and shows the version before it.',
    rules: withFault({
      changesWithLeader: (state) =>
        withPartitions(state, ({ visibleVersion }) => ({ visibleVersion: Math.max(1, visibleVersion - 1) })),
    }),
  },
  {
    name: 'committed-load-lost-with-leader',
    clauses: ['R02', 'R22'],
    expected: ['WQ-16', 'WQ-21'],
    corePromise: 'CP-3',
    story: 'The next leader never publishes what the one before it has committed.',
    rules: withFault({ changesWithLeader: () => ({ loads: [] }) }),
  },
  {
    name: 'dead-backend-lost-with-leader',
    clauses: ['R22'],
    expected: ['CK-13'],
    story: 'The next leader knows only the backends that answer its first heartbeat.',
    rules: withFault({
      changesWithLeader: ({ backends }) => ({ backends: backends.filter(({ running }) => running) }),
    }),
  },
  {
    name: 'slots-kept-by-former-leader',
    clauses: ['R22', 'R29'],
    expected: ['SL-4', 'SL-2'],
    story: 'The clones of the former leader are forgotten, but their slots stay taken.',
    rules: withFault({ changesWithLeader: (_state, { slots }) => ({ slots }) }),
  },
  {
    name: 'slot-number-lost-with-leader',
    clauses: ['R22', 'R30'],
    expected: ['SL-7'],
    story: 'A new number of slots reaches the leader alone, and the next one goes back to the default.',
    rules: withFault({
      changesWithLeader: ({ config, profile }) => ({ config: { ...config, slotsPerPath: profile.slotsPerPath } }),
    }),
  },
  {
    name: 'finished-clone-lost-with-leader',
    clauses: ['R11', 'R22'],
    expected: ['CK-13'],
    story: 'The replica that a clone has made is not journaled, so the next leader does not know it.',
    rules: withFault({
      replicaOfNewLeader: (replica, { history }) =>
        history.some(({ replicaId, clone }) => replicaId === replica.id && clone === 'full') ? undefined : replica,
    }),
  },
  {
    name: 'unfinished-clone-finished-by-leader',
    clauses: ['R10', 'R22'],
    expected: ['CK-13'],
    story: 'The next leader takes a copy that was still being made for an ordinary replica.',
    rules: withFault({
      dropsOrphans: () => false,
      replicaOfNewLeader: (replica) => (replica.state === 'CLONE' ? { ...replica, state: 'NORMAL' } : replica),
    }),
  },
  {
    name: 'unfinished-clone-outlives-leader',
    clauses: ['R14', 'R22'],
    expected: ['CK-8', 'SC-24'],
    story: 'The next leader neither finishes nor removes an unfinished copy, which blocks the only free backend.',
    rules: withFault({ dropsOrphans: () => false }),
  },
  {
    name: 'new-copy-removed-by-next-leader',
    clauses: ['R22', 'R23'],
    expected: ['LB-21'],
    story: 'When the leader changes in the middle of a move, the next one removes the new copy.',
    rules: withFault({
      changesWithLeader: (_state, { history, moved }) => ({
        moved: new Map(
          history.filter(({ ordinal }) => moved.has(ordinal)).map(({ ordinal, replicaId }) => [ordinal, replicaId]),
        ),
      }),
    }),
  },
  {
    name: 'bad-mark-lost-with-restart',
    clauses: ['R12', 'R17'],
    expected: ['CK-13'],
    story: 'The first report of a restarted backend clears the bad marks that an operator has set.',
    source: 'https://github.com/StarRocks/starrocks/pull/2480',
    rules: withFault({
      replicaAfterRestart: (replica) =>
        replica.setBadForce ? { ...replica, bad: false, setBadForce: false } : replica,
    }),
  },
  {
    name: 'gap-lost-with-restart',
    clauses: ['R05'],
    expected: ['CL-10', 'DU-1'],
    story: 'A restarted backend is believed to hold the loads that it has missed.',
    rules: withFault({
      replicaAfterRestart: (replica) =>
        replica.lastFailedVersion > 0
          ? { ...replica, version: replica.lastFailedVersion, lastFailedVersion: -1 }
          : replica,
    }),
  },
  {
    name: 'decommission-lost-with-restart',
    clauses: ['R14'],
    expected: ['CK-13'],
    story: 'A backend that restarts while it is being emptied registers as an ordinary one.',
    rules: withFault({
      changesWithRestart: ({ backends }, { id }) => ({
        backends: backends.map((backend) => (backend.id === id ? { ...backend, decommissioned: false } : backend)),
      }),
    }),
  },
  {
    name: 'slots-freed-by-restart',
    clauses: ['R29'],
    expected: ['SL-2', 'SL-3'],
    story: 'When a backend restarts, all slots are free again although clones still run.',
    rules: withFault({
      changesWithRestart: ({ slots }) => ({
        slots: new Map([...slots].map(([path, { total }]) => [path, { total, available: total }])),
      }),
    }),
  },
  {
    name: 'users-lost-with-restart',
    clauses: ['S10'],
    expected: ['SN-21'],
    story: 'Users who were created after the last checkpoint are gone after a restart.',
    ...withSnapshotFault({ metaOfNewLeader: (meta, image) => ({ ...meta, users: image.users }) }),
  },
  {
    name: 'grants-lost-with-restart',
    clauses: ['S10'],
    expected: ['SN-21'],
    story: 'Privileges are stored, but a restarted FE does not load them.',
    source: 'https://github.com/apache/doris/pull/40260',
    ...withSnapshotFault({ metaOfNewLeader: (meta) => ({ ...meta, grants: [] }) }),
  },
  {
    name: 'compute-nodes-lost-with-restart',
    clauses: ['S10'],
    expected: ['SN-21'],
    story: 'A restarted leader knows none of the compute nodes.',
    source: 'https://github.com/StarRocks/starrocks/issues/60450',
    ...withSnapshotFault({ metaOfNewLeader: (meta) => ({ ...meta, computeNodes: [] }) }),
  },
  {
    name: 'frontend-doubled-by-restart',
    clauses: ['S10'],
    expected: ['SN-21'],
    story: 'A restarted FE joins the cluster a second time.',
    source: 'https://github.com/StarRocks/starrocks/issues/18834',
    ...withSnapshotFault({
      metaOfNewLeader: (meta) => ({ ...meta, frontends: [...meta.frontends, ...meta.frontends.slice(-1)] }),
    }),
  },
  {
    name: 'tables-lost-with-restart',
    clauses: ['S10'],
    expected: ['SN-21'],
    story: 'Tables that were created after the last checkpoint are gone after a restart.',
    ...withSnapshotFault({
      metaOfNewLeader: (meta, image) => ({ ...meta, tables: meta.tables.filter(({ id }) => id < image.nextId) }),
    }),
  },
  {
    name: 'rows-lost-with-restart',
    clauses: ['S10'],
    expected: ['SN-21'],
    story: 'After a restart, tables are at the versions of the last checkpoint.',
    ...withSnapshotFault({
      metaOfNewLeader: (meta, image) => ({
        ...meta,
        tables: meta.tables.map((table) => image.tables.find(({ id }) => id === table.id) ?? table),
      }),
    }),
  },
  {
    name: 'default-volume-lost-with-restart',
    clauses: ['S10'],
    expected: ['SN-21'],
    story: 'After a restart, the first storage volume is the default again.',
    ...withSnapshotFault({
      metaOfNewLeader: (meta) => ({
        ...meta,
        volumes: meta.volumes.map((volume, nth) => ({ ...volume, isDefault: nth === 0 })),
      }),
    }),
  },
];
