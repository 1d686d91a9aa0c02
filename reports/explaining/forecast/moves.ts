import { plainDisk } from '../../../model/plainCluster.ts';
import { queueMoves } from '../../../model/replication/balancing/balance.ts';
import { mediums } from '../../../model/replication/decisions/clusterLoad.ts';
import type { Config } from '../../../model/replication/state.ts';
import type { Medium } from '../../../model/scenario.ts';
import { mediumNamed, type Space } from '../evidence/backends.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { grouped, has, type Row, type Sheet } from '../evidence/sheets.ts';
import { backendOf, clusterOf, diskOf, opened, type StandIn } from './cluster.ts';

/** A disk, or all disks of a backend that have one medium. */
export interface Store extends Space {
  readonly row: Row;
  readonly backendId: number;
  readonly path: string | undefined;
  readonly medium: Medium | undefined;
  readonly replicas: number;
}

/** Stands for disks of which nothing was shown. */
export const emptySpace: Space = { totalBytes: plainDisk.totalBytes, freeBytes: plainDisk.totalBytes, dataBytes: 0 };

/** What the balancer works with. */
export interface Layout {
  readonly config: Config;
  /** Of the backends that are alive and stay. */
  readonly stores: readonly Store[];
  /** No partition has two replicas on one backend. */
  readonly hasSmallPartitions: boolean;
}

/** The stores of the backends that are alive and stay, each from the most telling view: disks, load statistics, or the list of backends. */
export function storesIn({ backends, sheets, disks }: Evidence): readonly Store[] {
  const lists = [...new Map(sheets.filter(isLoadList).map((sheet) => [sheet.path, sheet])).values()];
  const loads = grouped(
    lists.flatMap(({ rows }) => rows.flatMap(loadStore)),
    ({ backendId }) => backendId,
  );
  const shown = grouped(
    disks.filter(({ isOnline, totalBytes }) => isOnline && totalBytes > 0),
    ({ backendId }) => backendId ?? 0,
  );
  const ofDisks = (backendId: number) =>
    shown.get(backendId)?.map((disk) => ({ ...disk, backendId, replicas: disk.replicas ?? 0 }));
  if (backends.length === 0)
    return loads.size > 0 ? [...loads.values()].flat() : [...shown.keys()].flatMap((id) => ofDisks(id) ?? []);
  const media = lists.flatMap((sheet) => (sheet.isWhole ? (mediumOf(sheet) ?? []) : []));
  const medium = media.length === 1 ? mediums.find((each) => each !== media[0]) : undefined;
  return backends.flatMap(({ id, alive, decommissioned, row, space, replicas, disks: own }): readonly Store[] => {
    const hasNoDisk =
      own.length > 0
        ? !shown.has(id)
        : !loads.has(id) && lists.some(({ rows }) => rows.some((each) => each.id('BeId') === id));
    if (!alive || decommissioned || hasNoDisk) return [];
    const whole =
      replicas === undefined
        ? []
        : [{ ...(space ?? emptySpace), row, backendId: id, path: undefined, medium, replicas }];
    return ofDisks(id) ?? loads.get(id) ?? whole;
  });
}

function isLoadList(sheet: Sheet): boolean {
  return has(sheet, 'BeId', 'UsedCapacity', 'Capacity', 'ReplicaNum');
}

function mediumOf({ path }: Sheet): Medium | undefined {
  return mediumNamed(path?.split('/').at(-1));
}

function loadStore(row: Row): readonly Store[] {
  const [backendId, dataBytes, totalBytes = 0, replicas = 0] = [
    row.id('BeId'),
    row.bytes('UsedCapacity'),
    row.bytes('Capacity'),
    row.id('ReplicaNum'),
  ];
  if (backendId === undefined || dataBytes === undefined || totalBytes <= 0 || row.flag('Available') === false)
    return [];
  return [
    {
      row,
      backendId,
      path: undefined,
      medium: mediumOf(row.sheet),
      totalBytes,
      dataBytes,
      freeBytes: totalBytes - dataBytes,
      replicas,
    },
  ];
}

/** The fullest store has at most so many stand-ins, and the others fewer in proportion. */
const MOST_STAND_INS = 24;

/** Whether the model's balancer picks a move in this layout. Tablets with one replica stand in for the real ones, which were not shown. */
export function picksMoves({ config, stores: all, hasSmallPartitions }: Layout): boolean {
  const stores = sampleOf(all);
  const scale = Math.max(1, ...stores.map(({ replicas }) => replicas / MOST_STAND_INS));
  const backends = [...grouped(stores, ({ backendId }) => backendId)].map(([id, own]) => ({
    ...backendOf({ id, alive: true, decommissioned: false }, 'HDD'),
    disks: own.map((store) => diskOf(id, stores.indexOf(store), withoutReplicas(store, config), store.medium ?? 'HDD')),
  }));
  return mediums.some((medium) => {
    const tablets = stores.flatMap((store, nth) =>
      (store.medium ?? 'HDD') === medium ? standInsOf(store, nth, scale, medium) : [],
    );
    const partitions = (hasSmallPartitions ? tablets.map((tablet) => [tablet]) : [tablets]).map((own) => ({
      tablets: own,
      replicationNum: 1,
      visibleVersion: 2,
      committedVersion: 2,
    }));
    const draft = opened(
      clusterOf({ ...config, maxBalancingTablets: Math.min(1, config.maxBalancingTablets) }, backends, partitions, {
        medium,
      }),
    );
    queueMoves(draft);
    return draft.state.pending.length > 0;
  });
}

const MOST_STORES = 48;

/** Of a large cluster, stores at even distances from the emptiest to the fullest. */
function sampleOf(stores: readonly Store[]): readonly Store[] {
  if (stores.length <= MOST_STORES) return stores;
  const sorted = stores.toSorted(
    (one, other) =>
      one.dataBytes / one.totalBytes - other.dataBytes / other.totalBytes || one.replicas - other.replicas,
  );
  return Array.from(
    { length: MOST_STORES },
    (_, nth) => sorted[Math.round((nth * (sorted.length - 1)) / (MOST_STORES - 1))] ?? [],
  ).flat();
}

/** Releases measure a disk by what replicas take and could take, and leave other files out (balancing.md#capacity-coefficient). */
function withoutReplicas({ totalBytes, freeBytes, dataBytes }: Store, { balanceBy }: Config): Omit<Space, 'dataBytes'> {
  const usable = freeBytes + dataBytes;
  return { totalBytes: balanceBy === 'loadScore' ? totalBytes : usable, freeBytes: usable };
}

function standInsOf(
  { backendId, replicas, dataBytes }: Store,
  nth: number,
  scale: number,
  medium: Medium,
): readonly StandIn[] {
  const length = Math.ceil(replicas / scale);
  const replica = { backendId, pathHash: `${backendId}:${nth}`, version: 2 };
  return Array.from({ length }, () => ({ replicas: [replica], medium, rowBytes: Math.floor(dataBytes / length) }));
}
