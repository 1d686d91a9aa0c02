/** Follows the cases that measure something, such as those that fill the table of a report. They go before all other work. */
import type { Goal } from './target.ts';

const POLL_MS = 100;

/** The goals with a `measureRank`, until their first case has run. */
export class Measurements<Case> {
  readonly #waiting: Goal<Case>[];
  #running = 0;

  constructor(goals: readonly Goal<Case>[]) {
    this.#waiting = goals
      .filter(({ measureRank, obstacle }) => measureRank !== undefined && obstacle === undefined)
      .sort((one, other) => (one.measureRank ?? 0) - (other.measureRank ?? 0));
  }

  /** How many have not begun. */
  get waiting(): number {
    return this.#waiting.length;
  }

  /** Whether all have run. */
  get isComplete(): boolean {
    return this.waiting + this.#running === 0;
  }

  /**
   * Waits while the last ones run. Other work on the same machine would hold them up, and distort their times.
   * @param isOver ends the wait, since a case that breaks off never ends.
   */
  async awaitLast(isOver: () => boolean): Promise<void> {
    while (this.waiting === 0 && !this.isComplete && !isOver()) await new Promise((go) => setTimeout(go, POLL_MS));
  }

  /** Gives the next one, which counts as running until `end` is called. */
  begin(): Goal<Case> | undefined {
    const goal = this.#waiting.shift();
    if (goal !== undefined) this.#running += 1;
    return goal;
  }

  /** Notes that one has run. */
  end(): void {
    this.#running -= 1;
  }
}
