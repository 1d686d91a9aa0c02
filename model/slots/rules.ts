import { type Cited, cited } from '../clauses.ts';
import { clampSlotsPerPath, type Slot, type SlotPool, setSlotsPerPath } from '../replication/decisions/slots.ts';
import type { CloneEnd } from '../replication/state.ts';

/** Decisions about the clone slots of paths. */
export interface SlotRules {
  /** Whether a path can take one more clone. */
  hasFreeSlot(slot: Slot): boolean;
  /** The number of slots that holds when this one is configured. */
  clampSlots(configured: number): number;
  /** The pool after a change of the configured number. */
  setSlots(pool: SlotPool, previous: number, next: number): SlotPool;
  /** The slots of a path that comes (back) when it had these before. */
  slotsOfNewPath(slotsPerPath: number, before: Slot | undefined): Slot;
  /** Whether this kind of task takes its slots from those that only balancing uses. */
  usesBalanceSlots(type: 'REPAIR' | 'BALANCE', balanceSlotsPerPath: number): boolean;
  /** Where slots are taken in turn: the end whose slot a clone takes first. */
  firstSlot(source: CloneEnd, destination: CloneEnd): CloneEnd;
}

export const referenceSlotRules: Cited<SlotRules> = {
  hasFreeSlot: cited(['R29'], (slot) => slot.available > 0),
  clampSlots: cited(['R30'], clampSlotsPerPath),
  setSlots: cited(['R30'], setSlotsPerPath),
  slotsOfNewPath: cited(['R29', 'R30'], (slotsPerPath) => ({ total: slotsPerPath, available: slotsPerPath })),
  usesBalanceSlots: cited(['R31'], (type, balanceSlotsPerPath) => type === 'BALANCE' && balanceSlotsPerPath > 0),
  firstSlot: cited(['R29'], (source, destination) => (source.backendId < destination.backendId ? source : destination)),
};
