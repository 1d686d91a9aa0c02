import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { sampled } from '../../adapters/testing/effort.ts';
import { writeFileAtomically } from '../../fixtures/files.ts';
import { profiles } from '../../model/profile.ts';
import { passes, withExpected } from '../../reports/expectations/cases.ts';
import { drawnExercises } from '../../reports/expectations/exercises/drawn.ts';
import { invariantsOf } from '../../reports/expectations/invariants.ts';
import { indexFile, indexText } from '../../reports/expectations/pack.ts';
import { caseText } from '../../reports/expectations/text.ts';
import { builtReference } from '../targets/testing/builtReference.ts';
import { tabletproof } from '../testing/judging.ts';

const root = join(import.meta.dirname, '../..');
const python = ['python3', join(root, 'examples/python/main.py')];
const reference = (mutant: string) => [process.execPath, builtReference, mutant, 'apart'];
const hasGo = spawnSync('go', ['version']).status === 0;
const selection = [
  '--clause',
  'R18,S07',
  '--property',
  'WQ-1,TH-2,SC-13,DU-1',
  '--without',
  'stallClones',
  '--jobs',
  '1',
];
const released = join(root, 'fixtures/released/packs');
const plainFaults = ['lagging-replica-read', 'majority-of-even-is-half'];
/** One shows in what must never be there, and one in an answer that is no plain value. */
const subtleFaults = ['bad-source', 'more-than-n-is-healthy'];
/** Faults that drawn scenarios show, each in another view. */
const drawnFaults = [
  ['lagging-replica-read', 'a query lacks a load that was acknowledged'],
  ['more-than-n-is-healthy', 'a tablet keeps a replica too many'],
] as const;

const folder = tempFolder();
beforeAll(async () => {
  expect(await tabletproof(['generate', ...selection, '--out', join(folder, 'pack')])).toMatchObject({ code: 0 });
  writeDrawn();
  if (hasGo) execFileSync('go', ['build', '-o', join(folder, 'run'), join(root, 'examples/runners/run.go')]);
});

/** A pack with the shortest drawn scenario that shows each of these faults. All of them would take minutes. */
function writeDrawn(): void {
  const profile = profiles['documented-3.4'];
  const drawn = drawnExercises(profile, 1).toSorted(
    (one, other) => one.scenario.commands.length - other.scenario.commands.length,
  );
  const cases = drawnFaults.map(([name, wrong]) => {
    for (const fixture of drawn) {
      const whole = withExpected(fixture, profile);
      const document = { ...whole, never: invariantsOf(fixture.scenario).filter((rule) => rule.wrong === wrong) };
      if (!passes(memoryAdapter(profile, mutantNamed(name)), document)) return { file: `${name}.json`, document };
    }
    return expect.fail(`no drawn scenario shows ${name}`);
  });
  for (const { file, document } of cases) writeFileAtomically(join(folder, 'drawn', file), caseText(document));
  writeFileAtomically(join(folder, 'drawn', indexFile), indexText(cases));
}

function filesIn(name: string): readonly (readonly string[])[] {
  return readdirSync(join(folder, name)).map((file) => [file, readFileSync(join(folder, name, file), 'utf8')]);
}

function ran([runner = '', ...words]: readonly string[], pack: string, program: readonly string[]) {
  return spawnSync(runner, [...words, resolve(folder, pack), ...program], { encoding: 'utf8', cwd: root });
}

/** A pack that has one case of the large one. */
function packOf(name: string): string {
  const lines = readFileSync(join(folder, 'pack/index.tsv'), 'utf8').split('\n');
  cpSync(join(folder, 'pack', `${name}.json`), join(folder, name, `${name}.json`));
  const index = lines.filter((line, nth) => nth === 0 || line.startsWith(`${name}.json`));
  writeFileSync(join(folder, name, 'index.tsv'), index.join('\n'));
  return name;
}

test('the same seed gives the same bytes, and a pack for a target has only what that can run', async () => {
  const target = ['--clause', 'R17', '--target', `stdio:${python.join(' ')}`, '--seed', '5', '--jobs', '1'];
  for (const name of ['one', 'other']) await tabletproof(['generate', ...target, '--out', join(folder, name)]);
  expect(filesIn('one')).toEqual(filesIn('other'));
  expect(readFileSync(join(folder, 'one/index.tsv'), 'utf8')).not.toContain('setReplicaStatus');
});

test('the kit replays a pack', async () => {
  const files = readdirSync(join(folder, 'pack')).filter((file) => file.endsWith('.json'));
  expect(await tabletproof(['replay', ...files.map((file) => join(folder, 'pack', file))])).toMatchObject({ code: 0 });
});

describe.for(['Python', 'Go'])('the runner in %s', (language) => {
  const testHere = test.skipIf(language === 'Go' && !hasGo);
  function run(program: readonly string[], pack = 'pack') {
    const runner = language === 'Go' ? [join(folder, 'run')] : ['python3', join(root, 'examples/runners/run.py')];
    return ran(runner, pack, program);
  }

  testHere('is green on the example in Python and on the reference', () => {
    for (const program of [python, reference('')])
      expect(run(program)).toMatchObject({ status: 0, stdout: expect.stringMatching(/: [1-9]\d* passed, 0 failed/) });
  });

  testHere.for([...sampled(plainFaults, 1), ...sampled(subtleFaults, 1)])('is red with %s', (mutant) => {
    const stdout = expect.stringContaining(`FAIL ${mutant}.json`);
    expect(run(reference(mutant), packOf(mutant))).toMatchObject({ status: 1, stdout });
  });

  testHere('checks what must never show in drawn scenarios', () => {
    expect(run(reference(''), 'drawn')).toMatchObject({ status: 0, stdout: expect.stringContaining('2 passed') });
    for (const [mutant, wrong] of sampled(drawnFaults, 1))
      expect(run(reference(mutant), 'drawn').stdout).toContain(wrong);
  });

  testHere('runs a pack of an earlier version', () => {
    const pack = join(released, 'pack');
    const statuses = ['', ...plainFaults].map((mutant) => run(reference(mutant), pack).status);
    expect(statuses).toEqual([0, 1, 1]);
  });

  testHere('is not green when nothing was run', () => {
    const idle = join(folder, 'idle.py');
    writeFileSync(
      idle,
      `import sys\nfor line in sys.stdin: print('{"id": 1, "name": "idle", "capabilities": []}', flush=True)\n`,
    );
    const stdout = expect.stringMatching(/skipped for lack of: .*createTable/);
    expect(run(['python3', idle])).toMatchObject({ status: 2, stdout });
  });
});

describe('the runner of an earlier version', () => {
  const runner = ['python3', join(released, 'run.py')];

  test('is green on the reference, and red with the faults that it knew', () => {
    expect(ran(runner, 'pack', reference('')).status).toBe(0);
    expect(plainFaults.map((mutant) => ran(runner, packOf(mutant), reference(mutant)).status)).toEqual([1, 1]);
  });

  test.for(sampled(subtleFaults, 1))('skips the case of %s, which it cannot judge', (mutant) => {
    const stdout = expect.stringContaining('0 passed, 0 failed, 1 skipped');
    expect(ran(runner, packOf(mutant), reference(mutant))).toMatchObject({ status: 2, stdout });
  });
});
