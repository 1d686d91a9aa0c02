/**
 * Provides the shorthands with which the fixed scenarios of a store are written in code, such as the steps
 * `write` and `stop('leader')`. No scenario needs a last step that ends its faults and reads: the kit always does that.
 */

import { durations } from '../../../host/durations.ts';
import type { Check, FixedGoal } from '../../scenarios/check.ts';
import { fixedScenario } from '../../scenarios/fixedScenario.ts';
import type { Store } from '../driver/store.ts';
import { stepsOf } from './goals.ts';
import type { NodeRef, StoreStep } from './step.ts';

/** A goal of any store, or of those with a certain design. */
export type StoreGoal<Driver extends Store = Store> = FixedGoal<Driver, StoreStep>;

/** A check of any store, or of those with a certain design. */
export type StoreCheck<Driver extends Store = Store> = Check<Driver, StoreStep>;

// The schema in `steps.ts` says what each of these steps does.
export const writers = { do: 'startWriters' } as const;
export const write = { do: 'write' } as const;
export const patientWrite = { do: 'write', patient: true } as const;
export const patientRead = { do: 'read', patient: true } as const;
export const heal = { do: 'heal' } as const;
export const awaitAnswer = { do: 'awaitAnswer' } as const;
export const findWorstLoss = { do: 'findWorstLoss' } as const;
export const countCopies = { do: 'countCopies' } as const;
export const stop = stepsOf('stop');
export const start = stepsOf('start');
export const restart = stepsOf('restart');
export const freeze = stepsOf('freeze');
export const resume = stepsOf('resume');

/** Lets time pass, but no more than a step may. */
export function wait(ms: number): StoreStep {
  return { do: 'wait', ms: Math.min(Math.ceil(ms), durations.outages.longestWaitMs) };
}

/** Lets time pass: `mostMs`, or less on a system that settles quickly. */
export function hold({ settleMs }: Store, mostMs: number): StoreStep {
  return wait(Math.min(mostMs, durations.outages.longestHoldMs(settleMs)));
}

/** A list of one scenario. */
export function scenario(id: string, name: string, ...steps: readonly StoreStep[]): StoreGoal['scenarios'] {
  return [fixedScenario(id, name, steps)];
}

/** The followers, then the leader. */
export function rolesOf({ nodes }: { readonly nodes: { readonly length: number } }): readonly NodeRef[] {
  return [...Array.from({ length: nodes.length - 1 }, (_, nth) => `follower${nth + 1}`), 'leader'];
}

/** All roles but the leader. */
export function followersOf(driver: Store): readonly NodeRef[] {
  return rolesOf(driver).slice(0, -1);
}
