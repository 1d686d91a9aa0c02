/**
 * Declares the scenario step of the fault `crash-points`, which restarts a store on the states that a crash could leave
 * on its disks, with the parameters that a fixture can give that step.
 */

import type { Search } from './observations.ts';

/** The name of the fault and of its step. */
export const FAULT = 'crash-points';

/** The largest `pick` of a step. */
export const LARGEST_PICK = 9999;

/** The members of the step beside `do` and `nodes`. */
export interface SearchParameters {
  /** `writes` when absent. */
  readonly during?: Search;
  /** For how long further states are tried once the required ones are. When absent, the driver's `crashPointsMs`. */
  readonly ms?: number;
  /** So many states or calls are tried, in the place of one of each form. */
  readonly sample?: number;
  /** Chooses the follower that returns, and the sample of a long recording. */
  readonly pick?: number;
  /** States or calls of this form are tried first, and the search then ends at its first finding. */
  readonly form?: string;
  /** When absent, the driver's `strictPosix`. */
  readonly strictPosix?: boolean;
  /** If the store cannot be recorded, the promises of the fault are still checked by its other steps. */
  readonly optional?: boolean;
}

/** A search stops all nodes, whichever the step names. */
export interface CrashPointsStep extends SearchParameters {
  readonly do: typeof FAULT;
  readonly nodes: readonly string[];
}

/** The parameters of a step, with their defaults filled in. */
export interface SearchOptions {
  readonly search: Search;
  readonly ms: number;
  readonly sample: number | undefined;
  /** From this time of `performance.now()` on, the rest of a sample is left out. May be infinite. */
  readonly sampleEndMs: number;
  readonly pick: number;
  readonly form: string | undefined;
  readonly isStrict: boolean;
  readonly isKillOnly: boolean;
  readonly isOptional: boolean;
}
