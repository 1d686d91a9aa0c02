/** Declares the budget of a store: how much it may lose, and for how long it may stall, and still conform. */

import { between, objectOf, optional, type SchemaOf } from '../../../../model/util/schema.ts';
import { SECOND_PROCESS } from './library.ts';

/** What one fault may cost. */
export interface Allowance {
  /** The time from the oldest lost write to the fault, or to the newest lost write if that is later. Nothing when absent. */
  readonly lostMs?: number;
  /** The longest time without an acknowledged write, while the store promises to serve. `settleMs` when absent. */
  readonly stalledMs?: number;
}

/** What every fault may cost. The allowance under the name of a fault overrides that for this fault. */
export interface Budget extends Allowance {
  readonly [fault: string]: Allowance | number | undefined;
}

/** The name under which a budget knows the loss of the leader's machine. */
export const MACHINE_LOSS = 'machine-loss';

/** A scenario runs for several times as long as its budget. */
const LONGEST_MS = 120_000;

const allowance = {
  lostMs: optional(
    'For how long before a fault its acknowledged writes may be lost, in milliseconds.',
    between(0, LONGEST_MS),
  ),
  stalledMs: optional('For how long writes may stall, in milliseconds.', between(1, LONGEST_MS)),
};

/** The schema of a budget that may name these faults. */
export function budgetSchema(faults: readonly string[]): SchemaOf<Budget> {
  const ofFaults = [...faults, MACHINE_LOSS].map((name) => [name, optional(objectOf(allowance, false))]);
  return objectOf({ ...allowance, ...Object.fromEntries(ofFaults) }, false);
}

/** What this fault may cost. One of two processes may be killed, which costs what a crash does. */
export function allowanceFor(
  budget: Budget | undefined,
  fault: string,
): { readonly [Key in keyof Allowance]: number | undefined } {
  const own = budget?.[fault] ?? (fault === SECOND_PROCESS ? budget?.crash : undefined);
  const { lostMs = budget?.lostMs, stalledMs = budget?.stalledMs } = typeof own === 'object' ? own : {};
  return { lostMs, stalledMs };
}

/** The longest stall that any fault may cause; 0 without a budget for stalls. */
export function longestStallMs(budget: Budget = {}): number {
  return Math.max(0, ...Object.keys(budget).map((name) => allowanceFor(budget, name).stalledMs ?? 0));
}

/** Whether any fault may take acknowledged writes. */
export function mayLose(budget: Budget = {}): boolean {
  return Object.keys(budget).some((name) => (allowanceFor(budget, name).lostMs ?? 0) > 0);
}
