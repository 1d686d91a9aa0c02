import type { Edition } from '../model/profile.ts';
import type { Level } from './questions/index.ts';

/** One thing that the documents promise. */
export interface Clause {
  readonly id: string;
  /** In our own words. */
  readonly promise: string;
  readonly level: Level;
  readonly suite: 'replication' | 'operations' | 'balancing' | 'snapshot' | 'restore';
  /** The later edition of the documents that has added it. */
  readonly edition?: Edition;
}

const texts: readonly (readonly [suite: Clause['suite'], ...promises: readonly string[]])[] = [
  [
    'replication',
    'a tablet has replication_num replicas (3 by default), each on a backend of its own',
    'a write is planned, sent to all replicas at once, published, and only then answered',
    'a write succeeds exactly when as many replicas as write_quorum asks for report success; otherwise nothing changes',
    'write_quorum is set by CREATE TABLE or ALTER TABLE, and unknown values are refused',
    'a replica that missed a write is behind until it is repaired and never counts as holding the data',
    'at regular intervals, the checker judges every replica by its version and by the health of its backend',
    'a replica whose version lags is repaired in place by an incremental clone',
    'a replica that is lost or too far behind is rebuilt by a full clone on a living backend',
    'tasks are queued, scheduled by kind of clone, and given to the backend that carries them out',
    'a clone copies from a healthy replica to the backend of the failed one, data first, then metadata',
    'after a clone redundant replicas are removed, and the repair is marked as done',
    'queries are answered while a tablet is being repaired',
    'writes succeed while enough healthy replicas for the write quorum are left',
    'every tablet that can be repaired is healthy again in the end',
  ],
  [
    'operations',
    "SHOW PROC '/statistic' counts tablets, replicas and unhealthy tablets per database and in total",
    "SHOW PROC '/statistic/<DbId>' names the unhealthy and the inconsistent tablets",
    'ADMIN SHOW REPLICA STATUS shows every replica with its status, by partition and by status',
    'SHOW TABLET FROM shows every replica of a table with its state',
    'ADMIN SHOW REPLICA DISTRIBUTION shows replicas and their share per backend',
    'SHOW TABLET <id> tells where a tablet belongs and gives the statement that lists its replicas',
    'ADMIN REPAIR TABLE raises the priority of tasks as a hint that the scheduler need not follow',
    'a repair hint ends with a leader change or by ADMIN CANCEL REPAIR TABLE',
  ],
  [
    'balancing',
    'balancing makes the copy on the less loaded backend first and then removes the one on the more loaded',
    'moves stay within one storage medium where that is possible',
    'the load of a backend comes from its disk use and its replicas, renewed every minute',
    'the two coefficients of the load score sum to 1 and follow the documented curve',
    'each scheduling round picks healthy tablets that are moved in the next one',
    'the task lists show waiting, running and ended tasks, one tablet each',
    'clone slots are per storage path, one taken at each end of a clone',
    'the number of clone slots changes at run time',
    'each disk has two more slots, which only balancing may use',
  ],
  [
    'snapshot',
    'automated snapshots exist on shared-data clusters only, are off at first and never made by hand',
    'automated snapshots are switched on with a named storage volume or the default one',
    'a snapshot follows a checkpoint, at the configured interval',
    'the name of a snapshot contains the time of its creation',
    'the metadata of a snapshot is stored under meta/image of the service, and its data stays where it is',
    'a new snapshot replaces the old one, and one is always available',
    'switching automated snapshots off removes the old snapshots',
    'information_schema.cluster_snapshots shows the snapshots that are not yet deleted',
    'information_schema.cluster_snapshot_jobs shows jobs and their states',
    'a snapshot holds every object of the cluster at one moment',
    'the data that a live snapshot needs is kept',
  ],
  [
    'restore',
    'a restore starts the leader from a snapshot, then the other FEs, then the compute nodes',
    'the path in a restore file names one snapshot, or the folder that holds all snapshots',
    'a restored cluster has the other FEs that the restore file lists, or else only the leader',
    'a restored cluster has the compute nodes that the restore file lists, or else those of the original cluster',
    'a restore file gives the new locations of storage volumes that have moved',
  ],
];

/** What the edition 4.0 adds. S20 takes the place of the default volume in S02. */
const laterTexts: typeof texts = [
  [
    'operations',
    "SHOW PROC '/cluster_balance/balance_stat' shows for each medium and type of balance whether it holds, and its moves",
    'the load statistics show whether disk use is balanced between and within backends, and otherwise its extremes',
    'the indexes of a partition, and partitions_meta, show whether its tablets are spread evenly',
  ],
  [
    'snapshot',
    'ON may name an interval; without one the configuration decides, by default 600 seconds',
    'ADMIN ALTER AUTOMATED CLUSTER SNAPSHOT changes the interval while ON',
    'ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT shows the switch, the interval, the volume, and the last and the next time',
    'ON without a name takes the built-in storage volume, and fails without it',
  ],
  ['restore', 'after a restore, followers, observers and compute nodes join by ALTER SYSTEM ADD'],
];

/** Every clause: R01 to R31 and S01 to S16, then those of the edition 4.0, R32 to R34 and S17 to S21. */
export const clauses: readonly Clause[] = numbered();

function numbered(): Clause[] {
  const counts = { R: 0, S: 0 };
  const of = (groups: typeof texts): Clause[] =>
    groups.flatMap(([suite, ...promises]) =>
      promises.map((promise) => {
        const page = suite === 'snapshot' || suite === 'restore' ? 'S' : 'R';
        counts[page] += 1;
        return { id: `${page}${String(counts[page]).padStart(2, '0')}`, promise, level: 'must', suite };
      }),
    );
  return [...of(texts), ...of(laterTexts).map((clause) => ({ ...clause, edition: '4.0' as const }))];
}
