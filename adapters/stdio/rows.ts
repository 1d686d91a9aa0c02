import type { HintRow, LoadRow, ReplicaStatusRow, SlotsRow, TaskRow } from '../../model/views/replication.ts';
import type { DiskView } from '../adapter.ts';
import type { WireLoad, WireReplica, WireSlots, WireTask } from './wireTypes.ts';

// Columns are named one by one. Such rows are made and read several times as fast as those from a spread.

/** The row of a task, with the columns that nobody judges. */
export function taskRow(task: WireTask): TaskRow {
  return {
    TabletId: task.TabletId,
    Type: task.Type,
    Medium: task.Medium,
    Status: task.Status,
    State: task.State,
    OrigPrio: task.OrigPrio,
    DynmPrio: task.DynmPrio,
    SrcBe: task.SrcBe,
    SrcPath: task.SrcPath,
    DestBe: task.DestBe,
    DestPath: task.DestPath,
    Timeout: task.Timeout,
    Create: task.Create,
    LstSched: task.LstSched,
    LstVisit: task.LstVisit,
    Finished: task.Finished,
    Rate: '',
    FailedSched: task.FailedSched ?? 0,
    FailedRunning: -1,
    LstAdjPrio: null,
    VisibleVer: task.VisibleVer,
    VisibleVerHash: -1,
    CmtVer: -1,
    CmtVerHash: -1,
    ErrMsg: task.ErrMsg,
  };
}

/** The row of a replica, with what follows from its tablet. */
export function replicaRow(replica: WireReplica, TabletId: string, CommittedVersion: number): ReplicaStatusRow {
  return {
    TabletId,
    ReplicaId: replica.ReplicaId,
    BackendId: replica.BackendId,
    Version: replica.Version,
    LastFailedVersion: replica.LastFailedVersion,
    LastSuccessVersion: replica.LastSuccessVersion,
    CommittedVersion,
    SchemaHash: -1,
    VersionNum: -1,
    IsBad: String(replica.IsBad),
    IsSetBadForce: undefined,
    State: replica.State,
    Status: statusOf(replica),
  };
}

/** Whether a replica would get this row of its tablet again. */
export function hasRow(replica: WireReplica, CommittedVersion: number, row: ReplicaStatusRow | undefined): boolean {
  return (
    row?.ReplicaId === replica.ReplicaId &&
    row.BackendId === replica.BackendId &&
    row.Version === replica.Version &&
    row.LastFailedVersion === replica.LastFailedVersion &&
    row.LastSuccessVersion === replica.LastSuccessVersion &&
    row.CommittedVersion === CommittedVersion &&
    row.IsBad === String(replica.IsBad) &&
    row.State === replica.State &&
    row.Status === statusOf(replica)
  );
}

/** To a client, a replica that has not rejoined is as unavailable as a dead one. */
function statusOf({ IsJoining, Status }: WireReplica): WireReplica['Status'] {
  return IsJoining === true ? 'DEAD' : Status;
}

/** The row of a backend in the load statistics. */
export function loadRow(load: WireLoad): LoadRow {
  return {
    BeId: load.BeId,
    Cluster: '',
    Available: load.Available,
    UsedCapacity: load.UsedCapacity,
    Capacity: load.Capacity,
    UsedPercent: load.UsedPercent,
    ReplicaNum: load.ReplicaNum,
    CapCoeff: load.CapCoeff,
    ReplCoeff: load.ReplCoeff,
    Score: load.Score,
    Class: load.Class,
    BackendDiskBalanceStat: undefined,
  };
}

/** The row of a path's slots. */
export function slotsRow({ BeId, PathHash, AvailSlots, TotalSlots }: WireSlots): SlotsRow {
  return { BeId, PathHash, AvailSlots, TotalSlots, AvgRate: '' };
}

/** A copy of the row of a hint. */
export function hintRow({ Database, Table, Partition, RemainingTimeMs }: HintRow): HintRow {
  return { Database, Table, Partition, RemainingTimeMs };
}

/** A copy of a disk. */
export function diskView({ pathHash, medium, totalBytes, freeBytes, online }: DiskView): DiskView {
  return { pathHash, medium, totalBytes, freeBytes, online };
}
