import type { Obeys } from '../../../model/commands/switches.ts';
import { quorumSize } from '../../../model/replication/decisions/quorum.ts';
import { bucketOfKey } from '../../starrocks/statements/bucketKeys.ts';
import { storeRows } from '../computeNodes/load.ts';
import type { Worker } from '../computeNodes/worker.ts';
import { type Replicas, statusCodes } from '../messages/common.ts';
import { quorums, type TableSink, type Term } from '../messages/plans.ts';
import type { Machine, Surroundings } from './machine.ts';
import { ordersIn } from './orders.ts';
import { given, NotOffered, Refusal } from './refusal.ts';
import type { Tablet } from './tablet.ts';

/** What switches do to writes. */
export type Obeyed = Obeys<'write', { 'writes fail': true }>;

/** A cell. */
export type Value = string | number | null;

/** A row of a table, by the names of its columns. */
export type Row = Readonly<Record<string, Value>>;

/** How the writing of a load has ended. */
export interface Written {
  readonly stored: Replicas;
  readonly failed: Replicas;
  readonly refusal?: Refusal;
}

/** A replica that the frontend has named, and why it cannot be written, if it cannot. */
interface Writer {
  readonly tabletId: number;
  readonly backendId: number;
  /** It gets the rows first, and passes them on. */
  readonly isPrimary: boolean;
  readonly opened: Tablet | Refusal;
  readonly isReached: boolean;
}

/**
 * Sorts rows into tablets and writes them to the replicas that the frontend has named (exec/tablet_sink.cpp). Every tablet of a partition
 * that gets a row takes part, also one that gets none (runtime/local_tablets_channel.cpp, _commit_tablets).
 */
export function write(surroundings: Surroundings, sink: TableSink, values: readonly (readonly Value[])[]): Written {
  const { peers, clock, onOrder } = surroundings;
  if (onOrder !== undefined) ordersIn(sink).forEach(onOrder);
  const rows = rowsByTablet(sink, values);
  if (rows instanceof Refusal) return { stored: [], failed: [], refusal: rows };
  const writers = writersOf(sink, [...peers.values()], rows);
  const broken = writers.filter((writer) => breaksChannel(sink, writer));
  const channels = new Set(broken.map(({ backendId }) => backendId));
  // Without a tablet, the frontend blocklists the backend (exec/tablet_sink_index_channel.cpp, _open_wait).
  const failed = [...channels].map((backendId) => ({ tabletId: -1, backendId }));
  const touched = writers.filter(({ tabletId }) => rows.has(tabletId));
  const failure = isIntolerable(sink, broken, channels.size)
    ? failing(broken, failed)
    : failureToReplicate(sink, touched);
  if (failure !== undefined) return failure;
  const stored = touched.filter((writer) => !hasFailed(writer) && !channels.has(writer.backendId));
  const writtenMs = clock.now();
  const ageMs = (): number => clock.now() - writtenMs;
  for (const { tabletId, opened } of stored) {
    if (!(opened instanceof Refusal)) opened.pending.set(sink.transactionId, { rows: rows.get(tabletId) ?? [], ageMs });
  }
  return { stored, failed };
}

/** The same on a compute node: each tablet is written once, to the store (runtime/lake_tablets_channel.cpp). */
export async function writeToStore(
  worker: Worker,
  sink: TableSink,
  values: readonly (readonly Value[])[],
): Promise<Written> {
  const rows = rowsByTablet(sink, values);
  if (rows instanceof Refusal) throw rows;
  await storeRows(worker, { id: sink.transactionId, hasCombinedLog: sink.hasCombinedLog }, rows);
  const touched = sink.location.tablets.filter(({ tabletId }) => rows.has(tabletId));
  return { stored: touched.map(({ tabletId, backendIds: [backendId = 0] }) => ({ tabletId, backendId })), failed: [] };
}

function rowsByTablet(
  sink: TableSink,
  values: readonly (readonly Value[])[],
): ReadonlyMap<number, readonly string[]> | Refusal {
  const { partitionColumns = [], bucketColumns = [] } = sink.layout;
  const rows = new Map<number, string[]>();
  for (const cells of values) {
    const row: Row = Object.fromEntries(sink.schema.slots.map(({ column = '' }, nth) => [column, cells[nth] ?? null]));
    const tablets = tabletsFor(sink, partitionColumns.length === 0 ? 0 : keyOf(row, partitionColumns));
    if (tablets === undefined) return new Refusal('The row is out of partition ranges');
    for (const id of tablets) if (!rows.has(id)) rows.set(id, []);
    const bucket = bucketOfKey(keyOf(row, bucketColumns), tablets.length);
    rows.get(given(tablets[bucket], 'tablets'))?.push(JSON.stringify(row));
  }
  return rows;
}

