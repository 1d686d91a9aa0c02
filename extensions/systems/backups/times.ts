/**
 * Chooses the times of day at which the runs of a backup job begin. A scheduler is never punctual, operators move a job
 * to another hour, and clocks change twice a year, so a job must not take a day for 86,400 seconds.
 */

import * as fc from 'fast-check';

/**
 * Each has daylight saving. All lie east of UTC, in which a job has made its first backup: a clock that the kit cannot
 * move would otherwise run backwards when the zone is set.
 */
export const zones = ['Europe/London', 'Europe/Berlin', 'Australia/Sydney', 'Australia/Lord_Howe'] as const;

/** One of {@link zones}. */
export type Zone = (typeof zones)[number];

/** When the later runs begin. */
export interface RunTimes {
  /** Local times such as `02:00:01`, which the runs take in turn. */
  readonly times: readonly string[];
  /** The job's time zone; UTC when absent. */
  readonly zone?: Zone;
}

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** A run must end on its own day, since the kit could otherwise not tell for which day its backup stands. */
const LATEST = '23:45:00';

/** A job may rightly do nothing if its last backup is only some hours old. Such guards commonly allow 20 hours. */
const LEAST_PAUSE_MS = 21 * HOUR_MS;

/** No zone has its midnight within this quarter of an hour. It is the hour of runs whose times are not varied. */
const SAFE_WINDOW = { fromMs: 2 * HOUR_MS, lengthMs: 14 * 60_000 };

/**
 * Those of the fixed scenarios: an hour earlier, midnight, a second earlier, digits that a shell takes for octal, the
 * end of the day, and back in steps. There are 13, so that each meets every day of the week.
 */
export const variedTimes: readonly string[] = [
  '01:00:00',
  '00:00:00',
  '02:00:01',
  '02:00:00',
  '08:09:08',
  LATEST,
  '21:00:00',
  '18:00:00',
  '15:00:00',
  '12:00:00',
  '09:00:00',
  '06:00:00',
  '03:00:00',
];

function dateAt(day: number): Temporal.PlainDate {
  return Temporal.PlainDate.from('1970-01-01').add({ days: day });
}

/** The day, counted from 1970, on which the clocks of a zone next change after a given one. */
export function nextClockChange(day: number, zone: Zone): number {
  const change = dateAt(day + 1)
    .toZonedDateTime(zone)
    .getTimeZoneTransition('next');
  return change === null ? day + 1 : change.toPlainDate().since(dateAt(0)).days;
}

/**
 * The instant nearest to a local time at which a run can begin. The date must be the same in the zone and in UTC, since
 * a job may count its days by either.
 *
 * @param day counted from 1970.
 * @param zone `unknown` for a job that sets its own. Only the minutes then vary.
 */
export function startOfRun(day: number, time: string, zone: Zone | 'UTC' | 'unknown', lastStartMs: number): number {
  const at = (plainTime: string, timeZone: string): number =>
    dateAt(day).toZonedDateTime({ timeZone, plainTime }).epochMilliseconds;
  if (zone === 'unknown') {
    const { fromMs, lengthMs } = SAFE_WINDOW;
    return day * DAY_MS + fromMs + ((at(time, 'UTC') - day * DAY_MS) % lengthMs);
  }
  const earliestMs = Math.max(day * DAY_MS, lastStartMs + LEAST_PAUSE_MS);
  return Math.min(Math.max(at(time, zone), earliestMs), at(LATEST, zone));
}

function timeAt(seconds: number): string {
  return new Date(1000 * Math.min(Math.max(seconds, 0), 86_399)).toISOString().slice(11, 19);
}

/** A first time, often at a boundary, and others that are a second, a minute or hours from the one before. */
export function randomTimes(): fc.Arbitrary<readonly string[]> {
  // Clocks change between one and three in the morning.
  const boundaries = [0, 1, 1.5, 2, 2.5, 3, 12, 24].map((hours) => 3600 * hours);
  const first = fc.oneof({ weight: 2, arbitrary: fc.constantFrom(...boundaries) }, fc.nat(86_399));
  const shift = fc.oneof(
    { weight: 3, arbitrary: fc.constantFrom(-1, 1, 0, -60, 60, -3600, 3600) },
    fc.integer({ min: -3 * 3600, max: 21 * 3600 }),
  );
  return fc.tuple(first, fc.array(shift, { minLength: 1, maxLength: 4 })).map(([start, shifts]) => {
    const seconds = [start];
    for (const each of shifts) seconds.push((seconds.at(-1) ?? start) + each);
    return seconds.map(timeAt);
  });
}

/** What shrinking tries in the place of some times: UTC, and then fewer of them. */
export function simplerTimes({ times, zone }: RunTimes): readonly RunTimes[] {
  const half = Math.floor(times.length / 2);
  const halves = half === 0 ? [] : [times.slice(0, half), times.slice(half)];
  return [...(zone ? [{ times }] : []), ...halves.map((rest) => ({ times: rest, ...(zone && { zone }) }))];
}
