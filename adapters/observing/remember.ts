import { surplus } from '../../model/util/lists.ts';
import { at, set, type Vector } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import type { Observation, PartitionView, TabletView, TableView } from '../adapter.ts';
import { noTablets } from '../withoutTablets.ts';
import { compareIds, type Look, type PartitionLook, type TableLook, type TabletLook } from './look.ts';
import { unlessEqual, unlessSame } from './same.ts';

/** What a session remembers from one observation to the next. */
export interface Memory {
  readonly observation: Observation;
  readonly history: readonly TaskRow[];
  /** The tables of the last look. */
  readonly tables: readonly TableLook[];
  /** Index of every tablet that was ever seen, by its id. */
  readonly indices: Map<string, number>;
}

/** Before anything was observed. */
export function newMemory(): Memory {
  const indices = new Map<string, number>();
  return { observation: { ...noTablets, nowMs: 0, indices }, history: [], tables: [], indices };
}

/**
 * The observation that a look amounts to, after the one that is remembered. New tablets get the next indices, in order of
 * their partitions' ids and their own.
 */
export function remember(memory: Memory, look: Look): Memory {
  const { observation: before, history, indices } = memory;
  const { tables, tablets, touched } =
    look.tables === memory.tables
      ? { tables: before.tables, tablets: before.tablets, touched: [] }
      : withTables(memory, look.tables);
  const observation: Observation = {
    nowMs: look.nowMs,
    backends: unlessSame(before.backends, look.backends),
    tables,
    tablets,
    touched,
    indices,
    pending: look.pending,
    running: look.running,
    scheduled: look.scheduled,
    ended: added(history, look.history),
    slots: look.slots,
    hints: look.hints,
    load: look.load,
    ...(look.historyGaps !== undefined && { historyGaps: look.historyGaps }),
  };
  return { observation, history: look.history, tables: look.tables, indices };
}

/** A partition with its table. */
interface Placed {
  readonly table: TableLook;
  readonly partition: PartitionLook;
}

/** Most commands change few partitions, so those that are the same objects as in the last look are passed over. */
function withTables(
  { observation: before, indices, tables: earlier }: Memory,
  looks: readonly TableLook[],
): Pick<Observation, 'tables' | 'tablets' | 'touched'> {
  const fresh = partitionsNotIn(earlier, looks);
  countIn(indices, fresh);
  const tables = looks.map(
    (table, nth) =>
      (table === earlier[nth] ? before.tables[nth] : undefined) ?? tableView(table, indices, before.tables),
  );
  const { tablets, touched } = withTablets(before.tablets, indices, partitionsNotIn(looks, earlier), fresh);
  return { tables: unlessSame(before.tables, tables), tablets, touched };
}

/** The partitions of `tables` that `others` do not have in the same place. */
function partitionsNotIn(others: readonly TableLook[], tables: readonly TableLook[]): readonly Placed[] {
  const found: Placed[] = [];
  tables.forEach((table, nth) => {
    const other = others[nth];
    if (table === other) return;
    table.partitions.forEach((partition, place) => {
      if (table.name !== other?.name || partition !== other.partitions[place]) found.push({ table, partition });
    });
  });
  return found;
}

function countIn(indices: Map<string, number>, fresh: readonly Placed[]): void {
  const unknown = fresh.filter(({ partition }) => partition.tablets.some(({ tabletId }) => !indices.has(tabletId)));
  for (const { partition } of unknown.sort((left, right) => compareIds(left.partition.id, right.partition.id))) {
    for (const { tabletId } of partition.tablets) if (!indices.has(tabletId)) indices.set(tabletId, indices.size);
  }
}

/** The tablets of the `outdated` partitions are gone, unless the `fresh` ones have them too. */
function withTablets(
  before: Vector<TabletView | undefined>,
  indices: ReadonlyMap<string, number>,
  outdated: readonly Placed[],
  fresh: readonly Placed[],
): Pick<Observation, 'tablets' | 'touched'> {
  const views = new Map<number, TabletView | undefined>();
  for (let index = before.size; index < indices.size; index += 1) views.set(index, undefined);
  for (const { partition } of outdated) {
    for (const { tabletId } of partition.tablets) views.set(indices.get(tabletId) ?? -1, undefined);
  }
  for (const { table, partition } of fresh) {
    partition.tablets.forEach((tablet, bucket) => {
      const index = indices.get(tablet.tabletId) ?? -1;
      views.set(index, tabletView(table, partition, tablet, bucket, index, at(before, index)));
    });
  }
  const touched = [...views.keys()]
    .filter((index) => index >= before.size || at(before, index) !== views.get(index))
    .sort((left, right) => left - right);
  const tablets = touched.reduce((all, index) => set(all, index, views.get(index)), before);
  return { tablets, touched };
}

function tabletView(
  { name: table }: TableLook,
  { name: partition, visibleVersion, replicationNum }: PartitionLook,
  { tabletId, replicas, missing }: TabletLook,
  bucket: number,
  index: number,
  before: TabletView | undefined,
): TabletView {
  const view = { index, table, partition, bucket, tabletId, replicationNum, visibleVersion, replicas, missing };
  return unlessEqual(before, view);
}

function tableView(look: TableLook, indices: ReadonlyMap<string, number>, known: readonly TableView[]): TableView {
  const before = known.find((table) => table.name === look.name);
  const views = look.partitions.map((partition) => partitionView(partition, indices, before?.partitions ?? []));
  return unlessEqual(before, { ...look, partitions: unlessSame(before?.partitions ?? [], views) });
}

function partitionView(
  { name, visibleVersion, replicationNum, tablets }: PartitionLook,
  indices: ReadonlyMap<string, number>,
  known: readonly PartitionView[],
): PartitionView {
  const first = indices.get(tablets[0]?.tabletId ?? '') ?? -1;
  const before = known.find((partition) => partition.first === first);
  return unlessEqual(before, { name, visibleVersion, replicationNum, first, buckets: tablets.length });
}

/** The rows that `before` does not have, as a multiset: the history forgets its oldest rows and may hold equal ones. */
function added(before: readonly TaskRow[], now: readonly TaskRow[]): readonly TaskRow[] {
  return before === now ? [] : surplus(now, before);
}
