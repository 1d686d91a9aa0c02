import { expect, test } from 'vitest';
import { sumOf } from '../../../model/util/lists.ts';
import { sample } from '../../../properties/fastCheck.ts';
import { harshnesses } from '../history/checker.ts';
import { SystemTarget } from '../runner/target.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { check, complaints } from '../testing/verdicts.ts';
import { Denials } from './denials.ts';
import type { Backups, RetentionPromise } from './driver.ts';
import { repertoires } from './repertoire.ts';
import { monthOf } from './retention.ts';
import type { BackupStep } from './steps.ts';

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

/** What any of some policies keeps. */
const anyOf =
  (...policies: readonly Policy[]): Policy =>
  (days, today) =>
    days.filter((day) => policies.some((policy) => policy(days, today).includes(day)));

/** The newest snapshots of certain days. */
const newest =
  (count: number, isChosen = (_day: number) => true): Policy =>
  (days) =>
    days.filter(isChosen).slice(0, count);

const everything: Policy = (days) => days;

/** A job that deletes what no policy keeps, and only after it has saved. */
function jobWith(promise: Partial<RetentionPromise>, ...policies: readonly Policy[]): () => Backups {
  return failingJob(promise, anyOf(...policies), everything);
}

/** A job whose runs succeed unless its store or its source fails. It keeps by one policy after a success, and by another after a failure. */
function failingJob(promise: Partial<RetentionPromise>, afterSuccess: Policy, afterFailure: Policy): () => Backups {
  return () => {
    const denials = new Denials();
    let today = FIRST_DAY;
    let hasSource = true;
    let days: readonly number[] = [];
    return {
      keep: 1,
      ...promise,
      ...denials.faults,
      settleMs: 1000,
      firstDay: FIRST_DAY,
      faults: ['overlap', 'missing'],
      async renewSource(passed, fault) {
        today += passed;
        hasSource = fault === undefined;
        return today - FIRST_DAY;
      },
      async backup() {
        const hasSaved = hasSource && !denials.refuses('put', [`${today}`]);
        const all = hasSaved ? [today, ...days] : days;
        const staying = (hasSaved ? afterSuccess : afterFailure)(all, today);
        days = all.filter((day) => staying.includes(day) || denials.refuses('delete', [`${day}`]));
        if (!hasSaved) throw new Error('not saved');
      },
      list: async () => days.map((day) => ({ id: `${day}`, restorable: true, version: day - FIRST_DAY })),
      close: async () => {},
    };
  };
}

const tiers = { keepDaily: 7, keepWeekly: 4, keepMonthly: 12 };
const daily = lastOf((day) => day, 7);
const weeks = { keepDaily: 7, keepWeekly: 4 };
const byPeriods = anyOf(daily, lastOf(isoWeek, 4), lastOf(month, 12));
const byCounts = anyOf(daily, newest(4, isSaturday), newest(12, isFirstOfMonth));
const byAges = anyOf(newest(1), younger(7), younger(28, isSaturday));
const byWeekday: Policy = (days) => days.filter((day) => days.find((each) => each % 7 === day % 7) === day);
const daysAndWeeks = anyOf(newest(1), younger(14), newest(4, isSaturday));

/** Keeps one fewer in each tier to which the day would add. */
const makingRoom: Policy = (days, today) =>
  anyOf(
    newest(6),
    newest(isSaturday(today) ? 3 : 4, isSaturday),
    newest(isFirstOfMonth(today) ? 11 : 12, isFirstOfMonth),
  )(days, today);

/** Drops the oldest of a tier on each of its days, as a rotation of numbered names does. */
const shifting =
  (isChosen: (day: number) => boolean): Policy =>
  (days, today) =>
    days.filter((day) => !isChosen(today) || day !== days.slice(7).findLast(isChosen));

/** Gives up its whole chain before a full backup. */
const startingOver =
  (isChosen: (day: number) => boolean): Policy =>
  (days, today) =>
    isChosen(today) ? [] : days;

