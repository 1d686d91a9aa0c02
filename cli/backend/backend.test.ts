import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { tabletproof } from '../testing/judging.ts';

const folder = mkdtempSync(join(tmpdir(), 'tabletproof-backend-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const out = join(folder, 'report');
const certify = (target: string, ...more: string[]) =>
  tabletproof(['certify', '--target', target, '--out', out, ...more]);
const codeOf = async (...words: string[]) => (await tabletproof(words)).code;

test('a finding is a fixture that fails on its backends alone', { tags: 'long' }, async () => {
  const [mutant, fixture] = ['backend:memory:clone-forgets-deletes', join(out, 'counterexamples/BE-1/fixture.json')];
  expect(await certify(mutant, '--runs', '16')).toMatchObject({
    code: 1,
    out: expect.stringContaining('wrong rows (BE-1)'),
  });
  expect(readFileSync(join(out, 'junit.xml'), 'utf8')).toContain('<failure');
  expect(await codeOf('validate', fixture, join(out, 'report.json'))).toBe(0);
  expect(await codeOf('replay', fixture, '--target', mutant)).toBe(1);
  expect(await codeOf('replay', fixture, '--target', 'backend:memory')).toBe(0);
  expect(await codeOf('replay', fixture)).toBe(65);
});

test('a known bug is tolerated, unless the user says otherwise', { tags: 'long' }, async () => {
  expect(await certify('backend:memory', '--runs', '48')).toMatchObject({
    code: 0,
    out: expect.stringContaining('1 known bug'),
  });
  expect((await certify('backend:memory', '--runs', '48', '--shrink', '0', '--deviations', 'none')).code).toBe(1);
});

test('--nemesis adds its properties, and a replay has the faults of its fixture', { tags: 'long' }, async () => {
  const [mutant, flags] = [
    'backend:memory:publications-are-not-synced',
    ['--nemesis', 'all', '--runs', '24', '--shrink', '0'],
  ];
  expect(await certify('backend:memory', ...flags)).toMatchObject({
    code: 0,
    out: expect.stringMatching(/Known bug: .*\(BE-8\).*Promises kept.*\(BE-9\).*lost power/s),
  });
  expect(await certify(mutant, ...flags)).toMatchObject({
    code: 1,
    out: expect.stringContaining('load taken back (BE-8)'),
  });
  expect(await codeOf('replay', join(out, 'counterexamples/BE-8/fixture.json'), '--target', mutant)).toBe(1);
  expect((await certify(mutant, '--runs', '24', '--no-history')).code).toBe(0);
});

test('a fault that backends do not have is refused', async () => {
  expect(await certify('backend:memory', '--nemesis', 'partition')).toMatchObject({
    code: 64,
    err: expect.stringContaining('it has: power, disk-full, all, none'),
  });
});

test('an option without effect and a folder without a backend are refused', async () => {
  expect(await certify('backend:memory', '--jobs', '2')).toMatchObject({
    code: 64,
    err: expect.stringContaining('--jobs'),
  });
  expect((await certify(`backend:${folder}`)).err).toContain('be/bin/start_be.sh');
});
