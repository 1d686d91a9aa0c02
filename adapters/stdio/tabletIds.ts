import { at } from '../../model/util/vector.ts';
import type { PartitionLook, TableLook } from '../observing/look.ts';
import type { Memory } from '../observing/remember.ts';

/**
 * By their ids tablets are known again, so each must have one of its own for ever, and a partition must keep its tablets.
 *
 * @returns what is wrong, or undefined.
 */
export function wrongTabletIds(tables: readonly TableLook[], memory: Memory): string | undefined {
  const isAsBefore = tables.every(({ partitions }, nth) =>
    partitions.every((partition, place) => hasSameIds(partition, memory.tables[nth]?.partitions[place])),
  );
  if (isAsBefore) return undefined;
  const seen = new Set<string>();
  for (const table of tables) {
    for (const { name, tablets } of table.partitions) {
      const ids = tablets.map(({ tabletId }) => tabletId);
      const wrong = repeated(ids, seen) ?? revived(ids, memory) ?? exchanged(ids, memory);
      if (wrong !== undefined) return `partition ${name} of table ${table.name}: ${wrong}`;
    }
  }
  return undefined;
}

function hasSameIds({ tablets }: PartitionLook, before: PartitionLook | undefined): boolean {
  if (tablets === before?.tablets) return true;
  return (
    tablets.length === before?.tablets.length &&
    tablets.every(({ tabletId }, bucket) => tabletId === before.tablets[bucket]?.tabletId)
  );
}

function repeated(ids: readonly string[], seen: Set<string>): string | undefined {
  for (const id of ids) {
    if (seen.has(id)) return `tablet ${id} is listed twice`;
    seen.add(id);
  }
  return undefined;
}

function revived(ids: readonly string[], { indices, observation }: Memory): string | undefined {
  const id = ids.find((each) => {
    const index = indices.get(each);
    return index !== undefined && at(observation.tablets, index) === undefined;
  });
  return id === undefined ? undefined : `tablet ${id} has the id of one that was dropped`;
}

function exchanged(ids: readonly string[], { indices }: Memory): string | undefined {
  const [first = ''] = ids;
  const start = indices.get(first);
  const isSame = ids.every((id, nth) => indices.get(id) === (start === undefined ? undefined : start + nth));
  return isSame ? undefined : `its tablets are ${ids.join()}, which are others than before or in another order`;
}