test.for([
  ['counts periods', jobWith(tiers, daily, lastOf(isoWeek, 4), lastOf(month, 12))],
  ['begins its weeks on Sunday', jobWith({ keepDaily: 7, keepWeekly: 4 }, daily, lastOf(sundayWeek, 4))],
  ['expires chosen days by age', jobWith(tiers, younger(7), younger(28, isSaturday), younger(360, isFirstOfMonth))],
  [
    'takes the first Sunday for the month',
    jobWith(tiers, younger(7), younger(28, isSaturday), younger(365, isFirstSunday)),
  ],
  ['counts periods even after a failure', failingJob(tiers, byPeriods, byPeriods)],
  ['makes room in each tier before it saves', failingJob(tiers, byCounts, makingRoom)],
  ['names its snapshots by the day of the week', jobWith({ keepDaily: 7 }, byWeekday)],
  [
    'lets days expire while it fails, as it has declared',
    failingJob({ keepDays: 14, keepWeekly: 4 }, daysAndWeeks, daysAndWeeks),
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
  [
    'lets its days expire while it fails',
    failingJob(weeks, byAges, byAges),
    'no backup, although the job promises `keepDaily',
  ],
  [
    'lets its weeks expire while it fails',
    failingJob(weeks, byAges, anyOf(daily, younger(28, isSaturday))),
    'no backup, although the job promises `keepWeekly',
  ],
  [
    'shifts its weeks although it has failed',
    failingJob(weeks, anyOf(daily, newest(4, isSaturday)), shifting(isSaturday)),
    'no backup, although the job promises `keepWeekly',
  ],
  [
    'shifts its months although it has failed',
    failingJob(tiers, byCounts, shifting(isFirstOfMonth)),
    'no backup, although the job promises `keepMonthly',
  ],
  [
    'deletes the snapshot of the weekday before it saves',
    failingJob({ keepDaily: 7 }, byWeekday, (days, today) => days.filter((day) => day % 7 !== today % 7)),
    'delete or overwrite old backups last',
  ],
  ...[0, 1, 2, 3, 4, 5, 6].map((weekday) => {
    const job = failingJob(
      {},
      newest(1),
      startingOver((day) => day % 7 === weekday),
    );
    return [`starts over on day ${weekday} of the week`, job, 'no backup can be restored'] as const;
  }),
  ['starts over on the first of a month', failingJob({}, newest(1), startingOver(isFirstOfMonth)), 'no backup can be'],
  ['keeps 360 days for a year', jobWith({ keepDays: 365 }, younger(360)), 'before it was 365 days old'],
  ['deletes, but says that it never does', jobWith({ keepsAll: true }, daily), 'declared never to delete'],
] as const)('a job violates that %s', { tags: 'long' }, async ([, open, words]) => {
  expect((await check(open, { bail: true })).findings[0]?.failure.message).toContain(words);
});

test('the failing nights of the calendar are not blamed for a loss months later', { tags: 'long' }, async () => {
  const { findings } = await check(jobWith(tiers, daily, lastOf(isoWeek, 4), lastOf(month, 10)), { bail: true });
  expect(findings[0]?.failure.kind).toContain('without any fault');
});

test('the declared calendar comes before any scenario of a fault', { tags: 'long' }, async () => {
  const { summaries = [] } = await check(jobWith(weeks, daily, lastOf(isoWeek, 4)));
  expect(summaries.slice(0, 2).map(({ caseId }) => caseId)).toEqual(['nights', 'calendar']);
});

test.for([
  ['that needs no fault has none', jobWith({ keepDaily: 7 }, newest(3)), harshnesses.none],
  ['in a failing night has that of a fault', failingJob(weeks, byAges, byAges), harshnesses.other],
  [
    'months after failing nights has it too',
    jobWith(tiers, daily, lastOf(isoWeek, 4), lastOf(month, 10)),
    harshnesses.other,
  ],
] as const)('of all harshnesses, a loss %s', { tags: 'long' }, async ([, open, harshness]) => {
  expect((await check(open, { bail: true })).findings[0]?.failure.harshness).toBe(harshness);
});

test('random scenarios have nights that fail', { tags: 'long' }, async () => {
  const open = failingJob({}, newest(1), startingOver(isFirstOfMonth));
  const { findings } = await check(open, { scenarios: ['rotation'], runs: 30, seed: 1, bail: true });
  expect(findings[0]?.failure.message).toContain('no backup can be restored');
  expect(findings[0]?.scenario.steps.length).toBeLessThanOrEqual(2);
});

test('random scenarios let runs fail for one day, and for as long as the longest tier reaches', () => {
  const open = jobWith(tiers, byPeriods);
  const [{ faults }] = repertoires(open());
  const drawn = faults.flatMap(({ steps }) => sample(steps, { seed: 1, numRuns: 200 }));
  const lengths = drawn.flatMap(({ begin: [step] }) => (step?.do === 'failingNights' ? (step.days ?? []) : []));
  expect([Math.min(...lengths), Math.max(...lengths)]).toEqual([1, 12 * 31 + 1]);
});

test('runs that fail for a year begin with a week of nights, and end on its last day', async () => {
  const pauses: number[] = [];
  const job = jobWith(tiers, byPeriods)();
  const renewSource: Backups['renewSource'] = async (days, fault) => {
    if (fault !== undefined) pauses.push(days);
    return (await job.renewSource?.(days, fault)) ?? 0;
  };
  const steps: readonly BackupStep[] = [{ do: 'failingNights', fault: 'missing', days: 365 }];
  const { violations } = await inFakeTime(async () => {
    const target = await SystemTarget.open(() => ({ ...job, renewSource }));
    const scenario = { system: 'backups', steps };
    return target.run(scenario, { purpose: 'search', isOver: () => false }).finally(() => target.close());
  });
  expect([violations, pauses.slice(0, 7), sumOf(pauses)]).toEqual([[], [1, 1, 1, 1, 1, 1, 1], 365]);
});
