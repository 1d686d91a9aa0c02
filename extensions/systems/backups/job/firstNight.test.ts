import { describe, expect, test } from 'vitest';
import { checkSystem } from '../../runner/checkSystem.ts';
import { allowsFence, archiveJob, jobOf, opened, outcomeOf } from '../../testing/jobFiles.ts';

const sound = archiveJob();

describe.runIf(await allowsFence())(
  'a first backup that reports success while nothing restores',
  { tags: 'long' },
  () => {
    test.each([
      [
        { ...archiveJob('tar -cf .new -C ~ site'), setup: 'ln -s $SOURCE ~/site' },
        /^snapshot 1 .* only the link "site".*tar -h/,
      ],
      [
        { ...sound, backup: 'echo Backup complete', list: 'ls $BACKUP_DIR | grep .' },
        /^run 1 reports success.* holds nothing \(not even the first/,
      ],
      [archiveJob('tar -cf .new -T /dev/null'), /holds 1 \(not restorable\).*not even the first/],
      [archiveJob('tar -cz -C $SOURCE . | tr a b >.new'), /holds 1 \(not restorable\).*gzip/],
    ])('is a finding (%#)', async (keys, message) => {
      expect(await outcomeOf(keys, 'a rotation')).toMatch(message);
    });

    test.each([
      [{ ...sound, backup: 'tar -cf /var/tmp/all -C $SOURCE .' }, /stored nothing in .* bytes elsewhere/],
      [archiveJob('tar -cf .new /no/such/data || :'), /stored too little .*no\/such\/data: Cannot stat/],
      [{ ...sound, backup: 'tra -cf $BACKUP_DIR/1 $SOURCE; :' }, /tra: command not found/],
      [{ ...sound, list: 'echo $BACKUP_DIR/1' }, /restore .* fails: .*No such file/],
      [{ ...sound, restore: 'tar -xmf $BACKUP_DIR/$SNAPSHOT' }, /restore .* gives nothing/],
    ])('is blamed on the job file where the kit has evidence (%#)', async (keys, evidence) => {
      const outcome = await outcomeOf(keys, 'a rotation');
      expect(outcome).toContain('the job cannot be checked');
      expect(outcome).toMatch(evidence);
    });

    test('is a finding whatever it prints, once another copy of the job has worked', async () => {
      const open = jobOf(archiveJob('[ -e $SOURCE/constant.txt ] || { tra || exit 0; }; tar -cf .new -C $SOURCE .'));
      const first = await opened(open);
      await first.backup?.();
      await first.list();
      const withoutSource = async () => {
        const driver = await open();
        return { ...driver, renewSource: (days: number) => driver.renewSource?.(days, 'missing') };
      };
      const { findings } = await checkSystem(withoutSource, { scenarios: ['a rotation'], bail: true, jobs: 1 });
      expect(findings[0]?.failure.message).toContain('run 1 reports success');
    });
  },
);
