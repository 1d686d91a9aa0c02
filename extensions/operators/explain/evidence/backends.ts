import { mediumNamed } from '../../../../adapters/starrocks/views/tableProperties.ts';
import type { Medium } from '../../../../model/scenario.ts';
import { has, idIn, lastWith, latestIn, type Row, type Sheet } from './sheets.ts';

/** How full a disk is, or all disks of a backend together. */
export interface Space {
  readonly totalBytes: number;
  readonly freeBytes: number;
  /** What replicas take. The rest is taken by other files. */
  readonly dataBytes: number;
}

/** A disk, as `SHOW PROC '/backends/<id>'` shows it. */
export interface SeenDisk extends Space {
  readonly row: Row;
  readonly backendId: number | undefined;
  readonly path: string;
  readonly medium: Medium | undefined;
  readonly isOnline: boolean;
  readonly replicas: number | undefined;
}

/** A backend, as `SHOW BACKENDS` shows it. */
export interface SeenBackend {
  readonly row: Row;
  readonly id: number;
  readonly host: string | undefined;
  readonly alive: boolean;
  readonly decommissioned: boolean;
  /** Since its last heartbeat; undefined when the text does not tell. */
  readonly downMs: number | undefined;
  readonly replicas: number | undefined;
  readonly space: Space | undefined;
  /** Empty unless they were shown. */
  readonly disks: readonly SeenDisk[];
}

/** More than any cluster has. A longer list counts as cut off. */
const MOST_BACKENDS = 1_000;

/** The latest list of backends. One that does not say which are alive will do if there is no other. */
export function backendsSheet(sheets: readonly Sheet[]): Sheet | undefined {
  const latest = (columns: string) =>
    sheets.findLast((sheet) => has(sheet, 'BackendId', columns) && sheet.rows.length > 0);
  return latest('Alive') ?? latest('SystemDecommissioned|UsedPct|MaxDiskUsedPct');
}

/** The backends in that list, with their disks. */
export function backendsIn(sheet: Sheet | undefined, disks: readonly SeenDisk[]): readonly SeenBackend[] {
  const rows = sheet?.rows.slice(0, MOST_BACKENDS) ?? [];
  const living = rows.filter((row) => row.flag('Alive') === true);
  const nowMs = latestIn(living, 'LastHeartbeat');
  const backends = rows.flatMap((row) => backendIn(row, nowMs, disks) ?? []);
  return [...new Map(backends.map((backend) => [backend.id, backend])).values()];
}

function backendIn(row: Row, nowMs: number | undefined, disks: readonly SeenDisk[]): SeenBackend | undefined {
  const [id, heartbeatMs] = [row.id('BackendId'), row.moment('LastHeartbeat')];
  const alive = has(row.sheet, 'Alive') ? row.flag('Alive') : true;
  if (id === undefined || alive === undefined) return undefined;
  return {
    row,
    id,
    host: row.word('IP', 'Host'),
    alive,
    decommissioned: row.flag('SystemDecommissioned') === true,
    downMs: nowMs === undefined || heartbeatMs === undefined ? undefined : Math.max(0, nowMs - heartbeatMs),
    replicas: row.id('TabletNum'),
    space: spaceIn(row),
    disks: disks.filter(({ backendId }) => backendId === id),
  };
}

function spaceIn(row: Row): Space | undefined {
  const [totalBytes, freeBytes] = [row.bytes('TotalCapacity'), row.bytes('AvailCapacity')];
  if (totalBytes === undefined || freeBytes === undefined || totalBytes <= 1) return undefined;
  return { totalBytes, freeBytes, dataBytes: row.bytes('DataUsedCapacity') ?? totalBytes - freeBytes };
}

/** The disks of each backend in its latest list. */
export function disksIn(sheets: readonly Sheet[]): readonly SeenDisk[] {
  const lists = sheets.filter((sheet) => has(sheet, 'RootPath', 'TotalCapacity', 'AvailCapacity'));
  const latest = new Map(lists.map((sheet) => [sheet.path ?? sheet.line, sheet]));
  return [...latest.values()].flatMap(({ rows }) => rows.map(diskIn));
}

function diskIn(row: Row): SeenDisk {
  return {
    row,
    ...(spaceIn(row) ?? { totalBytes: 0, freeBytes: 0, dataBytes: 0 }),
    backendId: idIn(row.sheet.path?.replace('/backends/', '')),
    path: row.text('RootPath') ?? '',
    medium: mediumNamed(row.text('StorageMedium')),
    isOnline: (row.word('State') ?? 'ONLINE') === 'ONLINE',
    replicas: row.id('TabletNum'),
  };
}

/** It lives and has no capacity, and its disks were not shown. Releases show one byte for none. */
export function isDiskless({ row, alive, disks }: SeenBackend): boolean {
  return alive && disks.length === 0 && (row.bytes('TotalCapacity') ?? 2) <= 1;
}

/** With shared data, backends hold no replicas. */
export function sharesData(backends: readonly Pick<SeenBackend, 'row'>[]): boolean {
  return backends.some(({ row }) => (row.id('StarletPort') ?? 0) > 0);
}

/** The latest heartbeat in the list of these backends. */
export function heardAtMs(backends: readonly SeenBackend[]): number | undefined {
  return latestIn(backends[0]?.row.sheet.rows ?? [], 'LastHeartbeat');
}

/** The rows of the latest list of compute nodes. */
export function computeNodesIn(sheets: readonly Sheet[]): readonly Row[] {
  return lastWith(sheets, 'ComputeNodeId', 'Alive')?.rows ?? [];
}

export function stays({ alive, decommissioned }: Pick<SeenBackend, 'alive' | 'decommissioned'>): boolean {
  return alive && !decommissioned;
}

export { mediumNamed };

export function deadIds(backends: readonly SeenBackend[]): readonly number[] {
  return backends.flatMap(({ id, alive }) => (alive ? [] : id));
}

/** How many replicas these backends have. */
export function heldBy(backends: readonly SeenBackend[]): number {
  return backends.reduce((sum, { replicas = 0 }) => sum + replicas, 0);
}

/** For how long a node has run; NaN if its row does not tell. */
export function upMsOf(row: Row): number {
  return Number(row.moment('LastHeartbeat')) - Number(row.moment('LastStartTime', 'StartTime'));
}
