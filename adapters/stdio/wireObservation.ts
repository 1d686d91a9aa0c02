import { at } from '../../model/util/vector.ts';
import type { LoadRow, ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import type { Observation, TableView } from '../adapter.ts';
import type { WireObservation, WireReplica, WireShown, WireTable, WireTask } from './wireTypes.ts';

/** An observation of either kind of cluster as a program shows it. */
export function wireShown(observation: Observation, history: readonly TaskRow[]): WireShown {
  const { nowMs, sharedData } = observation;
  if (sharedData === undefined) return wireObservation(observation, history);
  const { data, ...listing } = sharedData.bucket;
  return { nowMs, sharedData: { ...sharedData, bucket: { ...listing, data: Object.fromEntries(data) } } };
}

/**
 * An observation of replicated tablets as a program shows it.
 *
 * @param history all tasks that have ended.
 */
export function wireObservation(observation: Observation, history: readonly TaskRow[]): WireObservation {
  const { nowMs, backends, pending, running, scheduled, slots, hints, load } = observation;
  return {
    nowMs,
    backends: backends.map(({ freeBytes: _freeBytes, ...backend }) => backend),
    tables: observation.tables.map((table) => wireTable(observation, table)),
    pending: pending.map(wireTask),
    running: running.map(wireTask),
    history: history.map(wireTask),
    scheduled,
    slots: slots.map(({ AvgRate: _rate, ...row }) => row),
    hints,
    load: { HDD: load.HDD.map(wireLoad), SSD: load.SSD.map(wireLoad) },
  };
}

function wireTable({ tablets }: Observation, { partitions, ...table }: TableView): WireTable {
  return {
    ...table,
    partitions: partitions.map(({ first, buckets, ...partition }) => ({
      ...partition,
      tablets: Array.from({ length: buckets }, (_, bucket) => {
        const tablet = at(tablets, first + bucket);
        return { id: tablet?.tabletId ?? '', replicas: (tablet?.replicas ?? []).map(wireReplica) };
      }),
    })),
  };
}

function wireReplica(row: ReplicaStatusRow): WireReplica {
  const { ReplicaId, BackendId, Version, LastFailedVersion, LastSuccessVersion, IsBad, State, Status } = row;
  const isBad = IsBad === 'true';
  return { ReplicaId, BackendId, Version, LastFailedVersion, LastSuccessVersion, IsBad: isBad, State, Status };
}

function wireTask(row: TaskRow): WireTask {
  const { Rate: _r, FailedRunning: _f, LstAdjPrio: _a, VisibleVerHash: _v, CmtVer: _c, CmtVerHash: _h, ...task } = row;
  return task;
}

function wireLoad({ Cluster: _cluster, BackendDiskBalanceStat: _stat, ...row }: LoadRow) {
  return row;
}
