import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../extensions/simulation/testing/folders.ts';
import { readFixture } from '../fixtures/read.ts';
import { certify, tabletproof, unwrapped } from './testing/judging.ts';

const EXAMPLE = 'examples/typescript/properties.ts';
const MUTANT = 'memory:decommissioned-destination';
const defined = ['--custom-properties', EXAMPLE];
const small = ['--property', 'x-1', '--runs', '40'];
const certifyInto = (out: string, ...more: readonly string[]) =>
  tabletproof(['certify', '--target', MUTANT, ...small, '--out', out, ...more]);
const fixtureIn = (out: string): string => join(out, 'counterexamples/X-1/fixture.json');

test('the manual shows the example as it is, and the reference keeps it', async () => {
  expect(readFileSync('docs/reference/typescript.md', 'utf8')).toContain(readFileSync(EXAMPLE, 'utf8'));
  expect(await certify('memory', [...defined, ...small])).toMatchObject({ code: 0 });
  expect((await certify('memory', [...defined, '--list'])).out).toMatch(/X-1 +a backend that is being/);
});

test('named in the configuration, it catches a mutant in any number of threads, and is shrunk, replayed and promoted', async () => {
  const root = folderWith({ 'config.yaml': `customProperties: ${EXAMPLE}` });
  const [one, two, kept] = [join(root, 'one'), join(root, 'two'), join(root, 'kept')];
  const configured = ['--config', join(root, 'config.yaml')];
  const replay = async (...more: readonly string[]) => (await tabletproof(['replay', fixtureIn(one), ...more])).code;

  const said = unwrapped(await certifyInto(one, ...configured));
  await certifyInto(two, ...configured, '--jobs', '2');
  await tabletproof(['promote', 'X-1', '--from', one, '--to', kept]);

  expect(said).toMatchObject({ code: 1, out: expect.stringContaining(`--target ${MUTANT} ${defined.join(' ')}`) });
  for (const told of [said.out, readFileSync(join(one, 'report.md'), 'utf8')])
    expect(told.match(/got a replica/g)).toHaveLength(1);
  expect(readFixture(fixtureIn(one)).scenario.commands.length).toBeLessThanOrEqual(8);
  expect(readFixture(fixtureIn(two))).toEqual(readFixture(fixtureIn(one)));
  expect((await tabletproof(['replay', fixtureIn(one), '--target', MUTANT, ...defined])).out).toMatch(
    /X-1 .*after command/,
  );
  expect([await replay(...configured), await replay()]).toEqual([0, 2]);
  expect(readFileSync(join(kept, ...readdirSync(kept), 'regression.test.ts'), 'utf8')).toContain(EXAMPLE);
  expect(await tabletproof(['validate', join(one, 'report.json')])).toMatchObject({ code: 0 });
});

test('shards are merged only with their definitions', async () => {
  const shards = folderWith({});
  for (const nth of ['1', '2']) await certifyInto(join(shards, nth), ...defined, '--shard', `${nth}/2`);
  const merge = ['merge', shards, '--out', join(folderWith({}), 'all')];

  expect(await tabletproof(merge)).toMatchObject({ code: 64, err: expect.stringContaining('custom properties X-1') });
  expect(await tabletproof([...merge, ...defined])).toMatchObject({
    code: 1,
    out: expect.stringContaining('new replica (X-1)'),
  });
});

test('its failure can be a known deviation', async () => {
  const list = join(folderWith({}), 'known.json');
  const deviations = [{ property: 'X-1', kinds: ['new replica'], reason: 'a fix is under way' }];
  writeFileSync(
    list,
    JSON.stringify({ kind: 'tabletproof-deviations', version: 1, profile: 'documented-3.4', deviations }),
  );
  expect(await certify(MUTANT, [...defined, ...small, '--property', 'DU-1', '--deviations', list])).toMatchObject({
    code: 0,
  });
});

test.each([
  ['export const mine = 1', /mine.mjs defines no property/],
  ['export default { id: "X-1" }', /mine.mjs, property X-1: title is missing/],
  [
    'export default { id: "X-1", title: "t", check(step) { step.no.field } }',
    /X-1: the check .* TypeError.*mine.mjs:1/,
  ],
])('%s is told as a mistake of the user, also from a thread', async (text, why) => {
  const file = join(folderWith({ 'mine.mjs': text }), 'mine.mjs');
  const said = await certify('memory', ['--custom-properties', file, ...small, '--jobs', '2']);
  expect(said).toMatchObject({ code: 64, err: expect.stringMatching(why) });
});

test('one without a suite is checked with a subject too, and one of another suite is named as left out', async () => {
  const root = folderWith({
    'own.mjs': `const check = (_, report) => report.violated('always', 'it fails');
export default [{ id: 'X-1', title: 'never', check }, { id: 'X-2', title: 'never', suite: 'retention', check }];`,
  });
  const own = ['--custom-properties', join(root, 'own.mjs')];
  expect(await certify('memory', ['--suite', 'quorum', '--runs', '1', '--bail', ...own])).toMatchObject({
    code: 1,
    out: expect.stringContaining('always (X-1)'),
    err: expect.stringContaining('X-2 is not checked, since its suite retention is not among those of this run'),
  });
});
