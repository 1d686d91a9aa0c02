import type { Budget } from '../budget.ts';
import type { Shard } from '../jobs.ts';
import type { CaseOccurrence } from './listed.ts';
import type { Measurements } from './measurements.ts';
import type { Ongoing } from './ongoing.ts';
import type { CaseResult } from './result.ts';
import type { Purpose } from './summary.ts';
import type { CaseFailure, CaseTarget, Checked } from './target.ts';

/** A case among those that a search sets out to run. Its further attempts and its alternatives have its number. */
export interface CasePlace {
  readonly name: string;
  /** From 1. */
  readonly number: number;
  /** May be infinite. The generated cases that run only while there is time come beyond it. */
  readonly total: number;
}

/** What a search on a target with its own kind of case is told to do. */
export interface CaseOptions<Case, Run, F extends CaseFailure = CaseFailure> {
  readonly seed: number;
  /** How many cases all shards generate together. May be 0, or infinite with a time limit. */
  readonly runs: number;
  /** Further cases are generated until the generated ones have had this share of the search's time, unless it has shards. */
  readonly generatedShare?: number | undefined;
  /** How many runs it may cost to shrink one finding. */
  readonly shrinkExecutions: number;
  /** For the whole search, shrinking included. */
  readonly timeLimitMs?: number | undefined;
  /** The limit is a default. It then drops no fixed case and none of `runs`, so that a slow machine takes longer and gives the same verdict. */
  readonly isTimeUsual?: boolean | undefined;
  /** A further time limit, which begins at the first violation. It drops no fixed case that is required. */
  readonly afterViolationMs?: number | undefined;
  /** The first violation ends the search, and is shrunk only briefly. */
  readonly bail?: boolean | undefined;
  /** A violation that needs no fault ends the search, and a finding is shrunk for at most a minute. It suits a target that is slow. */
  readonly isBrief?: boolean | undefined;
  /** Ends the search as interrupted, with what it has. */
  readonly signal?: AbortSignal | undefined;
  readonly shard?: Shard | undefined;
  /** An earlier build. A failure counts only if its case does not fail alike there. */
  readonly baseline?: CaseTarget<Case, Run, F> | undefined;
  /** Whether the user's list tolerates a failure. Such a failure ends no search, and is not shrunk. */
  readonly isListed?: ((occurrence: CaseOccurrence) => boolean) | undefined;
  /** Cases from files. They run first, each with all the attempts that the target asks for. */
  readonly stored?: readonly Case[] | undefined;
  /** Gets the runs of a stored case when it has had all its attempts. Of a search that is over, it gets only those that have failed. */
  readonly onStored?: ((scenario: Case, runs: readonly Checked<CaseFailure>[]) => void) | undefined;
  /** Leaves out the fixed cases, so that the target's goals stay unreached. */
  readonly skipsGoals?: boolean;
  /** Called as a case begins. */
  readonly onCase?: ((place: CasePlace) => void) | undefined;
  /** Called once the cases that measure something have all run. */
  readonly onMeasured?: ((soFar: CaseResult<Case, F>) => void) | undefined;
  /** Called whenever the result has changed, so that a process that is killed has not lost it. It has the violations of running cases. */
  readonly onProgress?: ((soFar: CaseResult<Case, F>, phase: Purpose) => void) | undefined;
}

/** What the workload, the driver and the oracle of such a search share. */
export interface CaseContext<Case, Run, F extends CaseFailure> {
  readonly target: CaseTarget<Case, Run, F>;
  readonly options: CaseOptions<Case, Run, F>;
  readonly budget: Budget;
  readonly result: CaseResult<Case, F>;
  readonly measurements: Measurements<Case>;
  readonly ongoing: Ongoing<Case, F>;
}
