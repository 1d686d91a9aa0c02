import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { checkSystem } from '../../runner/checkSystem.ts';
import { allowsFence, jobOf, outcomeOf, outputOf } from '../../testing/jobFiles.ts';
import { ownPrefix } from './stores/neighbours.ts';

/** A sound job that overwrites one object. */
const overwriting = {
  keep: 1,
  backup: 'curl -fsS -T $SOURCE $URL',
  list: 'echo latest',
  restore: 'curl -fsS -o $DESTINATION $URL',
  source: 'file',
  env: { URL: '$AWS_ENDPOINT_URL/$BUCKET/db1/latest' },
  sweepSeconds: 1,
};

test.each([
  [['all/db1/a', 'all/db1/b'], ['all/db1'], 'all/db1/'],
  [['db1/snapshots/a', 'db1/snapshots/b'], ['db1/'], 'db1/'],
  [['db1/2030/a', 'db1/2030/b'], [], 'db1/'],
  [['db1-a', 'db1-b'], ['db1'], 'db1-'],
  [['backup-a', 'backup-b'], [''], ''],
  [['data/a', 'index/a'], ['data/'], ''],
])('a job that writes %j and lists %j owns "%s"', (written, listed, prefix) => {
  expect(ownPrefix(written, listed)).toBe(prefix);
});

describe.runIf(await allowsFence())('a job that writes to a bucket', { tags: 'long' }, () => {
  test('finds checksums and conditions honoured, and all times told by its own clock', async () => {
    const script = `s3() { curl -sS "\${@:2}" "$AWS_ENDPOINT_URL/$BUCKET/$1"; }; status() { s3 "$@" -o /dev/null -w '%{http_code} '; }
      status a -X PUT -d x -H 'x-amz-checksum-crc32: AAAAAA=='
      status a -X PUT -d x -H 'x-amz-checksum-crc32: jNwWgw==' -H 'Content-Encoding: br'
      status a -X DELETE -H 'If-Match: "0"'
      for when in yesterday tomorrow; do status a -H "If-Modified-Since: $(date -Rd $when)"; done
      s3 a -I -H 'x-amz-checksum-mode: ENABLED' | grep -ciE 'checksum-crc32|content-encoding'
      { s3 b -X PUT -H "x-amz-copy-source: $BUCKET/a"; s3 'c?uploads' -X POST; s3 '?uploads'; } | grep -o ">$(date +%F)" | wc -l`;
    expect(await outputOf(script)).toBe('400 200 412 200 304 2\n2\n');
  });

  test('can have HTTPS, with a certificate that it trusts', async () => {
    const script =
      'curl -fsS -X PUT -d data "https://$BUCKET_HOST/$BUCKET/a" && curl -fsS "$AWS_ENDPOINT_URL/$BUCKET/a"';
    expect(await outputOf(script, { https: true })).toBe('data');
  });

  test('conforms if it is sound, and leaves nothing beside its file', async () => {
    const folder = tempFolder();
    const setup = 'touch state && curl -fsS -X PUT $AWS_ENDPOINT_URL/$BUCKET';
    const result = await checkSystem(jobOf({ ...overwriting, setup }, folder), { runs: 1 });
    expect([result.verdict, result.findings, readdirSync(folder)]).toEqual(['conforms', [], ['job.yaml']]);
  });

  test.each([
    [
      { backup: 'cat $SOURCE | curl -fsS -T - $URL' },
      'a file cannot be read',
      'cannot be read; no backup can be restored',
    ],
    [
      { backup: `${overwriting.backup} && curl -fsS -X DELETE \${URL/db1/db10}` },
      'a neighbour',
      'deletes db10/latest, which belongs to a neighbour',
    ],
    [
      { backup: `${overwriting.backup}.new && curl -fsS -X DELETE $URL && ${overwriting.backup}` },
      'kill the job after each',
      'killed after request 2, `DELETE db1/latest`; no backup can be restored',
    ],
    [
      { restore: `${overwriting.restore} && { [ $(date +%m) -eq 12 ] || curl -fsS -X DELETE $URL; }` },
      'months late',
      'a restore deleted db1/latest; no backup can be restored',
    ],
  ])('violates with %j', async (changes, scenario, message) => {
    expect(await outcomeOf({ ...overwriting, ...changes }, scenario)).toContain(message);
  });

  test.each([
    [{ backup: 'echo no such table >&2; exit 3' }, /job.yaml:2\) ended with exit code 3: no such table/],
    [{ list: 'true' }, /job.yaml:3\) prints nothing/],
    [{ list: 'echo 3107 latest', restore: 'false' }, /job.yaml:4\) of "3107 latest" fails: it ended with exit code 1/],
    [{ restore: 'true' }, /job.yaml:4\) of "latest" fails: the restore gives nothing/],
    [{ backup: 'curl -fsS -T $SOURCE $TARGET' }, /\$TARGET is empty.*under `env`/],
    [{ backup: 'test -n "$BACKUP_DIR"' }, /\$BACKUP_DIR is empty.*`store: folder`/],
    [{ keep: 2, list: 'seq $RUN' }, /restore .*job.yaml:4\) ignores \$SNAPSHOT/],
  ])('is told a mistake in its file, with the place: %j', async (changes, message) => {
    const outcome = await outcomeOf({ ...overwriting, ...changes }, 'a rotation');
    expect(outcome).toContain('the job cannot be checked');
    expect(outcome).toMatch(message);
  });

  test('violates if it misses that only a part of a batch was deleted', async () => {
    const batch = '<Delete><Object><Key>$old.index</Key></Object><Object><Key>$old.data</Key></Object></Delete>';
    const keys = {
      ...overwriting,
      env: { URL: '$AWS_ENDPOINT_URL/$BUCKET' },
      backup: `curl -fsS -T $SOURCE $URL/$RUN.data && curl -fsS -X PUT $URL/$RUN.index || exit
        for old in $(curl -fsS $URL | grep -oP '(?<=<Key>)\\d+' | grep -vx $RUN | uniq); do curl -sS -d "${batch}" "$URL?delete"; done`,
      list: "curl -fsS $URL | grep -oP '(?<=<Key>)\\d+(?=.index)'",
      restore: 'curl -fsS -o $DESTINATION $URL/$SNAPSHOT.data',
    };
    expect(await outcomeOf(keys, 'refuse each request once')).toMatch(/deny 1 deletion; .* can no longer be restored/);
  });

  test('is told that its database lies behind the fence', async () => {
    const backup = ': </dev/tcp/127.0.0.1/5432';
    expect(await outcomeOf({ ...overwriting, backup }, 'a rotation')).toMatch(/outside its fence.*`source: postgres`/);
  });

  test('is refused the time of a listed object only on the real clock, and the verdict says so', async () => {
    const list = 'curl -fsS "$AWS_ENDPOINT_URL/$BUCKET?list-type=2"';
    const backup = `${overwriting.backup} && ${list} && { curl -fsSI $URL || curl -fsS -X DELETE $URL; }`;
    const options = {
      runs: 0,
      bail: true,
      shrinkExecutions: 0,
      properties: ['SN-2'],
      scenarios: ['refuse each request once'],
    };
    const checked = (clock: object) => checkSystem(jobOf({ ...overwriting, backup, keepDays: 1, ...clock }), options);
    expect(await checked({})).toMatchObject({
      findings: [],
      notTried: expect.arrayContaining([expect.stringContaining('HEAD after a listing')]),
    });
    expect((await checked({ clock: 'real' })).findings[0]?.failure.message).toContain('`HEAD db1/latest`');
  });
});
