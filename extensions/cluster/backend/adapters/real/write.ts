import { statusCodes } from '../../../../simulation/wire/messages/common.ts';
import { quorums } from '../../../../simulation/wire/messages/plans.ts';
import { ports } from '../../../local/addresses.ts';
import type { RowChange } from '../../model/rows.ts';
import type { BrpcCall } from './calls.ts';
import { columnsOf, primitives, type TabletSpec, typeOf } from './schema.ts';
import * as Messages from './writerMessages.ts';

const TIMEOUT_MS = 20_000;
const NO_COMPRESSION = 2;
const CHUNK_FORMAT = 1;

/** A backend that is written to. */
export interface Receiver {
  readonly id: number;
  readonly host: string;
  readonly call: BrpcCall;
}

/** The part of a load that goes to one tablet. */
export interface Load {
  readonly transactionId: number;
  readonly tablet: TabletSpec;
  readonly changes: readonly RowChange[];
  readonly receivers: readonly Receiver[];
  /** The first receiver passes the rows on. */
  readonly hasPrimary: boolean;
  /** The tablet is one of shared data. */
  readonly isLake?: boolean;
}

/**
 * Coordinates a load with `write_quorum = ONE`, as exec/tablet_sink_index_channel.cpp does.
 * @returns the ids of the backends that have acknowledged the rows
 */
export async function write(load: Load): Promise<readonly number[]> {
  const { receivers, hasPrimary } = load;
  const areOpen = await Promise.all(receivers.map((each) => open(load, each)));
  const opened = receivers.filter((_, nth) => areOpen[nth]);
  const [first, others] = hasPrimary ? [opened.slice(0, 1), opened.slice(1)] : [opened, []];
  const senders = hasPrimary && areOpen[0] !== true ? [] : first;
  const stored = (await Promise.all(senders.map((each) => finish(load, each, true)))).flat();
  await Promise.all(others.filter(({ id }) => stored.includes(id)).map((each) => finish(load, each, false)));
  const cancel = { body: Messages.cancelRequest.encode(channelOf(load)) };
  const failed = receivers.filter(({ id }) => !stored.includes(id));
  await Promise.all(failed.map(({ call }) => call('tablet_writer_cancel', cancel)));
  return stored.sort();
}

function channelOf({ transactionId, tablet: { tabletId, partitionId } }: Load) {
  const id = { hi: transactionId, lo: tabletId };
  return { id, indexId: tabletId, partitionId, transactionId, sender: 0, timeoutMs: TIMEOUT_MS };
}

/** With primary keys, a last column tells upserts from deletes. */
function loadedColumns({ tablet }: Load) {
  const operation = { name: '__op', primitive: primitives.tinyInt, bytes: 1 };
  return [...columnsOf(tablet), ...(tablet.keys === 'duplicate' ? [] : [operation])];
}

/** Opens the writer on one backend. */
export async function open(load: Load, { id: backendId, call }: Receiver): Promise<boolean> {
  const { tablet, receivers, hasPrimary, isLake } = load;
  const slots = loadedColumns(load).map(({ name, primitive }, id) => ({
    ...{ id, tuple: 0, name, type: typeOf(primitive), position: id, index: id },
    ...{ offset: 0, nullByte: 0, nullBit: -1, isMaterialized: true },
  }));
  const index = { id: tablet.tabletId, hash: tablet.tabletId, columns: slots.map(({ name }) => name) };
  const tuple = { id: 0, bytes: 0, nullBytes: 0 };
  const body = Messages.openRequest.encode({
    ...channelOf(load),
    ...{ backendId, hasPrimary, senders: 1, makesRollup: false, isVectorized: true, quorum: quorums.indexOf('ONE') },
    isLake,
    schema: { databaseId: 1, tableId: tablet.partitionId, version: 0, slots, tuple, index },
    tablet: { ...tablet, replicas: receivers.map(({ id, host }) => ({ id, host, port: ports.brpc })) },
  });
  return Messages.openResponse.decode((await call('tablet_writer_open', { body })).body).status.code === statusCodes.ok;
}

/** Closes the writer on one backend, and gives the ids of those that have acknowledged the rows. */
export async function finish(load: Load, { id, call }: Receiver, withRows: boolean): Promise<readonly number[]> {
  const rows = withRows && load.changes.length > 0 ? chunkOf(load) : {};
  const body = Messages.chunkRequest.encode({ ...channelOf(load), isLast: true, sequence: 0, ...rows });
  const { status, stored = [] } = Messages.chunkResponse.decode((await call('tablet_writer_add_chunk', { body })).body);
  return status.code === statusCodes.ok ? stored.map(({ backendId }) => backendId || id) : [];
}

/** serde/protobuf_serde.cpp: each column is its length in bytes, and then its values. */
function chunkOf(load: Load) {
  const columns = loadedColumns(load);
  const rows = load.changes.map(([key, value]) => [key, value ?? 0, Number(value === null)]);
  const values = columns.flatMap(({ bytes }, nth) => [
    littleEndian(bytes * rows.length, 4),
    ...rows.map((row) => littleEndian(row[nth] ?? 0, bytes)),
  ]);
  const chunk = {
    data: Buffer.concat([littleEndian(CHUNK_FORMAT, 4), littleEndian(rows.length, 4), ...values]),
    compression: NO_COMPRESSION,
    slotPlaces: columns.flatMap((_, nth) => [nth, nth]),
    areNullable: columns.map(() => false),
  };
  return { chunk, tabletIds: rows.map(() => load.tablet.tabletId) };
}

function littleEndian(value: number, bytes: number): Buffer {
  const whole = Buffer.alloc(8);
  whole.writeBigInt64LE(BigInt(value));
  return whole.subarray(0, bytes);
}