function keyOf(row: Row, [column = '', ...others]: readonly string[]): number {
  const key = row[column];
  if (others.length > 0 || typeof key !== 'number') throw new NotOffered('a table that is not divided by one INT');
  return key;
}

/** exec/tablet_info.cpp, find_tablets */
function tabletsFor({ layout }: TableSink, key: number): readonly number[] | undefined {
  const bound = (terms: readonly Term[] | undefined, open: number): number => terms?.[0]?.integer?.value ?? open;
  const partition = layout.partitions.find(
    ({ from, below }) => bound(from, Number.NEGATIVE_INFINITY) <= key && key < bound(below, Number.POSITIVE_INFINITY),
  );
  if (partition === undefined) return undefined;
  const [index, ...rollups] = partition.indexes;
  if (rollups.length > 0) throw new NotOffered('a table with several indexes');
  return given(index, 'an index').tabletIds;
}

function writersOf(
  { location, hasPrimaries }: TableSink,
  peers: readonly Machine[],
  rows: ReadonlyMap<number, readonly string[]>,
): readonly Writer[] {
  return location.tablets.flatMap(({ tabletId, backendIds }) =>
    backendIds.map((backendId, nth) => {
      const peer = peers.find(({ id, isUp }) => id === backendId && isUp);
      const opened = peer === undefined ? unreached(backendId) : open(peer, tabletId, rows.get(tabletId)?.length ?? 0);
      return {
        tabletId,
        backendId,
        isPrimary: hasPrimaries === true && nth === 0,
        opened,
        isReached: peer !== undefined,
      };
    }),
  );
}

function unreached(backendId: number): Refusal {
  return new Refusal(`Fail to connect to backend ${backendId}: Connection refused`);
}

/** storage/delta_writer.cpp, _init. Writes fail as with `tablet_max_versions = 0`. */
function open({ storage, switches, host }: Machine, tabletId: number, rows: number): Tablet | Refusal {
  const tablet = storage.tablets.get(tabletId);
  if (tablet === undefined) return new Refusal(`Fail to get tablet. tablet_id=${tabletId}: be:${host}`);
  if (switches.has('writes fail', tabletId)) {
    const why = `Failed to load data into tablet ${tabletId}, because of too many versions: be:${host}`;
    return new Refusal(why, statusCodes.serviceUnavailable);
  }
  // No limit is asked here: it is the frontend that keeps loads off a disk that is nearly full.
  const fits = rows * tablet.rowBytes <= storage.freeBytes(tablet.disk);
  return fits ? tablet : new Refusal(`No space left on device for tablet ${tabletId}: be:${host}`);
}

function hasFailed({ opened }: Writer): boolean {
  return opened instanceof Refusal;
}

/** The sink has a channel to each backend, which fails as a whole, unless only secondary replicas do (_open_all_writers). */
function breaksChannel({ hasPrimaries }: TableSink, writer: Writer): boolean {
  return hasFailed(writer) && (writer.isPrimary || !writer.isReached || hasPrimaries !== true);
}

/** It gives up for a channel with a primary replica, or for too many (exec/tablet_sink_index_channel.cpp, has_intolerable_failure). */
function isIntolerable(sink: TableSink, broken: readonly Writer[], channels: number): boolean {
  const { replicationNum: count } = sink;
  const tooMany = { ALL: 1, ONE: count, MAJORITY: Math.trunc((count + 1) / 2) }[quorumOf(sink)];
  return channels >= tooMany || broken.some(({ isPrimary }) => isPrimary);
}

/** A primary replica counts the quorum among the replicas that it was told of (storage/segment_replicate_executor.cpp). */
function failureToReplicate(sink: TableSink, writers: readonly Writer[]): Written | undefined {
  for (const { tabletId } of writers.filter(({ isPrimary }) => isPrimary)) {
    const replicas = writers.filter((writer) => writer.tabletId === tabletId);
    const failed = replicas.filter(hasFailed);
    if (replicas.length - failed.length < quorumSize(replicas.length, quorumOf(sink))) return failing(failed, failed);
  }
  return undefined;
}

function failing([first]: readonly Writer[], failed: Replicas): Written | undefined {
  return first?.opened instanceof Refusal ? { stored: [], failed, refusal: first.opened } : undefined;
}

function quorumOf({ quorum = 1 }: TableSink): (typeof quorums)[number] {
  return given(quorums[quorum], 'a known write quorum');
}
