import { type Cited, cited } from '../../clauses.ts';
import { clampSlotsPerPath, type Slot, type SlotPool, setSlotsPerPath } from '../decisions/slots.ts';
import type { Task, TaskState } from '../state.ts';

/** Decisions about the clone slots of paths. */
export interface SlotRules {
  /** Whether a path can take one more clone. */
  hasFreeSlot(slot: Slot): boolean;
  /** Which ends of a clone occupy a slot. */
  occupiesSlot(end: 'source' | 'destination'): boolean;
  /** Whether a clone that ends like this gives its slots back. */
  releasesSlots(ended: TaskState, type?: Task['type']): boolean;
  /** How many of the possible sources are tried for a free slot. */
  sourcesTried(sources: number): number;
  /** Whether the scheduler goes on to the next task when one finds no free slot. */
  goesOnAfterBusy(): boolean;
  /** Whether an attempt that finds no free slot at the source leaves the destination's alone. */
  attemptLeavesSlots(): boolean;
  /** The number of slots that holds when this one is configured. */
  clampSlots(configured: number): number;
  /** Whether a round of the scheduler takes over a new number of slots before it starts clones, rather than afterwards. */
  updatesSlotsFirst(): boolean;
  /** The pool after a change of the configured number. */
  setSlots(pool: SlotPool, previous: number, next: number): SlotPool;
  /** The slots of a path that comes (back) when it had these before. */
  slotsOfNewPath(slotsPerPath: number, before: Slot | undefined): Slot;
  /** Whether the slots of a path that is gone are forgotten. */
  forgetsSlots(): boolean;
  /** Whether this kind of task takes its slots from those that only balancing uses. */
  usesBalanceSlots(type: 'REPAIR' | 'BALANCE', balanceSlotsPerPath: number): boolean;
  /** Whether running clones keep their slots when a waiting task is purged from the queue. */
  purgeKeepsSlots(): boolean;
}

export const referenceSlotRules: Cited<SlotRules> = {
  hasFreeSlot: cited(['R29'], (slot) => slot.available > 0),
  occupiesSlot: cited(['R29'], () => true),
  releasesSlots: cited(['R29'], () => true),
  sourcesTried: cited(['R29'], (sources) => sources),
  goesOnAfterBusy: cited(['R29'], () => true),
  attemptLeavesSlots: cited(['R29'], () => true),
  clampSlots: cited(['R30'], clampSlotsPerPath),
  updatesSlotsFirst: cited(['R30'], () => true),
  setSlots: cited(['R30'], setSlotsPerPath),
  slotsOfNewPath: cited(['R29', 'R30'], (slotsPerPath) => ({ total: slotsPerPath, available: slotsPerPath })),
  forgetsSlots: cited(['R29', 'R30'], () => true),
  usesBalanceSlots: cited(['R31'], (type, balanceSlotsPerPath) => type === 'BALANCE' && balanceSlotsPerPath > 0),
  purgeKeepsSlots: cited(['R29'], () => true),
};
