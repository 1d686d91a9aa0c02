/**
 * Runs a backup job on chosen simulated days, so that a few runs show how the job would keep and expire its snapshots
 * over a year. The days include the ends of a week, a month and a year, both with runs that work and with runs that fail.
 */

import { hasGainedDigit, runsToNextDigit } from './checks/counter.ts';
import { Runs } from './checks/runs.ts';
import { NIGHTS } from './goals.ts';
import { AROUND_NEW_MONTH, daysToExpiry, monthOf, WEEK, weekOf } from './retention.ts';
import { type CalendarBoundary, isOffered, type NightlyFault, nightlyFaults } from './steps.ts';
import type { WatchedStore } from './store.ts';
import { nextClockChange, type Zone } from './times.ts';

/** The most runs that are spent to let a counter gain a digit. */
const MOST_RUNS_FOR_COUNTER = 100;
/** The most nights in a row by which the kit waits for a snapshot to get old. It leaps over the others. */
const MOST_NIGHTS = 12;
/** Five days before the end of a year, and two after it. */
const aroundNewYear = { before: 5, nights: 7 };
/** The most weeks in a row in which the job runs each night. */
const MOST_WEEKS = 5;

/**
 * The nights of `around`, counted from the first day after the boundary. They are fewer than a week, since a whole week
 * obliges a job to a weekly backup, which it may make on a later day that the next leap would skip.
 */
const AROUND = [-2, -1, 0, 1];

/** A job may keep two periods more than it promises, and give up one to make room. The period after those decides. */
const SPARE_PERIODS = 4;

/** The days that pass before each of so many nights in a row. */
function inRow(nights: number, beforeFirst = 1): readonly number[] {
  return Array.from({ length: nights }, (_, nth) => (nth === 0 ? beforeFirst : 1));
}

/** The first day of the next such month of the year, from 0. */
function nextMonthNamed(month: number, day: number): number {
  return monthOf(day, ((month + 11 - new Date(day * 86_400_000).getUTCMonth()) % 12) + 1).first;
}

/** The first day after the next such boundary. In UTC the clock never changes, and any night will do. */
function dayAfter(boundary: CalendarBoundary, day: number, zone: Zone | undefined): number {
  switch (boundary) {
    case 'week':
      return weekOf(day).last + 1;
    case 'month':
      return monthOf(day).last + 1;
    case 'February':
      return nextMonthNamed(2, day);
    case 'year':
      return nextMonthNamed(0, day);
    case 'clock change':
      return zone === undefined ? day + 1 : nextClockChange(day, zone);
  }
}

/** Chooses the days on which a job runs. */
export class Calendar {
  private readonly store: WatchedStore;
  private readonly runAfter: (days: number) => Promise<void>;
  private readonly failAfter: (days: number, fault: NightlyFault) => Promise<void>;
  readonly #runs: Runs;

  /**
   * @param runAfter ends all faults, lets so many days pass, and runs the job until it has made a snapshot and cleaned up.
   * @param failAfter lets so many days pass, and runs the job once with a fault.
   */
  constructor(
    store: WatchedStore,
    runAfter: (days: number) => Promise<void>,
    failAfter: (days: number, fault: NightlyFault) => Promise<void>,
  ) {
    this.store = store;
    this.runAfter = runAfter;
    this.failAfter = failAfter;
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

  /** @param run lets so many days pass, and runs the job under the faults that are in force. */
  async around(
    boundary: CalendarBoundary,
    zone: Zone | undefined,
    run: (days: number) => Promise<void>,
  ): Promise<void> {
    // At least one night is skipped, so that these do not make a week with earlier ones.
    const first = dayAfter(boundary, this.#today + 3, zone);
    for (const night of AROUND) if (this.#today < first + night) await run(first + night - this.#today);
  }

  /**
   * Lets runs fail from the next night on, while backups that must stay grow old. After a week, or once all snapshots
   * could have been replaced, each run comes twice as late as the last, since years of nights would take too long.
   */
  async failFor(days: number, fault: NightlyFault): Promise<void> {
    const nights = [...inRow(Math.min(days, Math.max(WEEK, this.store.repository.retention.outageRuns)))];
    for (let passed = nights.length; passed < days; passed *= 2) nights.push(Math.min(passed, days - passed));
    await this.#fail(fault, nights);
  }

  /**
   * Lets runs fail on each day of a week, and on until all snapshots could have been replaced. They begin when all have
   * expired, since the first loss ends the scenario, and should be the worst.
   */
  async failingNights(fault: NightlyFault): Promise<void> {
    const { driver, repository } = this.store;
    const { retention } = repository;
    const pause = retention.outageDays(this.#runs.today);
    const nights = driver.firstDay === undefined ? inRow(WEEK, pause) : this.#aroundNewMonth(pause);
    await this.#fail(fault, inRow(Math.max(nights.length, retention.outageRuns), nights[0]));
  }

  /**
   * Runs the job each night through whole weeks and a whole month, whichever day it takes for theirs. It then runs on the
   * first and the last day of each month, until those periods have left their tiers. Runs fail after each of the two
   * parts, when its tiers are full.
   */
  async tiers(): Promise<void> {
    const { driver, repository } = this.store;
    const { keepWeekly = 0, keepMonthly = 0 } = driver;
    const { horizonDays, atMost } = repository.retention;
    const start = keepMonthly > 0 ? monthOf(this.#today, 1).first : this.#today + 1;
    const nightly = Math.max(7 * Math.min(keepWeekly + 1, MOST_WEEKS), Math.min(atMost + 2, 7 * MOST_WEEKS));
    const lastNight = Math.max(start + nightly, keepMonthly > 0 ? monthOf(start).last + 1 : 0);
    await this.runAfter(start - this.#today);
    while (this.#today < lastNight) await this.runAfter(1);
    await this.#wearDown(keepWeekly, () => inRow(WEEK));
    while (this.#today < start + horizonDays) await this.runAfter(Math.max(1, monthOf(this.#today).last - this.#today));
    if (keepMonthly > 0) await this.#wearDown(keepMonthly, () => this.#aroundNewMonth());
  }

  /** Repeats some failing nights with each fault for as long as they change the snapshots, and then lets the job recover. */
  async #wearDown(periods: number, nights: () => readonly number[]): Promise<void> {
    const { driver, repository } = this.store;
    const held = () => JSON.stringify(repository.restorable.map(({ id, version }) => [id, version]).sort());
    for (const fault of nightlyFaults.filter((each) => isOffered({ do: 'failingNights', fault: each }, driver))) {
      let before: string | undefined;
      for (let rounds = 0; rounds < periods + SPARE_PERIODS && before !== held(); rounds += 1) {
        before = held();
        await this.#fail(fault, nights());
      }
    }
    await this.runAfter(1);
  }

  /** @param nights the days that pass before each run. A job that waits its fault out would do so on each of them. */
  async #fail(fault: NightlyFault, nights: readonly number[]): Promise<void> {
    for (const days of nights) {
      await this.failAfter(days, fault);
      if (this.#runs.latest.hasWaitedOut) return;
    }
  }

  /** Jobs make their monthly backup on the last day of a month, on the first, or on some day of the first week. */
  #aroundNewMonth(leastPause = 1): readonly number[] {
    return inRow(AROUND_NEW_MONTH, monthOf(this.#today + leastPause).last - this.#today);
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
