import type { Repetition } from './finding.ts';

/** How a failing case is run again. */
export interface Repeating {
  /** The most runs. */
  readonly runs: number;
  /** With true it ends at the first failure. Otherwise it measures how often the case fails. */
  readonly untilFailure: boolean;
  isOver(): boolean;
}

/** Counts how often a case fails again. A run that the time limit has cut short counts only if it failed. */
export async function repeat(failsAgain: () => Promise<boolean>, how: Repeating): Promise<Repetition> {
  let [runs, failures] = [0, 0];
  while (runs < how.runs && !(how.untilFailure && failures > 0) && !how.isOver()) {
    const hasFailed = await failsAgain();
    if (hasFailed || !how.isOver()) runs += 1;
    if (hasFailed) failures += 1;
  }
  return { runs, failures };
}
