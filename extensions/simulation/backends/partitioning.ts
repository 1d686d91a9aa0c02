import { bucketOfKey } from '../../../adapters/starrocks/statements/bucketKeys.ts';
import { statusCodes } from '../wire/messages/common.ts';
import { createPartition, type NewPartitions, updateImmutablePartition } from '../wire/messages/frontendService.ts';
import type { SinkPartition, TableSink, Term } from '../wire/messages/plans.ts';
import { type Clock, wait } from './clock.ts';
import type { BackendContext, Life } from './machine.ts';
import { given, NotOffered, Refusal } from './refusal.ts';

/** A cell. */
export type Value = string | number | null;

/** A row of a table, by the names of its columns. */
export type Row = Readonly<Record<string, Value>>;

type Values = readonly (readonly Value[])[];

/** For each partition that gets a row, the rows of each of its buckets, as texts. */
export type SortedRows = ReadonlyMap<SinkPartition, readonly (readonly string[])[]>;

/** The default of `query_timeout` in a plan. */
const TIMEOUT_SECONDS = 3_600;
const RETRY_MS = 5_000;

/**
 * Why a load cannot open its channels: a tablet has no location, or a backend no address. No quorum makes up for either
 * (exec/tablet_sink.cpp, _init_node_channels and _incremental_open_node_channel).
 */
export function routingFailure({ layout, location, directory }: TableSink): Refusal | undefined {
  const places = new Map(location.tablets.map(({ tabletId, backendIds }) => [tabletId, backendIds]));
  for (const tabletId of layout.partitions.flatMap(({ indexes }) => indexes.flatMap(({ tabletIds }) => tabletIds))) {
    const backendIds = places.get(tabletId);
    if (backendIds === undefined)
      return new Refusal(`Failed to find tablet ${tabletId} location info`, statusCodes.notFound);
    const unknown = backendIds.find((backendId) => directory.nodes.every(({ id }) => id !== backendId));
    if (unknown !== undefined) return new Refusal(`Unknown node_id: ${unknown}`, statusCodes.invalidArgument);
  }
  return undefined;
}

/** Sorts rows into partitions and buckets (exec/tablet_info.cpp, find_tablets). With random bucketing any bucket will do. */
export function sortedRows(sink: TableSink, values: Values): SortedRows | Refusal {
  const { bucketColumns = [] } = sink.layout;
  const sorted = new Map<SinkPartition, string[][]>();
  for (const [nth, row] of rowsOf(sink, values).entries()) {
    const partition = partitionOf(sink, row);
    if (partition === undefined) return new Refusal('The row is out of partition ranges');
    const buckets = sorted.get(partition) ?? given(partition.indexes[0], 'an index').tabletIds.map((): string[] => []);
    const bucket =
      bucketColumns.length === 0 ? nth % buckets.length : bucketOfKey(keyOf(row, bucketColumns), buckets.length);
    given(buckets[bucket], 'tablets').push(JSON.stringify(row));
    sorted.set(partition, buckets);
  }
  return sorted;
}

/**
 * The sink once the frontend has made the automatic partitions that the rows need, and a sub-partition for each one that is full
 * (exec/tablet_sink.cpp, _automatic_create_partition and _update_immutable_partition).
 * @throws Refusal when the frontend refuses
 */
export async function withNewPartitions(
  { context, call }: Pick<Life, 'context' | 'call'>,
  planned: TableSink,
  values: Values,
  timeoutSeconds = TIMEOUT_SECONDS,
): Promise<TableSink> {
  // Such a load fails in `write` before it has asked for anything.
  if (routingFailure(planned) !== undefined) return planned;
  const full = planned.layout.partitions.filter((each) => isFull(context, planned, each)).map(({ id }) => id);
  const sink =
    full.length === 0 ? planned : await extended(planned, call(updateImmutablePartition, { ...planned, full }), full);
  if (sink.layout.isAutomatic !== true) return sink;
  const homeless = rowsOf(sink, values).filter((row) => partitionOf(sink, row) === undefined);
  const keys = [...new Set(homeless.map((row) => partitionKeyOf(sink, row)))].map((key) => [String(key)]);
  if (keys.length === 0) return sink;
  const create = () => call(createPartition, { ...sink, keys, ...(sink.isDynamicOverwrite && { isTemporary: true }) });
  return extended(sink, retriedWhileBusy(context.clock, (timeoutSeconds * 1000) / 2, create), []);
}

/** The first retry follows at once, the others after a pause. */
async function retriedWhileBusy(
  clock: Clock,
  limitMs: number,
  ask: () => Promise<NewPartitions>,
): Promise<NewPartitions> {
  const endMs = clock.now() + limitMs;
  for (let attempt = 1; ; attempt += 1) {
    const answer = await ask();
    if (answer.status.code !== statusCodes.serviceUnavailable || clock.now() >= endMs) return answer;
    if (attempt > 1) await wait(clock, Math.min(RETRY_MS, limitMs));
  }
}

/** storage/delta_writer.cpp, _init */
function isFull({ peers }: BackendContext, { bucketBytes = 0 }: TableSink, { indexes }: SinkPartition): boolean {
  if (bucketBytes <= 0) return false;
  const ids = indexes.flatMap(({ tabletIds }) => tabletIds);
  const copies = [...peers.values()].flatMap(({ isUp, storage }) =>
    isUp ? ids.map((id) => storage.tablets.get(id)) : [],
  );
  return copies.some((copy) => copy !== undefined && copy.bytes > bucketBytes);
}

async function extended(sink: TableSink, asking: Promise<NewPartitions>, gone: readonly number[]): Promise<TableSink> {
  const {
    status,
    partitions = [],
    tablets = [],
    nodes = [],
  } = await asking.catch((error: unknown) => {
    throw new Refusal(`the call for partitions failed: ${String(error)}`);
  });
  if (status.code !== statusCodes.ok) throw new Refusal(status.messages?.join('; ') ?? 'no partition was made');
  const known = sink.location.tablets;
  return {
    ...sink,
    layout: {
      ...sink.layout,
      partitions: [...sink.layout.partitions, ...partitions].filter(({ id }) => !gone.includes(id)),
    },
    directory: { nodes: [...sink.directory.nodes, ...nodes] },
    location: {
      tablets: [...known, ...tablets.filter((added) => known.every(({ tabletId }) => tabletId !== added.tabletId))],
    },
  };
}

function rowsOf({ schema }: TableSink, values: Values): readonly Row[] {
  return values.map((cells) =>
    Object.fromEntries(schema.slots.map(({ column = '' }, nth) => [column, cells[nth] ?? null])),
  );
}

function partitionOf(sink: TableSink, row: Row): SinkPartition | undefined {
  const key = partitionKeyOf(sink, row);
  const bound = (terms: readonly Term[] | undefined, open: number): number => terms?.[0]?.integer?.value ?? open;
  const takes = ({ from, below, among }: SinkPartition): boolean =>
    among?.some((terms) => bound(terms, Number.NaN) === key) ??
    (bound(from, Number.NEGATIVE_INFINITY) <= key && key < bound(below, Number.POSITIVE_INFINITY));
  return sink.layout.partitions.find((each) => each.isTemplate !== true && takes(each));
}

function partitionKeyOf({ layout: { partitionColumns = [] } }: TableSink, row: Row): number {
  return partitionColumns.length === 0 ? 0 : keyOf(row, partitionColumns);
}

function keyOf(row: Row, [column = '', ...others]: readonly string[]): number {
  const key = row[column];
  if (others.length > 0 || typeof key !== 'number') throw new NotOffered('a table that is not divided by one INT');
  return key;
}
