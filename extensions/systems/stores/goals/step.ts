/**
 * Declares the types of the steps in a scenario for a replicated store. `steps.ts` has their schema and their wording.
 */

import type { FaultStep } from './faultStep.ts';

/**
 * A node by its role when the scenario began (`leader`, `follower1`), by its place in the driver's list (`node1`), or by
 * its role at the step (`newLeader`, `lastStarted`). So a scenario means the same after an election, and on another system.
 */
export type NodeRef = string;

/** The steps that are no fault's. */
export type OwnStep =
  | { readonly do: 'write' | 'read'; readonly patient?: boolean }
  | { readonly do: 'startWriters' | 'heal' | 'countCopies' | 'compact' }
  | { readonly do: 'wait'; readonly ms: number }
  | { readonly do: 'replace'; readonly node: NodeRef };

/** `stepSchema` says what each does. */
export type ReplicatedStep = OwnStep | FaultStep;

/** The longest time that a step `wait` may let pass. */
export const LONGEST_WAIT_MS = 600_000;
