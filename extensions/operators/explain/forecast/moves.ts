import { queueMoves } from '../../../../model/balancing/balance.ts';
import { mediums } from '../../../../model/replication/decisions/clusterLoad.ts';
import type { Config } from '../../../../model/replication/state.ts';
import type { Medium } from '../../../../model/scenario.ts';
import { grouped } from '../../../../model/util/lists.ts';
import {
  type Evidence,
  type Home,
  has,
  isDiskless,
  mediumNamed,
  type Row,
  type Sheet,
  type Space,
  stays,
} from '../evidence/index.ts';
import { clusterOf, diskOf, emptySpace, opened } from './cases.ts';

/** A disk, or all disks of a backend that have one medium. */
export interface Store extends Space {
  readonly row: Row;
  readonly backendId: number;
  readonly path?: string;
  readonly medium: Medium | undefined;
  readonly replicas: number;
}

/** What the balancer works with. */
export interface Layout {
  readonly config: Config;
  /** Of the backends that are alive and stay. */
  readonly stores: readonly Store[];
  /** How many partitions there are. Each is taken to be spread as evenly as the stores allow. */
  readonly partitions: number;
  /** The tables, if every one is being altered; otherwise none. */
  readonly altered: readonly Home[];
}

/** The stores of the backends that are alive and stay, each from the most telling view: disks, load statistics, or the list of backends. */
export function storesIn({ backends, sheets, disks }: Evidence): readonly Store[] {
  const ofLoad = sheets.filter((sheet) => has(sheet, 'BeId', 'UsedCapacity', 'Capacity', 'ReplicaNum'));
  const lists = [...new Map(ofLoad.map((sheet) => [sheet.path, sheet])).values()];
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
  return backends.flatMap((backend): readonly Store[] => {
    const { id, row, space, replicas, disks: own } = backend;
    const hasNoDisk =
      own.length > 0
        ? !shown.has(id)
        : !loads.has(id) && lists.some(({ rows }) => rows.some((each) => each.id('BeId') === id));
    if (!stays(backend) || hasNoDisk || isDiskless(backend)) return [];
    const whole = { ...(space ?? emptySpace), row, backendId: id, medium };
    return ofDisks(id) ?? loads.get(id) ?? (replicas === undefined ? [] : [{ ...whole, replicas }]);
  });
}

function mediumOf({ path }: Sheet): Medium | undefined {
  return mediumNamed(path?.split('/').at(-1));
}

function loadStore(row: Row): readonly Store[] {
  const [backendId, replicas = 0] = [row.id('BeId'), row.id('ReplicaNum')];
  const [dataBytes, totalBytes = 0] = [row.bytes('UsedCapacity'), row.bytes('Capacity')];
  if (backendId === undefined || dataBytes === undefined || totalBytes <= 0 || row.flag('Available') === false)
    return [];
  const space = { totalBytes, dataBytes, freeBytes: totalBytes - dataBytes };
  return [{ ...space, row, backendId, medium: mediumOf(row.sheet), replicas }];
}

/** The fullest store has at most so many stand-ins, and the others fewer in proportion. */
const MOST_STAND_INS = 24;

/** A tablet with one replica, which stands in for some of the real ones. Those were not shown. */
interface Piece {
  readonly at: number;
  readonly bytes: number;
  readonly replicas: number;
  readonly partition: number;
}

/** Whether the model's balancer picks a move in this layout. */
export function picksMoves(layout: Layout): boolean {
  const stores = sampleOf(layout.stores);
  const pieces = piecesOf(stores, layout.partitions);
  return moved({ ...layout, stores }, pieces) !== pieces;
}

/** The balancer has done what it can after so many rounds, each with all the moves that it picks. */
const ROUNDS = 6;

/** Views round. A difference that lies right at a threshold may lie below it. */
const ROUNDING = 1.005;

