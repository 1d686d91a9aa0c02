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
import type { HintRow } from '../../model/views/replication.ts';
import { cellId, countOrNone, MANY, SOME, signed, time } from './cells.ts';
import {
  closed,
  count,
  decimal,
  described,
  flag,
  listOf,
  type Members,
  named,
  oneOf,
  optional,
  someOf,
  text,
} from './typed.ts';

const medium = named('medium', someOf<WireTask['Medium']>(['HDD', 'SSD']));

const disk = named(
  'disk',
  described(
    'A storage path of a backend.',
    closed<DiskView>({ pathHash: cellId, medium: medium, totalBytes: count, freeBytes: count, online: flag }),
  ),
);

const backend = named(
  'backend',
  described(
    'A backend under the name that the scenario gave it.',
    closed<WireBackend>({ name: text(4_096), id: cellId, alive: flag, decommissioned: flag, disks: listOf(disk, 64) }),
  ),
);

const replica = named(
  'replica',
  described(
    'The record of a replica.',
    closed<WireReplica>({
      ReplicaId: cellId,
      BackendId: cellId,
      Version: countOrNone,
      LastFailedVersion: described('The newest version that it missed; -1 when it missed none.', countOrNone),
      LastSuccessVersion: countOrNone,
      IsBad: flag,
      State: described(
        'NORMAL; CLONE while a new replica is being filled; DECOMMISSION when it is about to go.',
        text(64),
      ),
      Status: someOf<WireReplica['Status']>(['OK', 'DEAD', 'VERSION_ERROR', 'SCHEMA_ERROR']),
    }),
  ),
);

const tablet = named(
  'tablet',
  described(
    'A tablet. Its id is never given to another one.',
    closed<WireTablet>({
      id: cellId,
      replicas: described('ADMIN SHOW REPLICA STATUS, without rows for what is MISSING.', listOf(replica, SOME)),
    }),
  ),
);

const partition = named(
  'partition',
  described(
    'A partition; its tablets are in the order of their buckets.',
    closed<WirePartition>({
      name: text(4_096),
      visibleVersion: count,
      replicationNum: count,
      tablets: listOf(tablet, MANY),
    }),
  ),
);

const table = named(
  'table',
  described(
    'A table under the name that the scenario gave it.',
    closed<WireTable>({
      name: text(4_096),
      replicationNum: count,
      writeQuorum: someOf<string>(['MAJORITY', 'ONE', 'ALL']),
      medium: medium,
      altering: optional(described('Its schema is being changed; false when left out.', flag)),
      partitions: listOf(partition, SOME),
    }),
  ),
);

const priority = named('priority', oneOf(['LOW', 'NORMAL', 'HIGH', 'VERY_HIGH']));

const task = named(
  'task',
  described(
    'A task of the tablet scheduler.',
    closed<WireTask>({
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
      FailedSched: optional(described('How often it could not be started; 0 when left out.', count)),
      VisibleVer: countOrNone,
      ErrMsg: described('Why it waits, or why it ended otherwise than FINISHED.', text(65_536)),
    }),
  ),
);

const slots = named(
  'slots',
  described(
    'The clone slots of a storage path.',
    closed<WireSlots>({ BeId: cellId, PathHash: cellId, AvailSlots: signed, TotalSlots: count }),
  ),
);

const hint = named(
  'hint',
  described(
    'A repair hint in force.',
    closed<HintRow>({ Database: cellId, Table: cellId, Partition: cellId, RemainingTimeMs: signed }),
  ),
);

const load = named(
  'load',
  described(
    'The load of a backend on one medium.',
    closed<WireLoad>({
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
    }),
  ),
);

/** What a program shows of a cluster with replicated tablets. A cluster with shared data leaves all of it out. */
export const shownTablets: Members<Partial<Omit<WireObservation, 'nowMs'>>> = {
  backends: optional(described("SHOW PROC '/backends'.", listOf(backend, SOME))),
  tables: optional(described('All tables in the order of their creation.', listOf(table, SOME))),
  pending: optional(described("SHOW PROC '/cluster_balance/pending_tablets'.", listOf(task, MANY))),
  running: optional(described("SHOW PROC '/cluster_balance/running_tablets'.", listOf(task, MANY))),
  history: optional(
    described("SHOW PROC '/cluster_balance/history_tablets', the newest last: 1,000 are enough.", listOf(task, MANY)),
  ),
  scheduled: optional(
    described('Ids of the tablets that have a task, as the scheduler itself keeps them.', listOf(cellId, MANY)),
  ),
  slots: optional(described("SHOW PROC '/cluster_balance/working_slots'.", listOf(slots, MANY))),
  hints: optional(described("SHOW PROC '/cluster_balance/priority_repair'; none when left out.", listOf(hint, MANY))),
  load: optional(
    described(
      "SHOW PROC '/cluster_balance/cluster_load_stat/<medium>'; none when left out.",
      closed<NonNullable<WireObservation['load']>>({
        HDD: optional(listOf(load, SOME)),
        SSD: optional(listOf(load, SOME)),
      }),
    ),
  ),
};
