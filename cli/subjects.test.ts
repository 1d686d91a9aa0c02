import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, test } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { sampled } from '../adapters/testing/effort.ts';
import fixture from '../fixtures/schemas/fixture.schema.json' with { type: 'json' };
import scenario from '../fixtures/schemas/scenario.schema.json' with { type: 'json' };
import { profiles } from '../model/profile.ts';
import { referenceRules } from '../model/replication/rules.ts';
import { subjectNames } from '../properties/questions/index.ts';
import { type Case, passes } from '../reports/expectations/cases.ts';
import { certify, tabletproof } from './testing/judging.ts';

const root = join(import.meta.dirname, '..');
const fileOf = (subject: string): string => join(root, 'examples', 'subjects', `${subject}.ts`);
const store = `module:${fileOf('quorum')}`;
const brief = ['--runs', '20', '--jobs', '1'];
/** What the fixed scenarios decide does not depend on the random ones. */
const fixedOnly = ['--runs', '1', '--length', '5', '--jobs', '1'];

/** An example with one piece of its text replaced. */
function changed(subject: string, from: string, to: string): string {
  const [text, file] = [readFileSync(fileOf(subject), 'utf8'), join(tempFolder(), 'system.mts')];
  expect(text).toContain(from);
  writeFileSync(
    file,
    text.replace(from, to).replaceAll("'tabletproof'", JSON.stringify(join(root, 'dist', 'index.js'))),
  );
  return `module:${file}`;
}

const wrongMajority = (): string => changed('quorum', 'Math.floor(replicas / 2) + 1', 'Math.ceil(replicas / 2)');

test('init writes an example with what it builds on, and names one line to break', async () => {
  const folder = tempFolder();
  expect((await tabletproof(['init', 'slots', '--to', folder])).code).toBe(0);
  const files = readdirSync(folder).sort();
  expect(files).toEqual(['quorum.ts', 'scheduler.ts', 'slots.test.ts', 'slots.ts']);
  expect(files.filter((name) => readFileSync(join(folder, name), 'utf8').includes('To see the test fail'))).toEqual([
    'slots.ts',
  ]);
});

test('init writes nothing where one of its files is there, or the subject is unknown', async () => {
  const folder = tempFolder();
  mkdirSync(join(folder, 'slots.test.ts'));
  expect((await tabletproof(['init', 'slots', '--to', folder])).err).toMatch(/there\s+already/);
  expect((await tabletproof(['init', 'slot', '--to', folder])).code).toBe(64);
  expect(readdirSync(folder)).toEqual(['slots.test.ts']);
});

describe('a system with one subject', { tags: 'long' }, () => {
  // The stage `subjects` of CI takes each of them through a user's test.
  test.each(sampled(subjectNames, 2))('%s passes, and doctor has no objection', async (subject) => {
    const target = `module:${fileOf(subject)}`;
    const { code, out } = await certify(target, ['--suite', subject, ...brief]);
    expect(out).toMatch(new RegExp(`^${subject} +pass `, 'm'));
    expect(/not part of this run: (.*)/.exec(out)?.[1]?.split('; ')).toHaveLength(4);
    expect(out).not.toContain('--runs');
    expect(out.match(/to check more/g)).toHaveLength(1);
    expect(code).toBe(0);
    const examined = await tabletproof(['doctor', '--target', target]);
    expect(examined.code, examined.out).toBe(0);
  });

  test('a wrong majority fails, and the load is blamed', async () => {
    const { code, out } = await certify(wrongMajority(), [
      '--suite',
      'quorum',
      '--without',
      'failWrites,advance,heal',
      ...brief,
    ]);
    expect(code).toBe(1);
    expect(out).toMatch(/^quorum +fail /m);
    expect(out).toMatch(/differs +Step \d.*?on "write/);
  });

  test('--without does not excuse a main promise', async () => {
    const { code, out } = await certify(wrongMajority(), [
      '--suite',
      'quorum',
      '--without',
      'failWrites,crashBackend',
      ...fixedOnly,
    ]);
    expect(code).toBe(2);
    expect(out).toMatch(/^quorum +unknown .*main promise \(WQ-3/m);
  });

  test('a larger suite names what is missing, and does not advise more runs', async () => {
    const { code, out } = await certify(store, ['--suite', 'replication', '--without', 'advance', ...brief]);
    expect([code, out.includes('--runs')], out).toEqual([2, false]);
    expect(out).toMatch(/cannot do:.*advance/s);
    const slots = await certify(store, ['--suite', 'slots', ...brief]);
    expect(slots.out).toMatch(/SL-1, SL-2, SL-3 are unknown: not shown: .*Add\s+stallClones.*show:.*`slots`/s);
  });

  test('a rotator whose uploads are never seen unfinished or failed does not pass', async () => {
    const atOnce = changed('retention', 'await sleep(UPLOAD_MS);', '');
    const { code, out } = await certify(atOnce, ['--suite', 'retention', '--without', 'breakStore', ...fixedOnly]);
    expect([code, out.includes('add --without')], out).toEqual([2, false]);
    expect(out).toMatch(/^retention +unknown .*\s+\(SN-1,\s+SN-2\)/m);
  });

  test('its test vectors are valid for plain ajv, pass, and catch a wrong majority', async () => {
    const folder = tempFolder();
    await tabletproof(['generate', '--suite', 'quorum', '--target', store, '--jobs', '1', '--out', folder]);
    const files = readdirSync(folder)
      .filter((name) => name.endsWith('.json'))
      .map((name) => join(folder, name));
    const cases = files.map((file): Case => JSON.parse(readFileSync(file, 'utf8')));
    const isValid = new Ajv2020({ schemas: [scenario], discriminator: true }).compile(fixture);
    expect(cases.filter((each) => !isValid(each))).toEqual([]);
    const rules: typeof referenceRules = {
      ...referenceRules,
      quorumSize: (replicas, quorum) =>
        quorum === 'MAJORITY' ? Math.ceil(replicas / 2) : referenceRules.quorumSize(replicas, quorum),
    };
    expect(cases.every((each) => passes(memoryAdapter(profiles['documented-3.4'], { rules }), each))).toBe(false);
    const sound = await tabletproof(['replay', ...files, '--target', store]);
    expect(sound.code, sound.out).toBe(0);
    const ofFour = files.filter((file) => file.includes('majority-of-4'));
    expect((await tabletproof(['replay', ...ofFour, '--target', wrongMajority()])).code).toBe(1);
  });
});
