import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { closeServer, listen } from '../../../../adapters/loopback.ts';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { checkSystem } from '../../check.ts';
import { locate } from '../../support/guard.ts';
import { Scope } from '../../support/scope.ts';
import { DATE_SCRIPT, hasRealTime } from './clock.ts';
import { ownPrefix } from './neighbours.ts';
import { backupJob } from './open.ts';
import { Source } from './source.ts';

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

function jobWith(changes: object, folder = tempFolder()) {
  const lines = Object.entries({ ...overwriting, ...changes }).map(
    ([key, value]) => `${key}: ${JSON.stringify(value)}`,
  );
  writeFileSync(join(folder, 'job.yaml'), lines.join('\n'));
  return backupJob(join(folder, 'job.yaml'));
}

test.each([
  [{ keep: 0 }, /job.yaml:1:7/],
  [{ keep: null }, /keep or keepDays/],
  [{ unlok: 'true' }, /job.yaml:8:1.*unlock/],
  [{ env: { AWS_ENDPOINT_URL: 'elsewhere' } }, /job.yaml:6:.*the kit sets/],
  [{ notPromised: { kil: 'never' } }, /no such property or fault/],
])('a wrong file is refused with its place (%#)', (changes, message) => {
  expect(() => jobWith(changes)).toThrow(message);
});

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

test('a restore is compared byte for byte, at any depth', () => {
  const [source, restored] = [new Source(join(tempFolder(), 'source'), {}), tempFolder()];
  source.write(7, new Date());
  symlinkSync(source.path, join(restored, 'link'));
  expect(source.compare(restored).restorable).toBe(false);
  cpSync(source.path, join(restored, 'a/b'), { recursive: true });
  expect(source.compare(restored)).toEqual({ restorable: true, version: 7 });
  writeFileSync(join(restored, 'a/b/db/data.bin'), Buffer.alloc(3007));
  expect(source.compare(restored)).toMatchObject({ problem: 'db/data.bin has other content', lacksUnreadable: false });
  rmSync(join(source.path, 'constant.txt'));
  expect(source.damage()).toBe('constant.txt is missing');
});

