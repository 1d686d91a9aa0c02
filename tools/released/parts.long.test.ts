import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { tabletproof } from '../../cli/testing/judging.ts';
import { properties as catalog } from '../../properties/catalog.ts';
import type { Report } from '../../reports/report.ts';

const released = join(import.meta.dirname, '..', '..', 'fixtures', 'released', 'parts');
const folder = mkdtempSync(join(tmpdir(), 'tabletproof-parts-'));
afterAll(() => rmSync(folder, { recursive: true }));

const sample = (name: string): string => gunzipSync(readFileSync(join(released, `${name}.json.gz`))).toString();
const reportIn = (name: string): Report => JSON.parse(readFileSync(join(folder, name, 'report.json'), 'utf8'));

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** In the version of the samples, conventions always bound. */
function merge(...shards: readonly string[]) {
  const paths = shards.map((text, nth) => written(`shard-${nth}.json`, text));
  return tabletproof(['merge', ...paths, '--conventions', '--reporter', 'junit', '--out', join(folder, 'merged')]);
}

test.each([
  { merged: 'merged', shards: ['shard-1', 'shard-2'] },
  { merged: '83dad62/merged', shards: ['83dad62/shard-1'] },
])('released shards give the findings and verdicts of $merged', async ({ merged, shards }) => {
  expect(await merge(...shards.map(sample))).toMatchObject({ code: 1 });
  const then: Report = JSON.parse(sample(merged));
  const { runs, commands, counterexamples, properties } = reportIn('merged');
  expect({ runs, commands, counterexamples }).toMatchObject({
    runs: then.runs,
    commands: then.commands,
    counterexamples: then.counterexamples,
  });
  expect(reportIn('merged').checkedBy).toBe('0.1.0');
  expect(readFileSync(join(folder, 'merged', 'report.md'), 'utf8')).toContain('tabletproof 0.1.0 checked');
  expect(readFileSync(join(folder, 'merged', 'junit.xml'), 'utf8')).toContain('name="checkedBy" value="0.1.0"');
  const verdicts = (all: Report['properties']) => Object.fromEntries(all.map(({ id, verdict }) => [id, verdict]));
  expect(verdicts(properties)).toMatchObject(verdicts(then.properties));
});

test('shards of an unknown version are refused', async () => {
  const ofAnother = (name: string): string => sample(name).replace('"kit":"0.1.0+', '"kit":"9.0.0+');
  expect((await merge(ofAnother('shard-1'), ofAnother('shard-2'))).err).toContain('it has kit 9.0.0+');
  expect((await merge(sample('shard-1'), ofAnother('shard-2'))).err).toContain('it has kit 9.0.0+');
});

test('there are as many laws as then, since a checkpoint counts one job for each', () => {
  expect(catalog.filter(({ form }) => form === 'law')).toHaveLength(42);
});

test.each(['checkpoint', '83dad62/checkpoint'])('%s is resumed, and every run and law is done once', async (name) => {
  written('killed.checkpoint.json', sample(name));
  const options = '--target memory:any-failure-fails-the-load --suite replication --runs 300 --length 40 --shrink 20';
  const said = await tabletproof(['certify', ...options.split(' '), '--resume', '--out', join(folder, 'killed')]);
  expect(said).toMatchObject({ code: 1, err: expect.stringContaining('resuming after') });
  const { runs, properties } = reportIn('killed');
  expect(runs).toBe(300);
  expect(properties.find(({ id }) => id === 'WQ-1')).toMatchObject({ exercised: 300 });
});

test('a checkpoint that was written without --shrink is resumed without it', async () => {
  const resumed = (stored: number) => {
    written('usual.checkpoint.json', sample('checkpoint').replace('"shrink":20', `"shrink":${stored}`));
    const options = '--target memory:any-failure-fails-the-load --suite replication --runs 300 --length 40';
    return tabletproof(['certify', ...options.split(' '), '--resume', '--out', join(folder, 'usual')]);
  };
  expect((await resumed(4999)).err).toContain('it has shrink 4999, not unset');
  expect(await resumed(5000)).toMatchObject({ code: 1, err: expect.stringContaining('resuming after') });
});
