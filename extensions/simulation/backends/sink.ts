import type { Obeys } from '../../../model/commands/switches.ts';
import { quorumSize } from '../../../model/replication/decisions/quorum.ts';
import { grouped } from '../../../model/util/lists.ts';
import { type Replicas, statusCodes } from '../wire/messages/common.ts';
import { quorums, type TableSink } from '../wire/messages/plans.ts';
import { storeRows } from './computeNodes/load.ts';
import type { Worker } from './computeNodes/worker.ts';
import type { BackendContext, Machine } from './machine.ts';
import { ordersIn } from './orders.ts';
import { routingFailure, type SortedRows, sortedRows, type Value } from './partitioning.ts';
import { given, Refusal } from './refusal.ts';
import type { Tablet } from './tablet.ts';

/** What switches do to writes. */
export type ObeyedByWrites = Obeys<'write', { 'writes fail': true }>;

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
  /** Absent where it cannot be reached. */
  readonly peer: Machine | undefined;
}

interface Sent extends Written {
  readonly stored: readonly Writer[];
}

/**
 * Sorts rows into tablets and writes them to the replicas that the frontend has named (exec/tablet_sink.cpp). Every tablet of a partition
 * that gets a row takes part, also one that gets none (runtime/local_tablets_channel.cpp, _commit_tablets).
 */
export function write(context: BackendContext, sink: TableSink, values: readonly (readonly Value[])[]): Written {
  const { peers, clock, onOrder, onWrite } = context;
  if (onOrder !== undefined) ordersIn(sink).forEach(onOrder);
  const sorted = routingFailure(sink) ?? sortedRows(sink, values);
  if (sorted instanceof Refusal) return { stored: [], failed: [], refusal: sorted };
  const rows = rowsByTablet(sorted);
  const indexes = byIndex(sink, writersOf(sink, [...peers.values()], rows)).map((each) => sent(sink, each, rows));
  const failure = indexes.find(({ refusal }) => refusal !== undefined);
  if (failure !== undefined) return failure;
  const stored = indexes.flatMap((index) => index.stored);
  const writtenMs = clock.now();
  const ageMs = (): number => clock.now() - writtenMs;
  for (const { tabletId, peer, opened } of stored) {
    if (opened instanceof Refusal) continue;
    peer?.storage.willChange(opened.disk, tabletId, writtenMs);
    opened.pending.set(sink.transactionId, { rows: rows.get(tabletId) ?? [], ageMs });
  }
  // A backend syncs only the disks of the rows that it is sent itself (runtime/local_tablets_channel.cpp, add_chunk).
  for (const { tabletId, peer, isPrimary, opened } of stored)
    if (!(opened instanceof Refusal) && rows.has(tabletId) && (isPrimary || sink.hasPrimaries !== true))
      peer?.storage.log.sync(opened.disk);
  onWrite?.({
    transactionId: sink.transactionId,
    stored,
    rows: new Map([...sorted].map(([{ id }, each]) => [id, each])),
  });
  return { stored, failed: indexes.flatMap((index) => index.failed) };
}

/** Each index of a table has its own channels to the backends. */
function byIndex({ layout }: TableSink, writers: readonly Writer[]): readonly (readonly Writer[])[] {
  const indexes = layout.partitions.flatMap((partition) => partition.indexes);
  const indexOf = new Map(indexes.flatMap(({ id, tabletIds }) => tabletIds.map((tabletId) => [tabletId, id] as const)));
  return [...grouped(writers, ({ tabletId }) => indexOf.get(tabletId)).values()];
}

function sent(sink: TableSink, writers: readonly Writer[], rows: ReadonlyMap<number, unknown>): Sent {
  const broken = writers.filter((writer) => breaksChannel(sink, writer));
  const channels = new Set(broken.map(({ backendId }) => backendId));
  // Without a tablet, the frontend blocklists the backend (exec/tablet_sink_index_channel.cpp, _open_wait).
  const failed = [...channels].map((backendId) => ({ tabletId: -1, backendId }));
  const touched = writers.filter(({ tabletId }) => rows.has(tabletId));
  const failure = isIntolerable(sink, broken, channels.size)
    ? failing(broken, failed)
    : failureToReplicate(sink, touched);
  return (
    failure ?? { stored: touched.filter((writer) => !hasFailed(writer) && !channels.has(writer.backendId)), failed }
  );
}

/** The same on a compute node: each tablet is written once, to the store (runtime/lake_tablets_channel.cpp). */
export async function writeToStore(
  worker: Worker,
  sink: TableSink,
  values: readonly (readonly Value[])[],
): Promise<Written> {
  const sorted = routingFailure(sink) ?? sortedRows(sink, values);
  if (sorted instanceof Refusal) throw sorted;
  const rows = rowsByTablet(sorted);
  await storeRows(worker, { id: sink.transactionId, hasCombinedLog: sink.hasCombinedLog }, rows);
  const touched = sink.location.tablets.filter(({ tabletId }) => rows.has(tabletId));
  return { stored: touched.map(({ tabletId, backendIds: [backendId = 0] }) => ({ tabletId, backendId })), failed: [] };
}

function rowsByTablet(sorted: SortedRows): ReadonlyMap<number, readonly string[]> {
  return new Map(
    [...sorted].flatMap(([{ indexes }, buckets]) =>
      indexes.flatMap(({ tabletIds }) => tabletIds.map((id, bucket) => [id, buckets[bucket] ?? []] as const)),
    ),
  );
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
        peer,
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
  return hasFailed(writer) && (writer.isPrimary || writer.peer === undefined || hasPrimaries !== true);
}

/** It gives up for a channel with a primary replica, or for too many (exec/tablet_sink_index_channel.cpp, has_intolerable_failure). */
function isIntolerable(sink: TableSink, broken: readonly Writer[], channels: number): boolean {
  const { replicationNum: count } = sink;
  const tooMany = { ALL: 1, ONE: count, MAJORITY: Math.trunc((count + 1) / 2) }[quorumOf(sink)];
  return channels >= tooMany || broken.some(({ isPrimary }) => isPrimary);
}

/** A primary replica counts the quorum among the replicas that it was told of (storage/segment_replicate_executor.cpp). */
function failureToReplicate(sink: TableSink, writers: readonly Writer[]): Sent | undefined {
  for (const replicas of grouped(writers, ({ tabletId }) => tabletId).values()) {
    if (!replicas.some(({ isPrimary }) => isPrimary)) continue;
    const failed = replicas.filter(hasFailed);
    if (replicas.length - failed.length < quorumSize(replicas.length, quorumOf(sink))) return failing(failed, failed);
  }
  return undefined;
}

function failing([first]: readonly Writer[], failed: Replicas): Sent | undefined {
  return first?.opened instanceof Refusal ? { stored: [], failed, refusal: first.opened } : undefined;
}

function quorumOf({ quorum = 1 }: TableSink): (typeof quorums)[number] {
  return given(quorums[quorum], 'a known write quorum');
}