/** The stores when the model's balancer has done what it surely can. */
export function balanced(layout: Layout): readonly Store[] {
  const stores = sampleOf(layout.stores);
  const { loadScoreThreshold, diskSafeThreshold } = layout.config;
  const config = {
    ...layout.config,
    loadScoreThreshold: ROUNDING * loadScoreThreshold,
    diskSafeThreshold: ROUNDING * diskSafeThreshold,
  };
  let pieces = piecesOf(stores, layout.partitions);
  for (let round = 0, before: unknown; round < ROUNDS && before !== pieces; round += 1) {
    before = pieces;
    pieces = moved({ ...layout, config, stores }, pieces);
  }
  return stores.map((store, nth) => {
    const own = pieces.filter(({ at }) => at === nth);
    return { ...withData(store, sumOf(own, 'bytes')), replicas: Math.round(sumOf(own, 'replicas')) };
  });
}

/** The pieces after one round of moves; the same list when the balancer picks none. */
function moved({ config, stores, altered }: Layout, pieces: readonly Piece[]): readonly Piece[] {
  const backends = [...grouped(stores, ({ backendId }) => backendId)].map(([id, own]) => ({
    id,
    // What replicas take comes with their stand-ins.
    disks: own.map((store) => diskOf(id, stores.indexOf(store), withData(store, 0), store.medium ?? 'HDD')),
  }));
  const replicas = stores.map(({ backendId }, at) => ({ backendId, pathHash: `${backendId}:${at}`, version: 2 }));
  const places = new Map<Piece | undefined, number>();
  for (const [medium, own] of grouped(pieces, ({ at }) => stores[at]?.medium ?? 'HDD')) {
    const groups = [...grouped(own, ({ partition }) => partition).values()];
    const partitions = groups.map((members) => ({
      tablets: members.map(({ at, bytes }) => ({ replicas: replicas.slice(at, at + 1), medium, rowBytes: bytes })),
      replicationNum: 1,
      visibleVersion: 2,
      committedVersion: 2,
    }));
    const draft = opened(clusterOf(config, backends, partitions, { medium, altering: altered.length > 0 }));
    queueMoves(draft);
    const inOrder = groups.flat();
    for (const { ordinal, destination } of draft.state.pending)
      places.set(inOrder[ordinal], Number(destination?.pathHash.split(':')[1]));
  }
  return places.size === 0 ? pieces : pieces.map((piece) => ({ ...piece, at: places.get(piece) ?? piece.at }));
}

const MOST_STORES = 48;

/** Of a large cluster, stores at even distances from the emptiest to the fullest. */
function sampleOf(stores: readonly Store[]): readonly Store[] {
  if (stores.length <= MOST_STORES) return stores;
  const sorted = stores.toSorted(
    (one, other) => dataShareOf([one]) - dataShareOf([other]) || one.replicas - other.replicas,
  );
  const distance = (sorted.length - 1) / (MOST_STORES - 1);
  return Array.from({ length: MOST_STORES }, (_, nth) => sorted[Math.round(nth * distance)] ?? []).flat();
}

/** One piece of each store is as small as a real replica: where most backends are alike, no larger one would be moved. */
function piecesOf(stores: readonly Store[], partitions: number): readonly Piece[] {
  const scale = Math.max(1, ...stores.map(({ replicas }) => replicas / MOST_STAND_INS));
  const pieces = stores.flatMap(({ replicas, dataBytes }, at) => {
    const length = Math.ceil(replicas / scale);
    return Array.from({ length }, (_, nth) => {
      const own = length === 1 ? replicas : nth === 0 ? 1 : (replicas - 1) / (length - 1);
      return { at, bytes: Math.floor((dataBytes * own) / replicas), replicas: own };
    });
  });
  return pieces.map((piece, nth) => ({ ...piece, partition: nth % Math.max(1, Math.ceil(partitions / scale)) }));
}

export function withData(store: Store, dataBytes: number): Store {
  return { ...store, dataBytes, freeBytes: store.freeBytes + store.dataBytes - dataBytes };
}

export function dataShareOf(stores: readonly Store[]): number {
  return sumOf(stores, 'dataBytes') / sumOf(stores, 'totalBytes');
}

export function sumOf<Part extends string>(all: readonly Record<Part, number>[], part: Part): number {
  return all.reduce((sum, each) => sum + each[part], 0);
}
