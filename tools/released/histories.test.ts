/** Released histories give the verdict of their run, although today's kit would play more scenarios. */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { checkHistory } from '../../extensions/systems/runner/checkSystem.ts';

const at = (...path: readonly string[]): string => join('fixtures/released/histories', ...path);

test.each(['failover', 'fixed-leader', 'sharded', 'backups'])('the run %s conforms', { tags: 'long' }, async (run) => {
  const { verdict, claims } = await checkHistory(at(run));
  expect(verdict).toBe('conforms');
  expect(claims.length).toBeGreaterThan(3);
});

test.each([
  ['full-disk-loses-writes', 'acknowledged write lost'],
  ['missed-deadline', 'no write with a quorum'],
])('the run %s violates', async (run, kind) => {
  expect(await checkHistory(at(run))).toMatchObject({ verdict: 'violates', findings: [{ failure: { kind } }] });
});

test('a missed deadline does not count without the history in which it recurred', async () => {
  const folder = tempFolder();
  copyFileSync(at('missed-deadline/1.jsonl.gz'), join(folder, '1.jsonl.gz'));
  expect((await checkHistory(folder)).verdict).toBe('unknown');
});

test('a run does not conform without all the scenarios of its release', { tags: 'long' }, async () => {
  const lines = gunzipSync(readFileSync(at('failover/1.jsonl.gz')))
    .toString()
    .split('\n');
  const kept = lines.slice(
    0,
    lines.findIndex((line) => line.includes('"name":"disks are full"')),
  );
  const closed = { atMs: JSON.parse(kept.at(-1) ?? '').atMs, type: 'closed' };
  const path = join(tempFolder(), '1.jsonl');
  writeFileSync(path, [...kept, JSON.stringify(closed)].join('\n'));
  expect((await checkHistory(path)).verdict).toBe('unknown');
});
