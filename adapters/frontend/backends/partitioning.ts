import { bucketOfKey } from '../../starrocks/statements/bucketKeys.ts';
import { statusCodes } from '../wire/messages/common.ts';
import { createPartition, type NewPartitions, updateImmutablePartition } from '../wire/messages/frontendService.ts';
import type { SinkPartition, TableSink, Term } from '../wire/messages/plans.ts';
import type { Life, Surroundings } from './machine.ts';
import { given, NotOffered, Refusal } from './refusal.ts';

/** A cell. */
export type Value = string | number | null;

/** A row of a table, by the names of its columns. */
export type Row = Readonly<Record<string, Value>>;

type Values = readonly (readonly Value[])[];

/** For each partition that gets a row, the rows of each of its buckets, as texts. */
export type SortedRows = ReadonlyMap<SinkPartition, readonly (readonly string[])[]>;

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
  { surroundings, call }: Pick<Life, 'surroundings' | 'call'>,
  planned: TableSink,
  values: Values,
): Promise<TableSink> {
  const full = planned.layout.partitions.filter((each) => isFull(surroundings, planned, each)).map(({ id }) => id);
  const sink =
    full.length === 0 ? planned : await extended(planned, call(updateImmutablePartition, { ...planned, full }), full);
  if (sink.layout.isAutomatic !== true) return sink;
  const homeless = rowsOf(sink, values).filter((row) => partitionOf(sink, row) === undefined);
  const keys = [...new Set(homeless.map((row) => partitionKeyOf(sink, row)))].map((key) => [String(key)]);
  return keys.length === 0 ? sink : extended(sink, call(createPartition, { ...sink, keys }), []);
}

/** storage/delta_writer.cpp, _init */
function isFull({ peers }: Surroundings, { bucketBytes = 0 }: TableSink, { indexes }: SinkPartition): boolean {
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
