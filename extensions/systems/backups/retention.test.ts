import { expect, test } from 'vitest';
import { check, complaints } from '../testing/verdicts.ts';
import { Denials } from './denials.ts';
import type { Backups, RetentionPromise } from './driver.ts';
import { monthOf } from './retention.ts';

/** Chooses the days whose snapshots stay. They are given with the newest first. */
type Policy = (days: readonly number[], today: number) => readonly number[];

const FIRST_DAY = Date.UTC(2030, 11, 24) / 86_400_000;
const isoWeek = (day: number): number => Math.floor((day + 3) / 7);
const sundayWeek = (day: number): number => Math.floor((day + 4) / 7);
const month = (day: number): number => monthOf(day).first;

/** The last snapshot of each of the latest periods that have one, as restic and borg keep them. */
const lastOf =
  (periodOf: (day: number) => number, count: number): Policy =>
  (days) =>
    days.filter((day, nth) => nth === 0 || periodOf(day) !== periodOf(days[nth - 1] ?? 0)).slice(0, count);

/** The snapshots of certain days until they have an age, as scripts with `find -mtime` keep them. */
const younger =
  (age: number, isChosen = (_day: number) => true): Policy =>
  (days, today) =>
    days.filter((day) => isChosen(day) && today - day <= age);

const isSaturday = (day: number): boolean => day % 7 === 2;
const isFirstOfMonth = (day: number): boolean => month(day) === day;
const isFirstSunday = (day: number): boolean => day % 7 === 3 && day - month(day) < 7;

/** A job whose runs always succeed unless the store denies them, and that then deletes what no policy keeps. */
function jobWith(promise: Partial<RetentionPromise>, ...policies: readonly Policy[]): () => Backups {
  return () => {
    const denials = new Denials();
    let today = FIRST_DAY;
    let days: readonly number[] = [];
    return {
      keep: 1,
      ...promise,
      ...denials.faults,
      settleMs: 1000,
      firstDay: FIRST_DAY,
      faults: ['overlap'],
      async renewSource(passed) {
        today += passed;
        return today - FIRST_DAY;
      },
      async backup() {
        if (denials.refuses('put', [`${today}`])) throw new Error('denied');
        const all = [today, ...days];
        const staying = new Set(policies.flatMap((policy) => policy(all, today)));
        days = all.filter((day) => staying.has(day) || denials.refuses('delete', [`${day}`]));
      },
      list: async () => days.map((day) => ({ id: `${day}`, restorable: true, version: day - FIRST_DAY })),
      close: async () => {},
    };
  };
}

const tiers = { keepDaily: 7, keepWeekly: 4, keepMonthly: 12 };
const daily = lastOf((day) => day, 7);

test.for([
  ['counts periods', jobWith(tiers, daily, lastOf(isoWeek, 4), lastOf(month, 12))],
  ['begins its weeks on Sunday', jobWith({ keepDaily: 7, keepWeekly: 4 }, daily, lastOf(sundayWeek, 4))],
  ['expires chosen days by age', jobWith(tiers, younger(7), younger(28, isSaturday), younger(360, isFirstOfMonth))],
  [
    'takes the first Sunday for the month',
    jobWith(tiers, younger(7), younger(28, isSaturday), younger(365, isFirstSunday)),
  ],
  ['keeps a year of days', jobWith({ keepDays: 365 }, younger(365))],
  ['never deletes, and says so', jobWith({ keepsAll: true }, (days) => days)],
] as const)('a job conforms that %s', { tags: 'long' }, async ([, open]) => {
  expect(complaints(await check(open, { runs: 5 }))).toEqual([]);
});

test.for([
  ['makes no weekly snapshot', jobWith(tiers, daily, lastOf(month, 12)), '`keepWeekly: 4`'],
  ['keeps a week too few', jobWith({ keepDaily: 7, keepWeekly: 4 }, daily, lastOf(isoWeek, 3)), '`keepWeekly: 4`'],
  ['keeps a month too few', jobWith(tiers, daily, lastOf(isoWeek, 4), lastOf(month, 10)), '`keepMonthly: 12`'],
  [
    'expires its months by the age of its weeks',
    jobWith(tiers, daily, lastOf(isoWeek, 4), younger(28, isFirstOfMonth)),
    '`keepMonthly: 12`',
  ],
  ['keeps every day of its weeks', jobWith({ keepDaily: 7, keepWeekly: 4 }, younger(28)), 'at most 16 snapshots'],
  ['keeps 360 days for a year', jobWith({ keepDays: 365 }, younger(360)), 'before it was 365 days old'],
  ['deletes, but says that it never does', jobWith({ keepsAll: true }, daily), 'declared never to delete'],
] as const)('a job violates that %s', { tags: 'long' }, async ([, open, words]) => {
  expect((await check(open, { bail: true })).findings[0]?.failure.message).toContain(words);
});
