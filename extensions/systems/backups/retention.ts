/**
 * Computes from a backup job's retention promise, such as `keep` or `keepWeekly`, how many snapshots must and may stay,
 * and for how long. Scenarios are planned and listings are judged by these numbers. Days are counted from 1970.
 */

import type { Backups, RetentionPromise } from './driver.ts';

/** A week or a month. */
export interface CalendarPeriod {
  readonly first: number;
  readonly last: number;
}

/** A rule such as "one snapshot of each of the last four weeks". */
export interface Tier {
  /** The member of the promise. */
  readonly name: string;
  readonly count: number;
  periodOf(day: number): CalendarPeriod;
  /** The earliest day whose period must still have a snapshot. */
  earliestOn(today: number): number;
}

export const WEEK = 7;
/** So many nights are the last of a month and the first week of the next. */
export const AROUND_NEW_MONTH = 1 + WEEK;

const DAY_MS = 86_400_000;
/** Names with two digits for the year go wrong in 2100, so the clock stops leaping after so many days. */
const LONGEST_CALENDAR = 24_000;

/** The week of a day, from Monday to Sunday. */
export function weekOf(day: number): CalendarPeriod {
  // 1970 began on a Thursday.
  const first = day - ((day + 3) % 7);
  return { first, last: first + 6 };
}

/** The month of a day, or a month that lies so many after that one. */
export function monthOf(day: number, later = 0): CalendarPeriod {
  const date = new Date(day * DAY_MS);
  const startOf = (months: number) => Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + months) / DAY_MS;
  return { first: startOf(later), last: startOf(later + 1) - 1 };
}

/** Such as `2031-05-17`. */
export function dateOf(day: number): string {
  return new Date(day * DAY_MS).toISOString().slice(0, 10);
}

/** The oldest period may go a little early, since some jobs begin their weeks on Sunday, or give each month 30 days. */
function tiersOf({ keepWeekly = 0, keepMonthly = 0 }: RetentionPromise): readonly Tier[] {
  const tiers: readonly Tier[] = [
    {
      name: 'keepWeekly',
      count: keepWeekly,
      periodOf: weekOf,
      earliestOn: (today) => weekOf(today + 1).first - 7 * (keepWeekly - 1),
    },
    {
      name: 'keepMonthly',
      count: keepMonthly,
      periodOf: (day) => monthOf(day),
      earliestOn: (today) => monthOf(today + 7, 1 - keepMonthly).first,
    },
  ];
  return tiers.filter(({ count }) => count > 0);
}

/** The numbers by which scenarios are planned, and listings are judged. */
export class Retention {
  readonly keep: number;
  readonly keepsAll: boolean;
  /** Each snapshot that is younger stays. */
  readonly days: number;
  /** The part of those days that is a tier, and so is not used up by runs that fail. */
  readonly daily: number;
  readonly tiers: readonly Tier[];
  /** Whether the promise counts days, weeks or months. Such a job may expire by age or by number. */
  readonly isTiered: boolean;
  /** No snapshot that is older has to stay for its age; 0 if none does. */
  readonly horizonDays: number;
  /** How many snapshots may stay, beside those that are younger than `keepDays`. */
  readonly atMost: number;
  /** After so many runs, the next should make the job delete. */
  readonly runsToFill: number;

  constructor(promise: RetentionPromise) {
    const { keep, keepAtMost, keepDays = 0, keepDaily = 0, keepWeekly = 0, keepMonthly = 0 } = promise;
    this.keep = keep;
    this.keepsAll = promise.keepsAll === true;
    this.days = Math.max(keepDays, keepDaily);
    this.daily = keepDaily;
    this.tiers = tiersOf(promise);
    this.isTiered = keepDaily + keepWeekly + keepMonthly > 0;
    this.horizonDays = Math.max(this.days, 7 * keepWeekly, 31 * keepMonthly);
    // Tools round each tier up by a period, and may delete before they save.
    const inTiers = [this.days, keepWeekly, keepMonthly].reduce((sum, count) => sum + (count && count + 2), 0);
    this.atMost = keepAtMost ?? keep + (this.isTiered ? inTiers : 0);
    this.runsToFill = this.isTiered ? Math.max(keep, keepDaily) : this.atMost;
  }

  /** More runs than it takes a job to replace its snapshots. */
  get outageRuns(): number {
    return this.runsToFill + 1;
  }

  /** How many days pass before a run. A job that expires by age deletes in each run only if its snapshots get too old. */
  usualDays(daysSoFar: number): number {
    const leaps = this.days > 0 && !(this.isTiered && this.days > 31);
    return leaps && daysSoFar < LONGEST_CALENDAR ? this.days + 2 : 1;
  }

  /** The same for a run that is meant to fail. The job is in most danger when all its snapshots are too old. */
  outageDays(daysSoFar: number): number {
    return this.horizonDays > 0 && daysSoFar < LONGEST_CALENDAR ? this.horizonDays + 2 : 1;
  }

  /** Whether so many days have passed that a further scenario should get a fresh system. */
  isWornOut(daysSoFar: number): boolean {
    return daysSoFar > LONGEST_CALENDAR / 3;
  }
}

/** The age at which the kit can see a snapshot expire; 0 if there is none, or it cannot let that time pass. */
export function daysToExpiry(driver: Backups): number {
  return driver.without?.clock ? 0 : new Retention(driver).horizonDays;
}
