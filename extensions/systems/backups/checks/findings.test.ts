import { describe, expect, test } from 'vitest';
import { straceObstacle } from '../../../host/fileSystem/index.ts';
import { checkSystem } from '../../runner/checkSystem.ts';
import { allowsFence, archiveJob, jobOf, outcomeOf } from '../../testing/jobFiles.ts';

const QUICK = ['the source is missing', 'the source is empty', 'at one request'];
const checked = (keys: object, scenarios: readonly string[]) =>
  checkSystem(jobOf(keys), { scenarios, shrinkExecutions: 0, jobs: 1 });

describe.runIf((await allowsFence()) && !(await straceObstacle()))(
  'the findings of a job file',
  { tags: 'long' },
  () => {
    test('are one for each flaw of the usual script for cron, the gravest first', async () => {
      const backup = 'tar -czf $BACKUP_DIR/$(date +%F) $SOURCE; find $BACKUP_DIR -type f -mtime +7 -delete';
      const { findings, properties, totals } = await checked({ ...archiveJob(), keepDays: 7, backup }, QUICK);
      expect(findings.map(({ failure }) => failure.kind)).toEqual([
        'no backup is left, since the job goes on after an error',
        'no backup is left, since the job does not sync',
        'no backup is left, since the job saves an empty source',
        'a partial backup is listed, since it has its name before it is finished',
      ]);
      expect(findings[0]?.failure.message).toMatch(/pauses of \d+ days before run 2 .*set -euo pipefail/);
      expect(properties.filter(({ verdict }) => verdict === 'fail').map(({ id }) => id)).toEqual([
        'SN-2',
        'SP-3',
        'SN-25',
      ]);
      const lostBy = (happened: string) =>
        totals?.incidents?.find((each) => each.happened === happened)?.costs[0]?.text;
      expect(['the source is missing', 'the job was killed'].map(lostBy)).toEqual(['all', 'none']);
    });

    test('give no advice on a fault that a loss does not need', async () => {
      const { findings } = await checked({ ...archiveJob(), keep: 2 }, [
        'hold one',
        'cut the power at one',
        'a rotation',
      ]);
      expect(findings.map(({ failure }) => failure.kind)).toEqual(['an older backup is lost, without any fault']);
      const backup = 'tar -cf $BACKUP_DIR/$RUN -C $SOURCE . && rm -f $BACKUP_DIR/$((RUN - 1))';
      expect(await outcomeOf({ ...archiveJob(), keep: 2, backup }, 'hold one')).not.toContain('overlaps: false');
    });

    test.each(['night after night', 'as people have it'])(
      'do not blame the data for a loss of each night, with "%s"',
      async (name) => {
        const backup = 'tar -cf $BACKUP_DIR/$RUN -C $SOURCE . && rm -f $BACKUP_DIR/$((RUN - 1))';
        const open = jobOf({ ...archiveJob(), keep: 2, backup });
        const { findings } = await checkSystem(open, { scenarios: [name], bail: true, shrinkExecutions: 1, jobs: 1 });
        expect(findings.map(({ failure }) => failure.kind)).toEqual(['an older backup is lost, without any fault']);
      },
    );

    test('do not say that nights have missed their aim if the ids have no counter', async () => {
      const backup = 'cd $BACKUP_DIR; tar -cf $(date +%F) -C $SOURCE .; ls | head -n -1 | xargs -r rm';
      expect(await checked({ ...archiveJob(), backup }, ['nights'])).toMatchObject({
        verdict: 'conforms',
        unproven: [],
      });
    });

    test('do not blame the clock for the clean-up of a job that follows it', async () => {
      const backup = 'cd $BACKUP_DIR; rm -f *; tar -cf $(date +%F) -C $SOURCE .';
      const message = await outcomeOf({ ...archiveJob(), keepDaily: 3, backup }, 'night after night');
      expect(message).toContain('was lost');
      expect(message).not.toContain('clock');
    });

    test('do not take a backup that is written under an old name for one that is deleted', async () => {
      const backup = 'tar -cf $BACKUP_DIR/night$((RUN % 3)) -C $SOURCE .';
      const { findings } = await checked({ ...archiveJob(), keepAtMost: 3, backup }, ['kill the job after each']);
      expect(findings.map(({ failure }) => failure.cause?.name)).toEqual(['partial']);
    });

    test('say that a job deletes what it has just saved', async () => {
      const backup = 'tar -cf $BACKUP_DIR/a -C $SOURCE . && find $BACKUP_DIR -type f -mtime 0 -delete';
      expect(await outcomeOf({ ...archiveJob(), backup }, 'a rotation')).toContain(
        'deletes the backup that it has just made',
      );
    });

    test('show a loss that needs two kills in a row', async () => {
      const backup = `set -e; cd $BACKUP_DIR; rm -f old; [ ! -e new ] || mv new old; tar -cf .new -C $SOURCE .; mv .new new`;
      const keys = { ...archiveJob(), keepAtMost: 2, backup, sweepSeconds: 600 };
      expect(await outcomeOf(keys, 'kill the job after each')).toBe('conforms');
      expect(await outcomeOf(keys, 'runs in a row')).toMatch(
        /^for the second run in a row, killed .*no backup can be restored/,
      );
    });

    test('show a second run that starts between two programs', async () => {
      const keys = {
        keep: 1,
        env: { URL: '$AWS_ENDPOINT_URL/$BUCKET/latest' },
        backup:
          'set -e; tar -cf ~/all -C $SOURCE .; data=$(base64 ~/all || :); rm -f ~/all; base64 -d <<<$data >~/$$; curl -fsS -T ~/$$ $URL',
        list: 'echo latest',
        restore: 'curl -fsS $URL | tar -xm -C $DESTINATION',
        sweepSeconds: 600,
      };
      expect(await outcomeOf(keys, 'hold each request')).toBe('conforms');
      expect(await outcomeOf(keys, 'start of each program')).toMatch(
        /^a second run overlapped at the start of `base64`.*flock/,
      );
    });

    test('are none, and the verdict is unknown, if the run could not be recorded for a power cut', async () => {
      const job = archiveJob('rm -rf .links; cp -al $SOURCE .links; tar -cf .new -C $SOURCE .');
      const { totals, verdict, properties } = await checked(job, ['cut the power at each']);
      expect([totals?.faults.map(({ name }) => name), verdict]).toEqual([[], 'unknown']);
      expect(properties[0]?.reason).toMatch(/could not inject the fault "power": .* changed in a way .*notPromised/);
    });
  },
);
