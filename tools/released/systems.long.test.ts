/** Released drivers of `system:` keep their verdicts, and its released files open. Wording, counts and kinds of new findings may change. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof } from '../../cli/testing/judging.ts';
import type { Report } from '../../reports/report.ts';
import { membersIn } from './membersIn.ts';
import { projectIn } from './project.ts';

const folder = tempFolder();
const { node, compile } = projectIn(folder, 'systems');
const at = (...path: readonly string[]): string => join(folder, ...path);
const on = (driver: string): string[] => ['--target', `system:${at(driver)}`];
const reportIn = (...path: readonly string[]): Report => JSON.parse(readFileSync(at(...path, 'report.json'), 'utf8'));
const verdicts = ({ properties }: Report) => Object.fromEntries(properties.map(({ id, verdict }) => [id, verdict]));

async function expectExit(code: number, ...words: readonly string[]): Promise<void> {
  const said = await tabletproof(words);
  expect(said.code, said.out + said.err).toBe(code);
}

async function certify(code: number, driver: string, ...more: readonly string[]): Promise<Report> {
  const short = ['--runs', '1', '--length', '3', '--shrink', '0'];
  await expectExit(code, 'certify', ...on(driver), ...short, '--out', at('out', driver), ...more);
  return reportIn('out', driver);
}

beforeAll(async () => {
  const sources = readdirSync(folder).filter((name) => name.endsWith('.mts'));
  expect(await compile(...sources)).toEqual({ status: 0, said: '' });
});

test('a program that uses every export runs', async () => {
  expect(await node('program.mjs')).toEqual({ status: 0, said: 'everything works as it did\n' });
});

test('a test with every option of `conformance` passes', async () => {
  const { status, said } = await node('node_modules/vitest/vitest.mjs', 'run', 'conformance.test.mjs');
  expect(status, said).toBe(0);
  expect(reportIn('report-of-vitest').verdict).toBe('conforms');
});

test.each([
  ['replicated.mjs', 'WQ-3 WQ-6 WQ-12 WQ-13 DU-1 CL-1 CL-4 SC-11 SC-24'],
  ['replicated.mjs#fixedLeader', 'WQ-3 WQ-6 WQ-12 WQ-13 DU-1 CL-4 SC-11 SC-24'],
  ['sharded.mjs', 'DU-1 SC-24 CL-1 SC-11 SL-1 SL-4 LB-8 LB-14 LB-10'],
  ['backups.mjs', 'SN-1 SN-2 SN-4 SN-5 SP-3'],
  ['backups.mjs#scheduled', 'SN-1 SN-2 SN-4 SN-5 SP-3'],
])('%s conforms', async (driver, passed) => {
  const expected = Object.fromEntries(passed.split(' ').map((id) => [id, 'pass']));
  expect(verdicts(await certify(0, driver))).toMatchObject(expected);
});

test('a driver with only the required members is checked', async () => {
  const report = await certify(2, 'replicated.mjs#minimal', '--property', 'WQ-3', '--property', 'WQ-12');
  expect(verdicts(report)).toMatchObject({ 'WQ-3': 'unknown', 'WQ-12': 'pass' });
});

describe.each([
  ['replicated', 'DU-1'],
  ['sharded', 'SL-1'],
  ['backups', 'SN-2'],
])('%s', (kind, property) => {
  const [flawed, run] = [`${kind}.mjs#flawed`, `runs/${kind}-flawed`];

  test(`the flawed driver breaks ${property}, and the finding has the released members`, async () => {
    const report = await certify(1, flawed, '--property', property, '--bail');
    expect(verdicts(report)[property]).toBe('fail');
    expect(membersIn(report.counterexamples)).toEqual(expect.arrayContaining(membersIn(reportIn(run).counterexamples)));
  });

  test('a fixture with every step passes', async () => {
    await expectExit(0, 'replay', at('written', `${kind}.json`), ...on(`${kind}.mjs`));
  });

  test('a stored finding fails again, and can be promoted', async () => {
    await expectExit(1, 'replay', at(run, 'counterexamples', property, 'fixture.json'), ...on(flawed));
    await expectExit(0, 'promote', property, '--from', at(run), '--to', at('promoted', kind));
  });
});

test.each(readdirSync(at('runs')))('the files of the run %s are valid, and its shards give its report', async (run) => {
  const shards = [1, 2].map((nth) => at('runs', run, `shard-${nth}.json`));
  for (const path of shards) writeFileSync(path, gunzipSync(readFileSync(`${path}.gz`)));
  const then = reportIn('runs', run);
  const fixtures = then.counterexamples.map(({ path }) => at('runs', run, path));
  await expectExit(0, 'validate', at('runs', run, 'report.json'), ...fixtures, ...shards);
  await expectExit(then.verdict === 'conforms' ? 0 : 1, 'merge', ...shards, '--out', at('merged', run));
  const merged = reportIn('merged', run);
  expect(merged).toMatchObject({ runs: then.runs, commands: then.commands, counterexamples: then.counterexamples });
  expect(verdicts(merged)).toEqual(verdicts(then));
  expect(membersIn(merged)).toEqual(expect.arrayContaining(membersIn(then)));
});
