import { describe, expect, test } from 'vitest';
import { straceObstacle } from '../../../../host/fileSystem/index.ts';
import { allowsFence, jobOf, opened, outcomeOf } from '../../../testing/jobFiles.ts';

const name = '$(date +%F-%H%M%S)';
const save = 'tar -cf .new -C $SOURCE .';
const cleanUp = 'ls | head -n -1 | xargs -r rm';
const sound = `${save} && sync .new && mv .new ${name} && ${cleanUp}`;

const keysWith = (backup: string) => ({
  store: 'folder',
  keep: 1,
  sweepSeconds: 600,
  backup: `cd $BACKUP_DIR; ${backup}`,
  list: 'ls $BACKUP_DIR',
  restore: 'tar -xmf $BACKUP_DIR/$SNAPSHOT -C $DESTINATION',
});

describe.runIf((await allowsFence()) && !(await straceObstacle()))(
  'a job that writes to a folder',
  { tags: 'long' },
  () => {
    test('has each change of the folder as a request, however it spells the path', async () => {
      const backup = `ln -s $BACKUP_DIR ~/way; echo a >$TMPDIR/t; mkdir -p ~/way/d d; cp $TMPDIR/t d/f; ln d/f g; : >g
      mv d e; rm -f none; sync g; rm -r "$PWD/../store/e"; mktemp -p . tmp.AXXXXX >/dev/null`;
      const job = await opened(jobOf(keysWith(backup)));
      const requests: string[] = [];
      job.intercept?.(({ text, serve }) => serve('pass').then(() => requests.push(text) > 0));
      await job.backup?.();
      expect(requests.join(', ')).toBe(
        'mkdir d, create d/f, write d/f, link g, overwrite g, rename d to e, sync g, remove e/f, remove e, create tmp.XXXXXX',
      );
    });

    test.each([
      [
        'kill the job after each',
        `tar -cf ${name} -C $SOURCE . && ${cleanUp}`,
        /^killed before file operation \d, `write /,
      ],
      ['refuse each request once', sound.replace(' && sync', '; sync'), /^EIO at file operation \d, `write .new`/],
      ['fill the disk at each', sound.replace(' && sync', '; sync'), /^the disk was full from file operation/],
      ['cut the power at each', sound.replace(' && sync .new', ''), /^power lost after .* was synced/],
      ['hold each', `${sound} || ls | tail -1 | xargs rm`, /^a second run overlapped/],
      ['the source is empty', sound, /^the source is an empty folder; no backup can be restored/],
      [
        'temporary files run out',
        sound.replace(save, 'tar -cf ~/staged -C $SOURCE .; cp ~/staged .new'),
        /^the disk for temporary files has only 4096 bytes/,
      ],
    ])('violates in "%s" if it is careless', async (scenario, backup, message) => {
      expect(await outcomeOf(keysWith(backup), scenario)).toMatch(message);
    });

    test('violates if `find -mtime` lets its last backup expire after a failure', async () => {
      const keys = {
        ...keysWith(`${save} && mv .new ${name}; s=$?; find . -type f -mtime +7 -delete; exit $s`),
        keepDays: 7,
      };
      expect(await outcomeOf(keys, 'uploads are denied')).toMatch(/had no room; no backup can be restored/);
    });

    test('keeps its hard links through the days and through a power loss', async () => {
      const job = await opened(
        jobOf({ ...keysWith('[ -e a ] || echo >a; ln a $RUN; sync'), unlock: 'stat -c %h $BACKUP_DIR/a' }),
      );
      await job.backup?.();
      await job.renewSource?.(9);
      job.recordDisk?.();
      await job.backup?.();
      expect((await job.crashDisk?.(0))?.states).toBe(1);
      expect(await job.unlock?.()).toBe('3\n');
    });

    test('has an older backup restored again once a file that it needs has changed', async () => {
      const backup = '[ $RUN = 4 ] && : >1.tar; tar -cf $RUN.tar -C $SOURCE . && ln -s $RUN.tar $RUN';
      const job = await opened(jobOf({ ...keysWith(backup), list: 'ls $BACKUP_DIR | grep -v tar' }));
      const restorable = [];
      for (let runs = 0; runs < 4; runs += 1) {
        await job.renewSource?.(1);
        await job.backup?.();
        restorable.push((await job.list())[0]?.restorable);
      }
      expect(restorable).toEqual([true, true, true, false]);
    });

    test('that promises a consistent copy must keep the writer out', async () => {
      const keys = { consistent: true, writer: 'flock ~/lock $CHANGE' };
      const scenario = 'the source changes';
      expect(await outcomeOf({ ...keysWith(sound), ...keys }, scenario)).toContain(
        'the source changes during the run; no backup can be restored',
      );
      expect(await outcomeOf({ ...keysWith(`flock ~/lock ${sound}`), ...keys }, scenario)).toBe('conforms');
    });
  },
);
