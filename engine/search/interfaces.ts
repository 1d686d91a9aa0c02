/**
 * All that differs between targets. A `Trial` is a case with what is needed to run it once, such as its number, and a `Run` is what
 * the target made of it. The loop looks into neither.
 */

import type { Budget } from './budget.ts';
import type { Finding } from './finding.ts';
import type { JobPlan } from './jobs.ts';
import type { EndMs } from './pacing/timeLimit.ts';

/** The trials of a batch run concurrently. The next batch is asked for when they have been checked, so it may depend on them. */
export type Batches<Trial> = Iterable<readonly Trial[]> | AsyncIterable<readonly Trial[]>;

/** Where cases come from. */
export interface Workload<Trial> {
  /** The cases that do not depend on the seed. They run first, and only in the first shard. */
  fixed?(): Batches<Trial>;
  /** The same for cases in independent parts, which share the lanes of the jobs. */
  fixedParts?(): readonly Batches<Trial>[];
  /** The numbered jobs, which depend only on the seed. Shards and threads divide them. */
  readonly jobs: JobPlan;
  /** The cases of a job, or the promise of whoever does it in place of this loop, such as another thread. */
  job(number: number): Batches<Trial> | Promise<void>;
  /** Cases that depend on all runs before them, and so cannot be divided. */
  readonly adaptive?: AdaptiveWorkload<Trial> | undefined;
}

/** Generates cases from what the target has shown so far. */
export interface AdaptiveWorkload<Trial> {
  /** The streams of a stage run concurrently, such as one on each cluster. */
  stages(): Iterable<readonly Batches<Trial>[]>;
  /** Whether it has more cases, for the time that shrinking has left. */
  readonly hasMore: boolean;
}

/** How a target runs cases. */
export interface Driver<Trial, Run, F extends Finding = Finding> {
  /** @throws TargetError when the target breaks off */
  run(trial: Trial, endMs: EndMs): Promise<Run>;
  /** Runs a checked trial again, as far as that is needed to decide whether its failures count. */
  retry?(trial: Trial, run: Run): Promise<void>;
  /** Makes the case of a finding small, by `shrink`, and keeps the result. */
  shrink?(finding: F, endMs: EndMs): Promise<void>;
  /** How many findings are shrunk at a time, and whether the first may take the time of the others. */
  readonly shrinking?: { readonly lanes: number; readonly isGreedy: boolean };
  /** Runs the shrunk findings on a target that no earlier case has touched. */
  confirm?(): Promise<void>;
}

/** What counts as a failure. */
export interface Oracle<Trial, Run, F extends Finding = Finding> {
  /** Checks a run, keeps its findings, and tells the budget of a violation. */
  check(trial: Trial, run: Run): void | Promise<void>;
  /** The findings that are worth shrinking. Shrinking can meet others, which come in a further round. */
  toShrink?(): Batches<F>;
}

/** The part of a search that tests one case. */
export interface Tester<Trial, Run> {
  readonly driver: Pick<Driver<Trial, Run>, 'run' | 'retry'>;
  readonly oracle: Pick<Oracle<Trial, Run>, 'check'>;
  readonly budget: Budget;
  /** Called after each run that was checked. */
  readonly onProgress?: (() => void) | undefined;
}

/** One search on one target. */
export interface Search<Trial, Run, F extends Finding = Finding> extends Tester<Trial, Run> {
  readonly workload: Workload<Trial>;
  readonly driver: Driver<Trial, Run, F>;
  readonly oracle: Oracle<Trial, Run, F>;
}
