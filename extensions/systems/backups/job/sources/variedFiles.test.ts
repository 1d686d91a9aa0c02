import { chmodSync, cpSync, mkdirSync, rmSync, statSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { validatorOf } from '../../../../../adapters/documents/schemaCompiler.ts';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { sample } from '../../../../../properties/fastCheck.ts';
import { checkSystem } from '../../../runner/checkSystem.ts';
import { allowsFence, archiveJob, jobOf, opened, outcomeOf } from '../../../testing/jobFiles.ts';
import { changeSchema, randomChanges } from '../../data.ts';
import { VariedFiles } from './variedFiles.ts';

const isValid = (change: unknown): boolean => 'value' in validatorOf(changeSchema, 'change')(change);
const DATA = 'as people have it';

test.each(['/etc/passwd', '../a', 'a/../../b', 'a/..', 'a//b', '.', 'a\nb', ''])(
  'a fixture cannot write to %j',
  (path) => {
    expect(isValid({ is: 'folder', path })).toBe(false);
  },
);

test('whatever is drawn is valid, and a copy of it has no difference', { tags: 'long' }, () => {
  for (const nights of sample(randomChanges('folder'), { seed: 1, numRuns: 40 })) {
    const [source, copy, files] = [tempFolder(), tempFolder(), new VariedFiles()];
    expect(nights.flat().filter((change) => !isValid(change))).toEqual([]);
    for (const [version, changes] of nights.entries()) {
      files.change(changes);
      files.write(source, version, new Date());
    }
    cpSync(source, copy, { recursive: true, verbatimSymlinks: true });
    expect(files.differences(copy, nights.length - 1)).toEqual([]);
  }
});

test('an edit keeps the size and the file itself, and an earlier copy of it differs', () => {
  const [source, files] = [tempFolder(), new VariedFiles()];
  const states = [{ is: 'file', path: 'a', bytes: 9 } as const, { is: 'edit', path: 'a' } as const].map(
    (change, version) => {
      files.change([change]);
      files.write(source, version, new Date());
      const { ino, size } = statSync(join(source, 'a'));
      return { ino, size };
    },
  );
  expect(states[1]).toEqual(states[0]);
  expect(files.differences(source, 0)).toEqual([{ text: '"a" has other content', sorts: [] }]);
});

describe.runIf(await allowsFence())('a job that saves files', { tags: 'long' }, () => {
  const tar = (options: string) => archiveJob(`tar -cf .new -C $SOURCE ${options} .`);
  const mirror = {
    ...archiveJob(),
    backup: 'cp -a $SOURCE/. $BACKUP_DIR/copy',
    restore: 'cp -a $BACKUP_DIR/copy/. $DESTINATION',
  };

  test.each([
    [{ ...archiveJob(), restores: ['modes', 'links', 'empty-folders'] }, /^conforms$/],
    [tar("--exclude='.[a-z]*'"), /"\.env" is missing \(hidden-files\)/],
    [{ ...tar("--exclude='.[a-z]*'"), notPromised: { 'hidden-files': 'they are in git' } }, /^conforms$/],
    [{ ...tar('--mode=644 --dereference'), restores: ['modes'] }, /deploy.sh" has the mode 644 instead of 755/],
    [mirror, /"draft1.txt" is back, although the source lacked it/],
  ])('with varied data (%#)', async (keys, outcome) => {
    expect(await outcomeOf(keys, DATA)).toMatch(outcome);
  });

  test('must not bring a file back from its last full backup', async () => {
    const backup = `cd $BACKUP_DIR; full=$(((RUN - 1) / 3 * 3 + 1)); tar -cf $RUN -C $SOURCE . && echo $full >.$RUN`;
    const restore = 'cd $BACKUP_DIR; cat $(cat .$SNAPSHOT) $SNAPSHOT | tar -ixm -C $DESTINATION';
    expect(await outcomeOf({ ...archiveJob(), keepAtMost: 3, backup, restore }, DATA)).toContain(
      '"draft3.txt" is back',
    );
  });

  test('conforms without the links that it does not promise, and the table says so', async () => {
    const { verdict, totals } = await checkSystem(jobOf(tar('--dereference')), { scenarios: [DATA], jobs: 1 });
    const costs = totals?.incidents?.flatMap((each) => each.costs);
    expect([verdict, costs?.find(({ column }) => column === 'not restored')?.text]).toEqual(['conforms', 'links']);
  });

  test('is shown the one name over which it trips', async () => {
    const job = jobOf(archiveJob('(cd $SOURCE; stat *) || exit 0; tar -cf .new -C $SOURCE .'));
    const { findings } = await checkSystem(job, { scenarios: [DATA], jobs: 1, shrinkExecutions: 30 });
    expect(findings.map(({ scenario }) => JSON.stringify(scenario.steps).match(/"is":/g)?.length)).toEqual([1]);
  });

  test('keeps no earlier state by hard links to the live files', async () => {
    const links = {
      ...mirror,
      backup: 'cp -al $SOURCE $BACKUP_DIR/$RUN',
      restore: 'cp -r $BACKUP_DIR/$SNAPSHOT $DESTINATION',
    };
    expect(await outcomeOf({ ...links, keep: 2 }, 'lost')).toContain('a hard link to the live files');
    expect(await outcomeOf(links, 'lost')).toContain('the machine was lost; no backup can be restored');
  });

  test('must save a copy of the sample, which stays as it was', async () => {
    const own = tempFolder();
    mkdirSync(join(own, 'db'));
    writeFileSync(join(own, 'db/wp-config.php'), 'secret');
    chmodSync(join(own, 'db/wp-config.php'), 0o440);
    symlinkSync('/no/such/file', join(own, 'link'));
    expect(await outcomeOf({ ...archiveJob(), sample: own, restores: ['links', 'modes'] }, 'sample')).toBe('conforms');
    expect(await outcomeOf({ ...tar("--exclude='*.php'"), sample: own }, 'sample')).toContain(
      '"db/wp-config.php" is missing',
    );
    expect(statSync(join(own, 'db/wp-config.php')).size).toBe(6);
  });

  test('is refused a sample that is empty, too large, or in the way', async () => {
    const own = tempFolder();
    const opening = () => opened(jobOf({ ...archiveJob(), sample: own }));
    await expect(opening()).rejects.toThrow(/job.yaml:6\) is empty/);
    writeFileSync(join(own, 'version.txt'), '');
    await expect(opening()).rejects.toThrow('has version.txt');
    truncateSync(join(own, 'version.txt'), 2 ** 30);
    await expect(opening()).rejects.toThrow('the limit of 50 MB');
    rmSync(own, { recursive: true });
    await expect(opening()).rejects.toThrow('cannot be read');
  });
});
