import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { executeFixture } from '../../cli/executeFixture.ts';
import { propertiesOf } from '../../properties/catalog.ts';

/** One test as vitest's JSON reporter tells it. */
interface Told {
  readonly title: string;
  readonly status: string;
  readonly failureMessages: readonly string[];
}

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const vitest = join(dirname(createRequire(import.meta.url).resolve('vitest/package.json')), 'vitest.mjs');
const profile = "profileNamed('documented-3.4')";
const twin = "suites: ['quorum'], properties: ['WQ-1'], runs: 1, length: 5, out: undefined";
const projects = {
  reference: "shard: '1/2', tags: true",
  first: `adapter: () => memoryAdapter(${profile}, mutantNamed('slot-kept-on-timeout'))`,
  faulty: `bail: false, adapter: () => memoryAdapter(${profile}, mutantNamed('slot-kept-on-timeout'))`,
  vacuous: 'runs: 1, length: 1',
  leftTwin: `${twin}, adapter: () => memoryAdapter(${profile}, mutantNamed('quorums-swapped'))`,
  rightTwin: twin,
  custom: `properties: ['X-1'], customProperties: [{ id: 'X-1', title: 'no loads', suite: 'balancing',
    check({ command }, report) { if (command.do === 'load') report.violated('a load', 'there is one'); } }]`,
  ofSubject: `suites: ['quorum'], runs: 1, length: 5, customProperties: [
    { id: 'X-1', title: 'never', check(_, report) { report.violated('always', 'it fails'); } },
    { id: 'X-2', title: 'elsewhere', suite: 'retention', check() {} }]`,
} as const;

/** A process that starts vitest and judges four times may have to wait for others. */
const TIMEOUT_MS = 300_000;

const folder = tempFolder();
let printed = '';
let told: readonly { readonly name: string; readonly assertionResults: readonly Told[] }[] = [];

/** A project of somebody else, in which this repository is the installed package, failures are tried again, and hooks have no time. */
beforeAll(() => {
  const kit = JSON.stringify(join(root, 'dist', 'index.js'));
  const door = JSON.stringify(join(root, 'dist', 'cli', 'vitest.js'));
  for (const [name, options] of Object.entries(projects)) {
    const quick = `suites: ['balancing'], runs: 12, shrinkExecutions: 60, out: '${name}'`;
    const text = `import { memoryAdapter, mutantNamed, profileNamed } from ${kit};
import { conformance } from ${door};
conformance({ ${quick}, ${options} });
`;
    writeFileSync(join(folder, `${name}.test.ts`), text);
  }
  const tags = ['must', 'should', 'balancing'].map((name) => ({ name }));
  const config = `{ tags: ${JSON.stringify(tags)}, retry: 2, hookTimeout: 1, server: { deps: { external: [/[/]dist[/]/] } } }`;
  writeFileSync(join(folder, 'vitest.config.mjs'), `export default { test: ${config} };\n`);
  const args = [
    'run',
    '--root',
    folder,
    '--reporter=json',
    '--reporter=default',
    '--outputFile=told.json',
    '--maxWorkers=1',
    '--no-isolate',
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, [vitest, ...args], { cwd: folder });
  expect(status).toBe(1);
  printed = stripVTControlCharacters(`${stdout}${stderr}`);
  told = JSON.parse(readFileSync(join(folder, 'told.json'), 'utf8')).testResults;
}, TIMEOUT_MS);

/** The tests of a file that ended so. */
function testsOf(project: keyof typeof projects, status: string): readonly Told[] {
  const file = told.find(({ name }) => name.endsWith(`${project}.test.ts`));
  return (file?.assertionResults ?? []).filter((each) => each.status === status);
}

function idsOf(tests: readonly Told[]): readonly string[] {
  return tests.map(({ title }) => title.split(' ', 1)[0] ?? '').sort();
}

describe('conformance()', () => {
  test('passes for the reference, and shares properties out between shards', () => {
    const balancing = propertiesOf(['balancing']);
    expect(testsOf('reference', 'failed')).toEqual([]);
    // So few runs may give LB-11 nothing to judge.
    const skipped = idsOf(testsOf('reference', 'skipped'));
    expect(skipped.filter((id) => id !== 'LB-11')).toEqual([]);
    expect(testsOf('reference', 'passed')).toHaveLength(Math.ceil(balancing.length / 2) + 2 - skipped.length);
  });

  test('fails for what a planted fault breaks, with a trace and a fixture that can be replayed', async () => {
    // Once moves have lost their slots none finishes. That leaves LB-8 undecided, which is no further failure.
    expect(idsOf(testsOf('faulty', 'skipped'))).toContain('LB-8');
    const failed = testsOf('faulty', 'failed');
    // Whether SL-5 and SL-9 see the lost slot as well depends on what is drawn.
    expect(idsOf(failed).filter((id) => id !== 'SL-5' && id !== 'SL-9')).toEqual(['LB-19', 'nothing']);
    expect(failed.find(({ title }) => title.startsWith('nothing unsafe'))?.failureMessages[0]).toContain('(SL-4)');
    for (const { failureMessages } of failed) {
      const [message = ''] = failureMessages;
      expect(message).toMatch(/\nsteps .*\d\. .*\ndiffers +Step \d/s);
      const [, path = ''] = /npx --no-install tabletproof replay (\S+)/.exec(message) ?? [];
      expect((await executeFixture(join(folder, path))).verdict).toBe('pass');
    }
  });

  test('ends at the first failure, and tells it once, with its starting cluster', () => {
    const messages = testsOf('first', 'failed').flatMap(({ failureMessages }) => failureMessages);
    expect([...new Set(messages)]).toEqual([expect.stringMatching(/\ncluster +\d backends: b1 \(.*\nsteps +1\. /)]);
    expect(testsOf('first', 'passed').filter(({ title }) => /^LB-/.test(title))).toEqual([]);
  });

  test('begins a red run with its finding, and not with what it would have caught', () => {
    expect(printed).toMatch(/^Violation: .*\nreport: first.report\.html$/m);
  });

  test('gives each file a folder of its own, also if both check the same', () => {
    const reports = globSync('tabletproof-report-quorum-WQ-1-*/report.json', { cwd: folder });
    const verdicts = reports.map((path) => JSON.parse(readFileSync(join(folder, path), 'utf8')).verdict);
    expect(verdicts.sort()).toEqual(['conforms', 'violates']);
  });

  test('declares a test for a custom property', () => {
    expect(testsOf('custom', 'failed')).toMatchObject([
      { title: 'X-1 (must): no loads', failureMessages: [expect.stringMatching(/a load.*--custom-properties/s)] },
    ]);
  });

  test('checks a custom property without a suite with a subject too, and skips one of another suite', () => {
    expect(testsOf('ofSubject', 'failed')).toMatchObject([{ title: 'X-1 (must): never' }]);
    expect(testsOf('ofSubject', 'skipped').map(({ title }) => title)).toContain('X-2 (must): elsewhere');
  });

  test('fails for a MUST that was never exercised, and skips a SHOULD', () => {
    const failed = testsOf('vacuous', 'failed');
    expect(failed.length).toBeGreaterThan(0);
    for (const { title, failureMessages } of failed) {
      expect(title).toMatch(/^\S+ \(must\): /);
      expect(failureMessages).toEqual([
        'Violation: vacuous: not exercised by any scenario; give the run more --runs or --time',
      ]);
    }
    const skipped = testsOf('vacuous', 'skipped');
    expect(skipped.length).toBeGreaterThan(0);
    expect(skipped.map(({ title }) => title)).toContainEqual(expect.stringMatching(/^\S+ \(should\): /));
  });
});
