import { referenceSlotRules } from '../../../model/slots/rules.ts';
import { grouped } from '../../../model/util/lists.ts';
import type { Violation } from '../run.ts';
import type { Copy, Sharded } from './driver.ts';

type Limits = NonNullable<Sharded['limits']>;

/** The copies that use the slots of one node in one direction. */
export interface SlotUse {
  readonly node: string;
  readonly direction: keyof Limits;
  readonly limit: number;
  readonly copies: readonly Copy[];
}

const ends = [
  ['incoming', 'to'],
  ['outgoing', 'from'],
] as const;

/** What identifies a copy across listings. */
export function keyOf({ shard, from, to, startMs }: Copy): string {
  return JSON.stringify([shard, from, to, startMs]);
}

/** Each copy takes a slot at its source and one at its destination. */
export function slotUses(copies: readonly Copy[], limits: Limits = {}): readonly SlotUse[] {
  return ends.flatMap(([direction, end]) => {
    const limit = limits[direction];
    if (limit === undefined) return [];
    return [...grouped(copies, (copy) => copy[end])].map(([node, own]) => ({ node, direction, limit, copies: own }));
  });
}

/** Whether the last of these copies found no free slot, if all run at once. */
export function isOverLimit({ limit, copies }: SlotUse): boolean {
  return !referenceSlotRules.hasFreeSlot({ total: limit, available: limit - (copies.length - 1) });
}

/** The violation that such a use is. */
export function tooManyCopies({ node, direction, limit, copies }: SlotUse): Violation {
  const shards = copies
    .map(({ shard }) => shard)
    .sort()
    .join(', ');
  const message = `${node} has ${copies.length} ${direction} copies at once, of shards ${shards}, but its limit is ${limit}`;
  return { property: 'SL-1', kind: 'more copies than the limit', message };
}
