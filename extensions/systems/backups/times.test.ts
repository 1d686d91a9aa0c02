import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { checkSystem } from '../runner/checkSystem.ts';
import { allowsFence, archiveJob, jobOf, opened } from '../testing/jobFiles.ts';
import { DAY_MS } from './job/clock.ts';
import { hasOwnZone } from './job/ownZone.ts';
import { dateOf } from './retention.ts';
import { nextClockChange, randomTimes, startOfRun, variedTimes, zones } from './times.ts';

const HOUR_MS = 3_600_000;
const dayOf = (date: string): number => Date.parse(date) / DAY_MS;
const dateIn = (zone: string, ms: number): string =>
  Temporal.Instant.fromEpochMilliseconds(ms).toZonedDateTimeISO(zone).toPlainDate().toString();

test('the next change of the clock is found in both halves of the earth', () => {
  const next = (date: string, zone: (typeof zones)[number]) => dateOf(nextClockChange(dayOf(date), zone));
  expect(next('2030-01-01', 'Europe/Berlin')).toBe('2030-03-31');
  expect(next('2030-03-31', 'Europe/Berlin')).toBe('2030-10-27');
  expect(next('2030-01-01', 'Australia/Sydney')).toBe('2030-04-07');
});

test('each run has its own date, in its zone and in UTC, also across a change of the clock', async () => {
  const property = fc.property(randomTimes(), fc.constantFrom(...zones), fc.nat(1000), (times, zone, from) => {
    const first = nextClockChange(dayOf('2030-01-01') + from, zone) - 2;
    let lastMs = 0;
    for (const [nth, time] of [...times, ...times].entries()) {
      const ms = startOfRun(first + nth, time, zone, lastMs);
      const dates = [ms, ms + HOUR_MS / 5].flatMap((each) => [dateIn(zone, each), dateIn('UTC', each)]);
      expect(new Set(dates)).toEqual(new Set([dateOf(first + nth)]));
      expect(ms - lastMs).toBeGreaterThanOrEqual(21 * HOUR_MS);
      lastMs = ms;
    }
  });
  await fc.assert(property, { seed: 1 });
});

test('a run begins at the time that was asked for, where that is possible', () => {
  const start = startOfRun(dayOf('2030-07-01'), '08:09:08', 'Europe/Berlin', 0);
  expect(new Date(start).toISOString()).toBe('2030-07-01T06:09:08.000Z');
});

test('under an unknown zone, all times of a day have one date in every zone', () => {
  const starts = variedTimes.map((time) => startOfRun(dayOf('2030-07-01'), time, 'unknown', 0));
  expect(new Set(starts).size).toBeGreaterThan(5);
  for (const zone of ['America/St_Johns', 'America/Noronha', 'America/Sao_Paulo', 'Asia/Kathmandu'])
    expect(new Set(starts.map((ms) => dateIn(zone, ms))).size).toBe(1);
});

test.each([
  ['TZ=UTC date', false],
  ['export TZ="Etc/UTC"; ./plain.sh', false],
  ['TZ=EST5EDT date', true],
  ['TZ=UTC+5 date', true],
  ['bash nightly.sh', true],
])('whether `%s` sets a zone of its own: %s', (command, isZoned) => {
  const folder = tempFolder();
  writeFileSync(join(folder, 'plain.sh'), 'date');
  writeFileSync(join(folder, 'nightly.sh'), 'python3 "$(dirname "$0")/name.py"');
  writeFileSync(join(folder, 'name.py'), 'ZoneInfo("Asia/Tokyo")');
  expect(hasOwnZone([command], folder)).toBe(isZoned);
});

/** A job that keeps one backup of each of three days. It names each by its second, and `isSameDay` compares two of those. */
function dailyJob(isSameDay: string) {
  const backup = `set -eu; cd $BACKUP_DIR; tar -cf .new -C $SOURCE .; mv .new $(date +%s); kept=0
    for time in $(ls -r); do
      if ((kept == 3)) || { ((kept > 0)) && ${isSameDay}; }; then rm $time; else kept=$((kept + 1)) later=$time; fi
    done`;
  return { ...archiveJob(), keepDaily: 3, backup };
}

describe.runIf(await allowsFence())('a job file', { tags: 'long' }, () => {
  const nights = (keys: object) => checkSystem(jobOf(keys), { scenarios: ['nights'], bail: true, jobs: 1 });
  const byHours = dailyJob('((later - time < 86400))');

  test('violates without a fault if it takes a day for 24 hours', async () => {
    const [finding] = (await nights(byHours)).findings;
    expect(finding?.failure).toMatchObject({ property: 'SN-2', harshness: 0 });
    expect(finding?.failure.message).toMatch(/the last runs? began at .* UTC/);
    expect(finding?.scenario.steps[0]?.do).toBe('setTimes');
  });

  test.each([
    ['compares dates', dailyJob('[ $(date -d @$later +%F) = $(date -d @$time +%F) ]')],
    ['has a zone of its own', dailyJob('(export TZ=EST5; [ $(date -d @$later +%F) = $(date -d @$time +%F) ])')],
    ['does not promise to cope with varied times', { ...byHours, notPromised: { 'varied-times': 'it is punctual' } }],
  ])('conforms if it %s', async (_, keys) => {
    // Nights that begin five seconds later each time are at the mercy of a slow machine, so the last job gets a margin.
    const backup = keys.backup.replace('< 86400', '< 86000');
    expect(await nights({ ...keys, backup })).toMatchObject({ verdict: 'conforms', findings: [] });
  });

  test('finds its zone, and a file with the time at which it was written', async () => {
    const unlock = 'cd $BACKUP_DIR; [ -e file ] || touch file; echo $TZ $(date -u +%H) $(date -ur file +%H)';
    const job = await opened(jobOf({ ...archiveJob(), unlock }));
    job.setTimes?.({ times: ['12:30:00', '10:30:00', '20:30:00'], zone: 'Europe/Berlin' });
    const told = [];
    for (let night = 0; night < 3; night += 1) {
      await job.renewSource?.(1);
      told.push(await job.unlock?.());
    }
    expect(told).toEqual(['Europe/Berlin 11 11\n', 'Europe/Berlin 09 11\n', 'Europe/Berlin 19 11\n']);
  });
});
