import type { DiskView } from '../../adapters/adapter.ts';
import type {
  WireBackend,
  WireLoad,
  WireObservation,
  WirePartition,
  WireReplica,
  WireSlots,
  WireTable,
  WireTablet,
  WireTask,
} from '../../adapters/stdio/wireTypes.ts';
import {
  closed,
  count,
  decimal,
  definition,
  described,
  flag,
  listOf,
  type Members,
  named,
  oneOf,
  optional,
  someOf,
  text,
} from '../../model/util/schema.ts';
import type { HintRow } from '../../model/views/replication.ts';
import { cellId, countOrNone, MANY, SOME, signed, time } from './cells.ts';

const medium = named('medium', someOf<WireTask['Medium']>(['HDD', 'SSD']));

const disk = definition<DiskView>('disk', 'A storage path of a backend.', {
  pathHash: cellId,
  medium: medium,
  totalBytes: count,
  freeBytes: count,
  online: flag,
});

const backend = definition<WireBackend>('backend', 'A backend under the name that the scenario gave it.', {
  name: text(4_096),
  id: cellId,
  alive: flag,
  decommissioned: flag,
  disks: listOf(disk, 64),
});

const replica = definition<WireReplica>('replica', 'The record of a replica.', {
  ReplicaId: cellId,
  BackendId: cellId,
  Version: countOrNone,
  LastFailedVersion: described('The newest version that it missed; -1 when it missed none.', countOrNone),
  LastSuccessVersion: countOrNone,
  IsBad: flag,
  State: described('NORMAL; CLONE while a new replica is being filled; DECOMMISSION when it is about to go.', text(64)),
  Status: someOf<WireReplica['Status']>(['OK', 'DEAD', 'VERSION_ERROR', 'SCHEMA_ERROR']),
  IsJoining: optional('Its backend runs again, but it takes no loads or queries yet.', flag),
});

const tablet = definition<WireTablet>('tablet', 'A tablet. Its id is never given to another one.', {
  id: cellId,
  replicas: described('ADMIN SHOW REPLICA STATUS, without rows for what is MISSING.', listOf(replica, SOME)),
});

const partition = definition<WirePartition>(
  'partition',
  'A partition; its tablets are in the order of their buckets.',
  {
    name: text(4_096),
    visibleVersion: count,
    replicationNum: count,
    tablets: listOf(tablet, MANY),
  },
);

const table = definition<WireTable>('table', 'A table under the name that the scenario gave it.', {
  name: text(4_096),
  replicationNum: count,
  writeQuorum: someOf<string>(['MAJORITY', 'ONE', 'ALL']),
  medium: medium,
  altering: optional('Its schema is being changed; false when left out.', flag),
  partitions: listOf(partition, SOME),
});

const priority = named('priority', oneOf(['LOW', 'NORMAL', 'HIGH', 'VERY_HIGH']));

const task = definition<WireTask>('task', 'A task of the tablet scheduler.', {
  TabletId: cellId,
  Type: oneOf(['REPAIR', 'BALANCE']),
  Medium: medium,
  Status: described(
    'What is wrong with the tablet, for example REPLICA_MISSING, VERSION_INCOMPLETE or REDUNDANT.',
    text(64),
  ),
  State: described('PENDING, RUNNING, or how it ended: FINISHED, CANCELLED, TIMEOUT, UNEXPECTED.', text(64)),
  OrigPrio: priority,
  DynmPrio: priority,
  SrcBe: cellId,
  SrcPath: cellId,
  DestBe: cellId,
  DestPath: cellId,
  Timeout: described('What the clone may take, in seconds.', count),
  Create: time,
  LstSched: time,
  LstVisit: time,
  Finished: time,
  FailedSched: optional('How often it could not be started; 0 when left out.', count),
  VisibleVer: countOrNone,
  ErrMsg: described('Why it waits, or why it ended otherwise than FINISHED.', text(65_536)),
});

const slots = definition<WireSlots>('slots', 'The clone slots of a storage path.', {
  BeId: cellId,
  PathHash: cellId,
  AvailSlots: signed,
  TotalSlots: count,
});

const hint = definition<HintRow>('hint', 'A repair hint in force.', {
  Database: cellId,
  Table: cellId,
  Partition: cellId,
  RemainingTimeMs: signed,
});

const load = definition<WireLoad>('load', 'The load of a backend on one medium.', {
  BeId: cellId,
  Available: flag,
  UsedCapacity: countOrNone,
  Capacity: countOrNone,
  UsedPercent: decimal(),
  ReplicaNum: countOrNone,
  CapCoeff: decimal(),
  ReplCoeff: decimal(),
  Score: decimal(),
  Class: oneOf(['LOW', 'MID', 'HIGH', 'INIT']),
});

/** What a program shows of a cluster with replicated tablets. A cluster with shared data leaves all of it out. */
export const shownTablets: Members<Partial<Omit<WireObservation, 'nowMs'>>> = {
  backends: optional("SHOW PROC '/backends'.", listOf(backend, SOME)),
  tables: optional('All tables in the order of their creation.', listOf(table, SOME)),
  pending: optional("SHOW PROC '/cluster_balance/pending_tablets'.", listOf(task, MANY)),
  running: optional("SHOW PROC '/cluster_balance/running_tablets'.", listOf(task, MANY)),
  history: optional(
    "SHOW PROC '/cluster_balance/history_tablets', the newest last: 1,000 are enough.",
    listOf(task, MANY),
  ),
  scheduled: optional('Ids of the tablets that have a task, as the scheduler itself keeps them.', listOf(cellId, MANY)),
  slots: optional("SHOW PROC '/cluster_balance/working_slots'.", listOf(slots, MANY)),
  hints: optional("SHOW PROC '/cluster_balance/priority_repair'; none when left out.", listOf(hint, MANY)),
  load: optional(
    "SHOW PROC '/cluster_balance/cluster_load_stat/<medium>'; none when left out.",
    closed<NonNullable<WireObservation['load']>>({
      HDD: optional(listOf(load, SOME)),
      SSD: optional(listOf(load, SOME)),
    }),
  ),
};
