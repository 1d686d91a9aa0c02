import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { concatMap, keptOf } from '../../model/util/lists.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import { backendWithId, tabletsIn } from './cluster.ts';

/** A tablet in words. */
export function describe({ tabletId, table, partition, bucket }: TabletView): string {
  return `tablet ${tabletId} (${table}.${partition}[${bucket}])`;
}

/** The record of the replica on a backend. */
export function rowOn(tablet: TabletView | undefined, backendId: string): ReplicaStatusRow | undefined {
  return tablet?.replicas.find((row) => row.BackendId === backendId);
}

/** The record of a replica by the id of that. */
export function rowWithId(tablet: TabletView | undefined, replicaId: string): ReplicaStatusRow | undefined {
  return tablet?.replicas.find((row) => row.ReplicaId === replicaId);
}

/** Whether the tablet has this replica. */
export function has(tablet: TabletView | undefined, replicaId: string): boolean {
  return rowWithId(tablet, replicaId) !== undefined;
}

/** Whether the record says that the replica holds every visible version. */
export function isComplete(row: ReplicaStatusRow, visibleVersion: number): boolean {
  return !isBad(row) && row.State !== 'CLONE' && row.LastFailedVersion < 0 && row.Version >= visibleVersion;
}

/** Whether it holds every version up to this one, whatever it has missed beyond it. */
export function holds(row: ReplicaStatusRow, version: number): boolean {
  const hasGap = row.LastFailedVersion >= 0 && row.LastFailedVersion <= version;
  return !isBad(row) && row.State !== 'CLONE' && !hasGap && row.Version >= version;
}

export function isBad(row: ReplicaStatusRow): boolean {
  return row.IsBad !== 'false' && row.IsBad.toLowerCase() === 'true';
}

export function completeRows(tablet: TabletView): readonly ReplicaStatusRow[] {
  return keptOf(tablet.replicas, (row) => isComplete(row, tablet.visibleVersion));
}

/** Whether two views of a tablet list the same replicas on the same backends. */
export function haveSameReplicas(one: TabletView | undefined, other: TabletView | undefined): boolean {
  const left = one?.replicas ?? [];
  const right = other?.replicas ?? [];
  return (
    left.length === right.length &&
    left.every((row, nth) => row.ReplicaId === right[nth]?.ReplicaId && row.BackendId === right[nth].BackendId)
  );
}

/** Whether they list replicas with the same statuses on the same backends. */
export function haveSameStatuses({ replicas: left }: TabletView, { replicas: right }: TabletView): boolean {
  return (
    left.length === right.length &&
    left.every((row, nth) => row.Status === right[nth]?.Status && row.BackendId === right[nth].BackendId)
  );
}

/** Whether nothing is wrong with a tablet: exactly its replicas, all OK, on backends that stay. */
export function isHealthy(tablet: TabletView, observation: Observation): boolean {
  return (
    tablet.missing === 0 &&
    tablet.replicas.length === tablet.replicationNum &&
    tablet.replicas.every((row) => {
      const backend = backendWithId(observation, row.BackendId);
      return row.Status === 'OK' && row.State === 'NORMAL' && backend?.alive === true && !backend.decommissioned;
    })
  );
}

/** A release calls a tablet healthy while it tolerates the silence of a backend, though the views call that replica dead. */
export function isOnlySilent(tablet: TabletView): boolean {
  const { replicas, replicationNum } = tablet;
  const isWhole = replicas.length === replicationNum && completeRows(tablet).length === replicationNum;
  return isWhole && replicas.some(({ Status }) => Status === 'DEAD');
}

/** The tablets of the partition that are not healthy. */
export function unhealthyIn(observation: Observation, table: string, partition: string): TabletView[] {
  const tablets = tabletsIn(observation, table, [partition]) ?? [];
  return tablets.filter((tablet) => !isHealthy(tablet, observation));
}

/** How many of the tablets have a replica on the backend. */
export function countOn(tablets: readonly TabletView[], backendId: string): number {
  return tablets.filter((tablet) => rowOn(tablet, backendId) !== undefined).length;
}

/** The replicas of all these tablets. */
export function rowsOf(tablets: readonly TabletView[]): ReplicaStatusRow[] {
  return concatMap(tablets, ({ replicas }) => replicas);
}
