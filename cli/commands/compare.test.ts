import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { writeComparison } from '../../extensions/compare/reports/folder.ts';
import { readRecordedBase, writeRecordedBase } from '../../extensions/compare/reports/recordedBase.ts';
import { type Said, tabletproof, unwrapped } from '../testing/judging.ts';

const root = tempFolder();

const FASTER = 'memory:clones-take-1-second';
const search = ['--suite', 'replication', '--runs', '5', '--length', '30', '--shrink', '40'];
const at = (...parts: string[]): string => join(root, ...parts);
const read = (...parts: string[]): string => readFileSync(at(...parts), 'utf8');
const compare = (base: string, target: string, ...more: string[]) =>
  tabletproof(['compare', '--base', base, '--target', target, '--out', at('scratch'), ...more]);
const replay = async (file: string, target: string) => (await tabletproof(['replay', file, '--target', target])).code;

describe('a change', { tags: 'long' }, () => {
  let said: Said;
  beforeAll(async () => {
    said = await compare('memory', FASTER, ...search, '--out', at('report'));
  }, 120_000);

  test('ends with 3, and is told in every format', async () => {
    expect(said.code).toBe(3);
    expect(said.err).toMatch(/found after \d+ s, in scenario \d: Change: the base has task/);
    for (const text of [
      said.out,
      ...['comparison.md', 'comparison.html', 'junit.xml'].map((name) => read('report', name)),
    ])
      expect(text).toMatch(/Change 1: the base has task.*create table.*in the end/s);
    expect(await tabletproof(['validate', at('report/comparison.json'), at('report/accept.yaml')])).toMatchObject({
      code: 0,
    });
  });

  test('is kept as a fixture that only the target fails', async () => {
    const { out } = await tabletproof(['promote', '1', '--from', at('report'), '--to', at('kept'), '--format', 'json']);
    const file = join(JSON.parse(out).folders[0], 'fixture.json');
    expect([await replay(file, FASTER), await replay(file, 'memory')]).toEqual([1, 0]);
  });

  test('is accepted by a file, also as Windows saves it', async () => {
    writeFileSync(at('accepted.yaml'), `\ufeff${read('report/accept.yaml').replaceAll('\n', '\r\n')}`, 'utf16le');
    expect(await compare('memory', FASTER, ...search, '--accept', at('accepted.yaml'))).toMatchObject({ code: 0 });
  });

  test('is still read and told without the members that earlier releases lack', async () => {
    const later = ['aliases', 'recoverySeconds', 'consequences', 'methods', 'exceptions'];
    writeComparison(
      at('earlier'),
      JSON.parse(read('report/comparison.json'), (key, value) => (later.includes(key) ? undefined : value)),
    );
    expect(read('earlier/comparison.md').split('\n')[2]).toContain('Change 1: the base has task');
    expect(await tabletproof(['validate', at('earlier/comparison.json')])).toMatchObject({ code: 0 });
  });

  test('shows what a target says as text', () => {
    writeComparison(at('hostile'), JSON.parse(read('report/comparison.json').replaceAll('RUNNING', '<img src=x>')));
    for (const name of ['comparison.md', 'comparison.html']) {
      expect(read('hostile', name)).toContain('img src=x');
      expect(read('hostile', name)).not.toContain('<img');
    }
  });
});

test.each(['SIGINT', 'SIGTERM'] as const)(
  'after %s the report has what was found',
  { tags: 'long' },
  async (signal) => {
    const builds = ['--base', 'memory', '--target', 'memory:majority-of-even-is-half', '--suite', 'replication'];
    const program = join(import.meta.dirname, '../../dist/cli/main.js');
    const kit = spawn(process.execPath, [
      program,
      'compare',
      ...builds,
      '--length',
      '20',
      '--time',
      '9m',
      '--out',
      at(signal),
    ]);
    kit.stderr.on('data', (text) => String(text).includes('Violation') && !kit.killed && kit.kill(signal));
    kit.stdout.resume();
    expect(await once(kit, 'exit')).toEqual([130, null]);
    expect(JSON.parse(read(signal, 'comparison.json'))).toMatchObject({
      verdict: 'violates',
      reason: 'the comparison was interrupted',
    });
  },
);

describe.each(['f24a6a0', 'b0e3f2d'])('a base that the kit of %s has recorded', { tags: 'long' }, (commit) => {
  const file = join(import.meta.dirname, `../../fixtures/comparison/bases/${commit}.json.gz`);

  test('is compared', async () => {
    expect(unwrapped(await compare(file, 'memory'))).toMatchObject({
      code: 0,
      out: expect.stringContaining('record the base again'),
    });
    expect((await compare(file, 'memory:clones-take-1-second')).code).toBe(3);
  });

  test('gets past an incomparable scenario with --bail, although a law differs', async () => {
    const base = readRecordedBase(file);
    const broken = [{ property: 'WQ-1', kind: 'a former kind', message: '', index: 0 }];
    const runs = base.runs.map((run, nth) => (nth === 0 ? { ...run, broken } : run));
    writeRecordedBase(at('law.json.gz'), { ...base, brokenLaws: broken, runs });
    const { out } = await compare(at('law.json.gz'), 'memory', '--bail', '--format', 'json');
    expect(JSON.parse(out)).toMatchObject({ incomparable: 1, runs: 1 });
  });

  test.each([
    [1, 'unchanged'],
    [5, 'unknown'],
  ])('with %i of 5 scenarios that it has judged otherwise is %s', async (incomparable, verdict) => {
    const base = readRecordedBase(file);
    const broken = [{ property: 'WQ-3', kind: 'a former kind', message: '', index: 0 }];
    writeRecordedBase(at('judged.json.gz'), {
      ...base,
      runs: base.runs.map((run, nth) => (nth < incomparable ? { ...run, broken } : run)),
    });
    const { out } = await compare(at('judged.json.gz'), 'memory', '--format', 'json');
    expect(JSON.parse(out)).toMatchObject({ verdict, incomparable, runs: 5 - incomparable, changes: [] });
  });
});

describe('a recorded base', { tags: 'long' }, () => {
  const file = at('base.json.gz');
  const edited = (from: string, to: string) => () => String(gunzipSync(readFileSync(file))).replace(from, to);
  beforeAll(() => tabletproof(['compare', '--base', 'memory', ...search, '--record', file]), 120_000);

  test('stands in for the build, with its own scenarios', async () => {
    expect((await compare(file, 'memory')).code).toBe(0);
    expect((await compare(file, 'memory:majority-of-even-is-half')).code).toBe(1);
    expect(await compare(file, 'memory', '--seed', '9')).toMatchObject({
      code: 64,
      err: expect.stringContaining('--seed'),
    });
  });

  test.each([
    ['it is damaged', () => readFileSync(file).subarray(0, 500)],
    ['its checksum is wrong', edited('alive', 'dead')],
    ['has recorded it, in format 2', edited('"version":1', '"version":2')],
    ['it is no recorded base', () => 'null'],
  ])('is refused with: %s', async (message, content) => {
    writeFileSync(at('bad.json'), content());
    expect(await compare(at('bad.json'), 'memory')).toMatchObject({ code: 65, err: expect.stringContaining(message) });
  });
});

test('a target in real time is refused before anything starts', async () => {
  expect(await compare('memory', `frontend:${root}?clock=real`)).toMatchObject({
    code: 64,
    err: expect.stringContaining('does not repeat'),
  });
});
