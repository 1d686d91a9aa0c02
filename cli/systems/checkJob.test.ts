import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { checkJob } from './checkJob.ts';

test.each([
  ['sample: site', { kind: 'backup job' }],
  ['sample: nowhere', { flaws: [{ line: 5, found: expect.stringContaining('the sample nowhere cannot be read') }] }],
  ['sample: site\nsource: postgres', { flaws: [{ line: 5, found: expect.stringContaining('must be a file of SQL') }] }],
  ['paths: { /etc/site: site, /tmp/work: scratch }', { kind: 'backup job' }],
  ['paths: { /etc/key: key.pem }', { flaws: [{ line: 5, found: 'key.pem does not exist' }] }],
])('a job file with %j', (lines, expected) => {
  const folder = tempFolder();
  mkdirSync(join(folder, 'site'));
  writeFileSync(join(folder, 'site', 'index.html'), 'hello');
  expect(checkJob(join(folder, 'job.yaml'), `keep: 1\nbackup: a\nlist: b\nrestore: c\n${lines}`)).toMatchObject(
    expected,
  );
});
