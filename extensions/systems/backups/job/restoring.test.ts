import { describe, expect, test } from 'vitest';
import { allowsFence, archiveJob, outcomeOf } from '../../testing/jobFiles.ts';

const inFolder = archiveJob();
const inBucket = {
  keep: 1,
  env: { URL: '$AWS_ENDPOINT_URL/$BUCKET/latest' },
  backup: 'tar -cf ~/all -C $SOURCE . && curl -fsS -T ~/all $URL',
  list: 'echo latest',
  restore: 'curl -fsS $URL | tar -xm -C $DESTINATION',
};

describe.runIf(await allowsFence())('when the machine is lost', { tags: 'long' }, () => {
  /** A job whose restore needs the same key as its backup. */
  const withKey = (key: string, job: { readonly restore: string } = inFolder) => ({
    ...job,
    restore: `${job.restore} && cmp ${key} $DESTINATION/key`,
  });
  const keyed = (key: string, make = ':') =>
    withKey(key, archiveJob(`${make}; tar -cf .new -C $SOURCE . -C $(dirname ${key}) key`));
  const drawn = (key: string) => keyed(key, `[ -e ${key} ] || echo $RANDOM$RANDOM >${key}`);
  const keyedBucket = withKey('~/key', { ...inBucket, ...{ backup: inBucket.backup.replace(' . ', ' . -C ~ key ') } });
  const spoiling = `echo fixed >~/key; curl -fsS -X PUT $URL`;

  test.each([
    ['in the home folder', drawn('~/key')],
    ['in a folder of the system', drawn('/var/tmp/key')],
    ['that `setup` has drawn', { ...keyed('~/key'), setup: 'echo $RANDOM$RANDOM >~/key' }],
  ])('a key %s is gone', async (_, keys) => {
    expect(await outcomeOf(keys, 'lost')).toMatch(/^the machine was lost; no backup can be restored.*keptElsewhere/);
  });

  test.each([
    ['is kept elsewhere', { ...drawn('~/key'), keptElsewhere: ['~/key'] }],
    [
      'comes from `setup`, which sees another folder',
      { ...keyed('~/key'), setup: 'echo fixed >~/key; rm -f $BACKUP_DIR/*' },
    ],
    ['comes from `setup`, which sees another bucket', { ...keyedBucket, setup: spoiling }],
    [
      'is not needed, with fixed paths',
      { ...inFolder, paths: { '/data': '$SOURCE', '/backup': '$BACKUP_DIR', '/a': 'scratch' } },
    ],
  ])('a job conforms whose key %s', async (_, keys) => {
    expect(await outcomeOf(keys, 'lost')).toBe('conforms');
  });

  test('a key that does not exist cannot be kept', async () => {
    expect(await outcomeOf({ ...inFolder, keptElsewhere: ['~/kye'] }, 'lost')).toMatch(/job.yaml:6\) names ~\/kye/);
  });
});

describe.runIf(await allowsFence())('a restore that meets a fault', { tags: 'long' }, () => {
  test.each([
    [inFolder, /^conforms$/],
    [{ ...inBucket, restore: `set -o pipefail; ${inBucket.restore}` }, /^conforms$/],
    [
      { ...inFolder, restore: `cat $BACKUP_DIR/$SNAPSHOT >~/a || exit; tar -xmf ~/a -C $DESTINATION; :` },
      /^the disk of a restore was full from/,
    ],
    [
      { ...inFolder, restore: '{ cat $BACKUP_DIR/$SNAPSHOT || tar -cT /dev/null; } | tar -xm -C $DESTINATION' },
      /^a restore got an error at `(open|read) 1`; the restore of 1 reports success/,
    ],
    [
      { ...inBucket, restore: '{ curl -fsS $URL || tar -cT /dev/null; } | tar -xm -C $DESTINATION' },
      /^a restore got an error at `GET latest`/,
    ],
  ])('must not report success with less data (%#)', async (keys, outcome) => {
    expect(await outcomeOf({ ...keys, sweepSeconds: 600 }, 'of a restore')).toMatch(outcome);
  });
});
