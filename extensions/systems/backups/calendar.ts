/**
 * Runs a backup job without faults on chosen simulated days, so that a few runs show how the job would keep and expire
 * its snapshots over a year. The days include the end of a year and the ends of weekly and monthly retention periods.
 */

import { hasGainedDigit, runsToNextDigit } from './checks/counter.ts';
import { Runs } from './checks/runs.ts';
import { NIGHTS } from './goals.ts';
import { daysToExpiry, monthOf } from './retention.ts';
import type { WatchedStore } from './store.ts';

/** The most runs that are spent to let a counter gain a digit. */
const MOST_RUNS_FOR_COUNTER = 100;
/** The most nights in a row by which the kit waits for a snapshot to get old. It leaps over the others. */
const MOST_NIGHTS = 12;
/** Five days before the end of a year, and two after it. */
const aroundNewYear = { before: 5, nights: 7 };
/** The most weeks in a row in which the job runs each night. */
const MOST_WEEKS = 5;

/** Lets a job run without faults. */
export class Calendar {
  readonly #runs: Runs;

  /** @param runAfter lets so many days pass, and runs the job until it has made a snapshot and cleaned up. */
  constructor(
    private readonly store: WatchedStore,
    private readonly runAfter: (days: number) => Promise<void>,
  ) {
    this.#runs = store.run.view(Runs);
  }

  /** Runs the job each night: until it has run so often in all, over the end of a year, and until a snapshot has expired. */
  async nights(until: number): Promise<void> {
    const { driver, repository } = this.store;
    const firstId = repository.ids.length;
    while (this.#runs.count < until) await this.runAfter(1);
    const hasDates = driver.firstDay !== undefined && !driver.without?.clock;
    await this.runAfter(hasDates ? this.#daysToEndOfYear() : 1);
    const keepDays = daysToExpiry(driver) > 0 ? repository.retention.days : 0;
    const nights = Math.max(hasDates ? aroundNewYear.nights : 1, Math.min(keepDays, MOST_NIGHTS));
    for (let night = 0; night < nights; night += 1) await this.runAfter(1);
    // The first snapshot of these nights must be there on its last day, and may go on the next.
    if (keepDays > nights) for (const days of [Math.max(1, keepDays - 1 - nights), 1, 1]) await this.runAfter(days);
    const isNear = (more = Number.POSITIVE_INFINITY): boolean => more <= MOST_RUNS_FOR_COUNTER;
    const { ids } = repository;
    while (!hasGainedDigit(ids) && isNear(runsToNextDigit(ids.slice(firstId)))) await this.runAfter(1);
    do await this.runAfter(1);
    while (driver.firstDay !== undefined && repository.finished < NIGHTS);
  }

  /**
   * Runs the job each night through whole weeks and a whole month, whichever day it takes for theirs. It then runs on the
   * first and the last day of each month, until those periods have left their tiers.
   */
  async tiers(): Promise<void> {
    const { driver, repository } = this.store;
    const { keepWeekly = 0, keepMonthly = 0 } = driver;
    const { horizonDays, atMost } = repository.retention;
    const start = keepMonthly > 0 ? monthOf(this.#today, 1).first : this.#today + 1;
    const inRow = Math.max(7 * Math.min(keepWeekly + 1, MOST_WEEKS), Math.min(atMost + 2, 7 * MOST_WEEKS));
    const lastNight = Math.max(start + inRow, keepMonthly > 0 ? monthOf(start).last + 1 : 0);
    await this.runAfter(start - this.#today);
    while (this.#today < lastNight) await this.runAfter(1);
    while (this.#today < start + horizonDays) await this.runAfter(Math.max(1, monthOf(this.#today).last - this.#today));
  }

  get #today(): number {
    return (this.store.driver.firstDay ?? 0) + this.#runs.today;
  }

  #daysToEndOfYear(): number {
    const tomorrow = this.#today + 1;
    const month = new Date(tomorrow * 86_400_000).getUTCMonth();
    const { last } = monthOf(tomorrow, 11 - month);
    // The last day of a year would leave no night before its end.
    const end = tomorrow < last ? last : monthOf(tomorrow, 12).last;
    return Math.max(tomorrow, end + 1 - aroundNewYear.before) - this.#today;
  }
}