test('a change that one run has missed is not made good by the next, and need not show in a size', () => {
  const source = new Source(join(tempFolder(), 'source'), {});
  const [first = [], second = [], third = []] = [2, 4, 6].map((version) => {
    source.write(version, new Date(version * 1000));
    const names = readdirSync(source.path, { recursive: true, encoding: 'utf8' }).sort();
    return names.map((name) => statSync(join(source.path, name)));
  });
  const missed = second.findIndex(({ mtimeMs }, nth) => mtimeMs === 4000 && third[nth]?.mtimeMs === 4000);
  expect(missed).not.toBe(-1);
  expect(second[missed]?.size).toBe(first[missed]?.size);
});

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
  ])('date %j gives %s', (words, day) => {
    const offset = Math.round((Date.UTC(2040, 2, 10, 12) - Date.now()) / 1000);
    const env = { TZ: 'UTC', TABLETPROOF_DATE: locate('date'), TABLETPROOF_OFFSET: `${offset}` };
    expect(execFileSync('/bin/sh', ['-c', DATE_SCRIPT, 'date', ...words, '+%F'], { env }).toString()).toBe(`${day}\n`);
  });

  test('the store honours checksums and conditions, and tells all times by the clock of the job', async () => {
    const unlock = `s3() { curl -sS "\${@:2}" "$AWS_ENDPOINT_URL/$BUCKET/$1"; }; status() { s3 "$@" -o /dev/null -w '%{http_code} '; }
      status a -X PUT -d x -H 'x-amz-checksum-crc32: AAAAAA=='
      status a -X PUT -d x -H 'x-amz-checksum-crc32: jNwWgw==' -H 'Content-Encoding: br'
      status a -X DELETE -H 'If-Match: "0"'
      for when in yesterday tomorrow; do status a -H "If-Modified-Since: $(date -Rd $when)"; done
      s3 a -I -H 'x-amz-checksum-mode: ENABLED' | grep -ciE 'checksum-crc32|content-encoding'
      { s3 b -X PUT -H "x-amz-copy-source: $BUCKET/a"; s3 'c?uploads' -X POST; s3 '?uploads'; } | grep -o ">$(date +%F)" | wc -l`;
    const scope = new Scope();
    onTestFinished(() => scope.close());
    const job = await scope.run(jobWith({ unlock }));
    expect(await job.unlock?.()).toBe('400 200 412 200 304 2\n2\n');
  });

  test('a sound job conforms, and leaves nothing beside its file', async () => {
    const folder = tempFolder();
    const result = await checkSystem(
      jobWith({ setup: 'touch state && curl -fsS -X PUT $AWS_ENDPOINT_URL/$BUCKET' }, folder),
      { runs: 1 },
    );
    expect([result.verdict, result.findings, readdirSync(folder)]).toEqual(['conforms', [], ['job.yaml']]);
  });

  test.each([
    ['cat $SOURCE | curl -fsS -T - $URL', 'a file of the source cannot be read; no backup can be restored'],
    [
      `${overwriting.backup} && curl -fsS -X DELETE \${URL/db1/db10}`,
      'deletes db10/latest, which belongs to a neighbour',
    ],
    [
      `${overwriting.backup}.new && curl -fsS -X DELETE $URL && ${overwriting.backup}`,
      'killed after request 2, `DELETE db1/latest`; no backup can be restored',
    ],
  ])('%s violates', async (backup, message) => {
    const { findings } = await checkSystem(jobWith({ backup }), { runs: 0, bail: true });
    expect(findings[0]?.failure.message).toContain(message);
  });

  test.each([
    [{ backup: 'echo no such table >&2; exit 3' }, /job.yaml:2\) ended with exit code 3: no such table/],
    [{ list: 'true' }, /job.yaml:3\) prints nothing/],
    [{ list: 'echo 3107 latest', restore: 'false' }, /SNAPSHOT="3107 latest", restore .*job.yaml:4/],
    [{ restore: 'true' }, /job.yaml:4\) of "latest" fails: the restore gives nothing/],
  ])('a failing first run is named with its place (%#)', async (changes, message) => {
    expect(await checkSystem(jobWith(changes))).toMatchObject({
      verdict: 'unknown',
      interrupted: { message: expect.stringMatching(message) },
    });
  });

  test('the time of a listed object is refused only on the real clock, and the verdict says so', async () => {
    const list = 'curl -fsS "$AWS_ENDPOINT_URL/$BUCKET?list-type=2"';
    const backup = `${overwriting.backup} && ${list} && { curl -fsSI $URL || curl -fsS -X DELETE $URL; }`;
    const checked = (clock: object) =>
      checkSystem(jobWith({ backup, keepDays: 1, ...clock }), { runs: 0, bail: true, properties: ['SN-2'] });
    expect(await checked({})).toMatchObject({
      findings: [],
      notTried: expect.arrayContaining([expect.stringContaining('HEAD after a listing')]),
    });
    expect((await checked({ clock: 'real' })).findings[0]?.failure.message).toContain('`HEAD db1/latest`');
  });

  test('a job finds what is above its folder, and changes only a copy of what is in it', async () => {
    const [project, scope] = [tempFolder(), new Scope()];
    onTestFinished(() => scope.close());
    const folder = join(project, 'conformance/backup');
    mkdirSync(join(folder, 'dumps'), { recursive: true });
    for (const file of ['../../above', 'log', 'dumps/old']) writeFileSync(join(folder, file), 'real');
    const job = await scope.run(jobWith({ unlock: 'rm dumps/old && : >log; cat ../../above' }, folder));
    const output = await job.unlock?.().catch(String);
    expect(['log', 'dumps/old'].map((file) => readFileSync(join(folder, file), 'utf8'))).toEqual(['real', 'real']);
    expect(output).toBe('real');
  });

  test('a job inherits no credentials, and reaches no other server unless the verdict says so', async () => {
    const [server, scope] = [createServer((_, response) => response.end('reached')), new Scope()];
    onTestFinished(() => scope.close().then(() => closeServer(server, new AbortController())));
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('AWS_PROFILE', 'production');
    const unlock = `printf %s "$AWS_PROFILE"; curl -s http://127.0.0.1:${await listen(server, 0)} || true`;
    const job = await scope.run(jobWith({ unlock }));
    expect(await job.unlock?.()).toBe(job.without?.fence ? 'reached' : '');
  });
});
