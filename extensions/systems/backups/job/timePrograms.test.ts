import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { locate } from '../../../host/processes/guard.ts';
import { jobOf, opened } from '../../testing/jobFiles.ts';
import { hasRealTime } from './clock.ts';
import { DATE, scriptOf } from './timePrograms.ts';

test('names from the real clock are recognised', () => {
  const names = ['db-2030-05-17', '20300517T1200', 'b1905206400', '2031-05-17', 'b17'];
  expect(names.filter((name) => hasRealTime(name, Date.UTC(2030, 4, 17)))).toEqual(names.slice(0, 3));
});

describe.runIf(process.platform === 'linux')('with programs', { tags: 'long' }, () => {
  test.each([
    [[], '2040-03-10'],
    [['-d', '7 days ago'], '2040-03-03'],
    [['--date=-2 days'], '2040-03-08'],
    [['-ud', 'yesterday 09:00'], '2040-03-09'],
    [['-d', '2020-01-05 + 1 day'], '2020-01-06'],
    [['-d', '20200105'], '2020-01-05'],
    [['-d@86400'], '1970-01-02'],
    [['-d', 'last sunday'], '2040-03-04'],
    [['-d', 'last saturday'], '2040-03-03'],
    [['-d', 'next Friday'], '2040-03-16'],
    [['-d', 'saturday'], '2040-03-10'],
    [['-d', 'last sunday -2 weeks 09:30'], '2040-02-19'],
    [['-d', '1 month ago'], '2040-02-10'],
    [['-d', 'Sun, 05 Jan 2020 10:00:00 GMT'], '2020-01-05'],
  ])('on Saturday 2040-03-10, date %j gives %s', (words, day) => {
    const offset = Math.round((Date.UTC(2040, 2, 10, 12) - Date.now()) / 1000);
    const env = { TZ: 'UTC', TABLETPROOF_OFFSET: `${offset}` };
    const script = scriptOf(DATE, locate('date'), locate('date'));
    expect(execFileSync('/bin/sh', ['-c', script, 'date', ...words, '+%F'], { env }).toString()).toBe(`${day}\n`);
  });

  test('a file in the folder of backups has its age, however a job asks for it', async () => {
    const unlock = `cd "$BACKUP_DIR"; touch new
      find . -type f -mtime +7; find . -type f -mtime -10 -ctime +7; find . -type f ! -newermt "$(date -d '3 days ago')"
      for file in old new; do echo $(( ($(date +%s) - $(stat -c %Y $file) + 60) / 86400 )) $(( (NOW - $(date -r $file +%s) + 60) / 86400 )); done`;
    const setup = 'touch "$BACKUP_DIR/old"';
    const job = await opened(jobOf({ keep: 1, store: 'folder', backup: ':', list: ':', restore: ':', setup, unlock }));
    await job.renewSource?.(8);
    expect(await job.unlock?.()).toBe('./old\n./old\n./old\n8 8\n0 0\n');
  });
});
