import { chmodSync, cpSync, mkdirSync, rmSync, statSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { validatorOf } from '../../../../../adapters/documents/schemaCompiler.ts';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { sample } from '../../../../../properties/fastCheck.ts';
import { checkSystem } from '../../../runner/checkSystem.ts';
import { allowsFence, archiveJob, jobOf, opened, outcomeOf } from '../../../testing/jobFiles.ts';
import { changeSchema, randomChanges } from '../../data.ts';
import { VariedFiles, writeInPlace } from './variedFiles.ts';
import { plainNames } from './versions.ts';

const isValid = (change: unknown): boolean => 'value' in validatorOf(changeSchema, 'change')(change);
const DATA = 'as people have it';

test.each(['/etc/passwd', '../a', 'a/../../b', 'a/..', 'a//b', '.', 'a\nb', ''])(
  'a fixture cannot write to %j',
  (path) => {
    expect(isValid({ is: 'folder', path })).toBe(false);
  },
);

test('whatever is drawn is valid, and a copy of it has no difference', { tags: 'long' }, () => {
  for (const nights of sample(randomChanges('folder'), { seed: 1, numRuns: 20 })) {
    const [source, copy, files] = [tempFolder(), tempFolder(), new VariedFiles()];
    expect(nights.flat().filter((change) => !isValid(change))).toEqual([]);
    for (const [version, changes] of nights.entries()) {
      for (const name of plainNames) writeInPlace(join(source, name), Buffer.from('plain'), new Date());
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
    [
      { ...archiveJob('find $SOURCE -exec ls -L {} + >/dev/null && tar -cf .new -C $SOURCE .'), restores: ['links'] },
      /link-to-nothing/,
    ],
    [mirror, /"draft1.txt" is back, although the source lacked it/],
  ])('with varied data (%#)', async (keys, outcome) => {
    expect(await outcomeOf(keys, DATA)).toMatch(outcome);
  });

  const copies = (more: string) => ({
    ...archiveJob(),
    keepDays: 2,
    backup: `cd $BACKUP_DIR; cp -a $SOURCE $RUN; ${more} find . -mindepth 1 -maxdepth 1 -mtime +2 -exec rm -r {} +`,
    restore: 'cp -r $BACKUP_DIR/$SNAPSHOT $DESTINATION',
  });
  const byName = archiveJob('tar -cf .new $SOURCE');
  const atFixedPath = { paths: { '/data': '$SOURCE' }, restores: ['linked-source'] };

  test.each([
    [
      'data is large',
      archiveJob('find $SOURCE -type f | xargs tar -cf .new'),
      /cannot be restored|differs.*many-files/,
    ],
    ['data is old', copies(''), /reports success, but has left no snapshot.*`touch`/],
    ['data is old', copies('touch $RUN;'), /^conforms$/],
    ['data is old', archiveJob('find $SOURCE -type f -mtime -999 | tar -cf .new -T -'), /constant.txt is missing/],
    [
      'cannot be entered',
      archiveJob('tar -cf .new -T <(find $SOURCE -type f)'),
      /cannot be entered; .*data.bin is missing/,
    ],
    ['is a link', byName, /^conforms$/],
    ['is a link', { ...byName, ...atFixedPath }, /symbolic link to its folder; no backup can be restored.*tar -h/],
    ['is a link', { ...archiveJob(), ...atFixedPath }, /^conforms$/],
  ])('in %s (%#)', async (scenario, keys, outcome) => {
    expect(await outcomeOf(keys, scenario)).toMatch(outcome);
  });

  test('may lack a folder that it cannot enter, if it reports the failure and keeps the last whole backup', async () => {
    const backup = 'tar -cf $BACKUP_DIR/$RUN -C $SOURCE .';
    expect(await outcomeOf({ ...archiveJob(), keep: 'all', backup }, 'cannot be entered')).toBe('conforms');
  });

  test('must not bring a file back from its last full backup', async () => {
    const backup = `cd $BACKUP_DIR; full=$(((RUN - 1) / 3 * 3 + 1)); tar -cf $RUN -C $SOURCE . && echo $full >.$RUN`;
    const restore = 'cd $BACKUP_DIR; cat $(cat .$SNAPSHOT) $SNAPSHOT | tar -ixm -C $DESTINATION';
    // The job also removes no backup, which shows first.
    const job = jobOf({ ...archiveJob(), keepAtMost: 3, backup, restore });
    const { findings } = await checkSystem(job, { scenarios: [DATA], runs: 0, shrinkExecutions: 0, jobs: 1 });
    expect(findings.map(({ failure }) => failure.message)).toEqual([
      expect.stringContaining('"draft3.txt" is back'),
      expect.stringContaining('should keep at most 3'),
    ]);
  });

  test('conforms without the links that it does not promise, and the table says so', async () => {
    const { verdict, totals } = await checkSystem(jobOf(tar('--dereference')), { scenarios: [DATA], jobs: 1 });
    const costs = totals?.incidents?.flatMap((each) => each.costs);
    expect([verdict, costs?.find(({ column }) => column === 'not restored')?.text]).toEqual(['conforms', 'links']);
  });

  test('that rotates its backups is not told that it holds the one which it has lost', async () => {
    const backup = 'cd $BACKUP_DIR; tar -cf .new -C $SOURCE . && { mv daily.0 daily.1; mv .new daily.0; }';
    expect(await outcomeOf({ ...archiveJob(), keep: 3, backup }, 'night after night')).toMatch(
      /the snapshot that was called daily\.\d was lost/,
    );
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
