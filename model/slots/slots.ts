/*
 * Slot limits (R29 to R31). Slots belong to a storage path, not to a backend.
 *
 * - A path has `tablet_sched_slot_num_per_path` slots for repairs, and two more that only moves use. Neither kind borrows.
 * - A running clone holds one slot at its source and one at its destination. A task that waits holds none, unless the design
 *   takes slots in turn (`inTurn.ts`).
 * - A task that finds no free slot at either end takes nothing and waits. The scheduler goes on to the next task.
 * - Both slots come back however the clone ends.
 *
 * The arithmetic of one pool, and the bounds of 2 and 64, are in `decisions/slots.ts`.
 */

import { taskWith } from '../replication/change.ts';
import { freeSlot, type SlotPool, slotOf, takeSlot } from '../replication/decisions/slots.ts';
import type { Draft } from '../replication/draft.ts';
import { ownPool } from '../replication/shortcuts/ownPool.ts';
import type { Backend, CloneEnd, Disk, Task } from '../replication/state.ts';
import { copyOfMap } from '../util/lists.ts';
import { pairKey } from '../util/pairKey.ts';

/** Whether a task of this kind could occupy a slot of this path now (R29, R31). */
export function isFree(draft: Draft, end: CloneEnd, type: Task['type']): boolean {
  const slot = slotOf(poolOf(draft, type) === 'slots' ? draft.state.slots : draft.state.balanceSlots, slotKey(end));
  return slot !== undefined && draft.rules.hasFreeSlot(slot);
}

/** Occupies a slot at each end of a clone (R29). */
export function takeSlots(draft: Draft, type: Task['type'], source: CloneEnd, destination: CloneEnd): void {
  if (draft.planted.occupiesSlot('source')) takeSlotOf(draft, type, source);
  if (draft.planted.occupiesSlot('destination')) takeSlotOf(draft, type, destination);
}

/** Gives back what a running task occupies; paths that left the cluster are forgotten. */
export function releaseSlots(draft: Draft, { type, source, destination }: Task): void {
  if (source !== undefined && draft.planted.occupiesSlot('source')) release(draft, type, source);
  if (destination !== undefined && draft.planted.occupiesSlot('destination')) release(draft, type, destination);
}

/** Gives back the slot that a waiting task holds, and returns the task without it. */
export function releaseHeld(draft: Draft, task: Task): Task {
  if (task.held === undefined) return task;
  release(draft, task.type, task.held);
  const freed = taskWith(task, { held: undefined });
  draft.state.pending = draft.state.pending.map((other) => (other.id === task.id ? freed : other));
  return freed;
}

/** Releases have no slots for moves alone, so moves and repairs compete there. */
function poolOf({ rules, state }: Draft, type: Task['type']): 'slots' | 'balanceSlots' {
  return rules.usesBalanceSlots(type, state.config.balanceSlotsPerPath) ? 'balanceSlots' : 'slots';
}

/** Gives every path the configured number of slots; what runs goes on, even if that is more than the new number (R30). */
export function takeOverSlots(draft: Draft): void {
  const { state } = draft;
  if (!hasOtherSlots(state)) return;
  const { slotsPerPath } = state.config;
  state.slots = draft.rules.setSlots(state.slots, state.slotsPerPath, slotsPerPath);
  state.slotsPerPath = slotsPerPath;
  draft.changes += 1;
}

/** Whether another number of slots is configured than the paths have. */
export function hasOtherSlots({ slotsPerPath, config }: Draft['state']): boolean {
  return slotsPerPath !== config.slotsPerPath;
}

/** Gives slots to paths that have come (R29); where balancing has its own, these too (R31). */
export function addPaths(draft: Draft, { id }: Pick<Backend, 'id'>, disks: readonly NamedPath[]): void {
  const { state, rules } = draft;
  const { balanceSlotsPerPath } = state.config;
  const keys = disks.map((disk) => slotKey({ backendId: id, pathHash: disk.pathHash }));
  const fresh = (pool: SlotPool, slots: number): SlotPool =>
    keys.reduce((grown, key) => grown.set(key, rules.slotsOfNewPath(slots, pool.get(key))), copyOfMap(pool));
  state.slots = fresh(state.slots, state.slotsPerPath);
  if (balanceSlotsPerPath > 0) state.balanceSlots = fresh(state.balanceSlots, balanceSlotsPerPath);
}

/** Forgets the slots of paths that are gone. */
export function removePaths(draft: Draft, { id }: Pick<Backend, 'id'>, disks: readonly NamedPath[]): void {
  if (!draft.planted.forgetsSlots()) return;
  const keys = new Set(disks.map((disk) => slotKey({ backendId: id, pathHash: disk.pathHash })));
  const without = (pool: SlotPool): SlotPool => new Map([...pool].filter(([key]) => !keys.has(String(key))));
  for (const task of draft.state.pending) if (task.held && keys.has(slotKey(task.held))) releaseHeld(draft, task);
  draft.state.slots = without(draft.state.slots);
  draft.state.balanceSlots = without(draft.state.balanceSlots);
}

/** Makes every slot free again: nothing runs any more. */
export function freeAllSlots(draft: Draft): void {
  const freed = (pool: SlotPool): SlotPool =>
    new Map([...pool].map(([key, { total }]) => [key, { total, available: total }]));
  draft.state.slots = freed(draft.state.slots);
  draft.state.balanceSlots = freed(draft.state.balanceSlots);
}

/** Occupies one slot of a path, if one is free. */
export function takeSlotOf(draft: Draft, type: Task['type'], end: CloneEnd): void {
  const pool = poolOf(draft, type);
  draft.state[pool] = takeSlot(draft.state[pool], slotKey(end), ownPool(draft)) ?? draft.state[pool];
}

function release(draft: Draft, type: Task['type'], end: CloneEnd): void {
  const pool = poolOf(draft, type);
  draft.state[pool] = freeSlot(draft.state[pool], slotKey(end), ownPool(draft));
}

type NamedPath = Pick<Disk, 'pathHash'>;

/** How the pool of a cluster names a path: hashes are only unique within a backend. */
export function slotKey({ backendId, pathHash }: CloneEnd): string {
  return pairKey(backendId, pathHash);
}

/** The end of a clone that a key of the pool names. */
export function endOfKey(key: string | number): CloneEnd {
  const text = String(key);
  const slash = text.indexOf('/');
  if (slash < 0) return { backendId: Number(text), pathHash: '-1' };
  return { backendId: Number(text.slice(0, slash)), pathHash: text.slice(slash + 1) };
}
