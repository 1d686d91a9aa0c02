/** What names a storage path within its pool: a path hash, as a number or as text. */
export type PathKey = number | string;

/** The clone slots of one path. `available` is negative while more clones run than a lowered `total` allows. */
export interface Slot {
  readonly total: number;
  readonly available: number;
}

/** The clone slots of one set of paths. A value: operations return a new pool, or the same one when nothing changes. */
export type SlotPool = ReadonlyMap<PathKey, Slot>;

/** Fewest and most slots of a path, whatever is configured (clones.md#slots). */
const SLOTS_PER_PATH = { min: 2, max: 64 } as const;

/** The number of slots that holds when `configured` is asked for. R30, clones.md#slots. */
export function clampSlotsPerPath(configured: number): number {
  return Math.min(SLOTS_PER_PATH.max, Math.max(SLOTS_PER_PATH.min, configured));
}

/**
 * Takes a slot for one end of a clone.
 *
 * @param writable gives the map that the change is written to.
 * @returns the pool without that slot, or undefined when none is free or the path is unknown.
 * Source: R29, clones.md#slots.
 */
export function takeSlot(pool: SlotPool, path: PathKey, writable = copyOf): SlotPool | undefined {
  const slot = slotOf(pool, path);
  if (slot === undefined || slot.available <= 0) return undefined;
  return withSlot(pool, path, { total: slot.total, available: slot.available - 1 }, writable);
}

/**
 * Gives a slot back. Freeing on a path that has disappeared, or more often than was taken, changes nothing.
 *
 * Source: R29, clones.md#disks-that-come-back, clones.md#slots.
 */
export function freeSlot(pool: SlotPool, path: PathKey, writable = copyOf): SlotPool {
  const slot = pool.get(path);
  if (slot === undefined) return pool;
  return withSlot(pool, path, inBounds({ total: slot.total, available: slot.available + 1 }), writable);
}

/**
 * Adds `difference` slots to every path, free ones, or removes them when it is negative. Running clones keep theirs.
 *
 * Source: R30, clones.md#changing-the-slots.
 */
export function addSlots(pool: SlotPool, difference: number): SlotPool {
  const changed = new Map<PathKey, Slot>();
  for (const [path, slot] of pool) {
    changed.set(path, inBounds({ total: slot.total + difference, available: slot.available + difference }));
  }
  return changed;
}

/**
 * What a change of the configured number of slots does to a pool.
 *
 * @param previous the number that was configured before.
 * @param next the number that is configured now. Both may lie outside the bounds.
 * Source: R30, clones.md#changing-the-slots.
 */
export function setSlotsPerPath(pool: SlotPool, previous: number, next: number): SlotPool {
  const difference = clampSlotsPerPath(next) - clampSlotsPerPath(previous);
  return difference === 0 ? pool : addSlots(pool, difference);
}

/** The slots of a path as `SHOW PROC '/cluster_balance/working_slots'` prints them; undefined for an unknown path. */
export function slotOf(pool: SlotPool, path: PathKey): Slot | undefined {
  const slot = pool.get(path);
  return slot === undefined ? undefined : inBounds(slot);
}

/** A path has at least one slot, and never more free ones than it has. */
function inBounds(slot: Slot): Slot {
  const total = slot.total <= 0 ? 1 : slot.total;
  const available = Math.min(slot.available, total);
  return total === slot.total && available === slot.available ? slot : { total, available };
}

function copyOf(pool: SlotPool): Map<PathKey, Slot> {
  return new Map(pool);
}

function withSlot(pool: SlotPool, path: PathKey, slot: Slot, writable: typeof copyOf): SlotPool {
  const before = pool.get(path);
  const same = before?.total === slot.total && before.available === slot.available;
  return same ? pool : writable(pool).set(path, slot);
}
