import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { tabletproof } from '../testing/judging.ts';

const root = join(import.meta.dirname, '../..');
const python = ['python3', join(root, 'examples/python/main.py')];
const reference = (mutant: string) => [
  process.execPath,
  '--import',
  'tsx',
  join(root, 'cli/targets/testing/referenceProgram.ts'),
  mutant,
  'apart',
];
const hasGo = spawnSync('go', ['version']).status === 0;
const selection = [
  '--clause',
  'R12,R18,S07',
  '--property',
  'WQ-1,TH-2,SC-13',
  '--without',
  'stallClones',
  '--jobs',
  '1',
];
const released = join(root, 'fixtures/released/packs');
const plainFaults = ['lagging-replica-read', 'majority-of-even-is-half'];
/** One shows in what must never be there, and one in an answer that is no plain value. */
const subtleFaults = ['bad-source', 'more-than-n-is-healthy'];

let folder = '';
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'tabletproof-pack-'));
  expect(await tabletproof(['generate', ...selection, '--out', join(folder, 'pack')])).toMatchObject({ code: 0 });
  if (hasGo) execFileSync('go', ['build', '-o', join(folder, 'run'), join(root, 'examples/runners/run.go')]);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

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

  testHere.for([...plainFaults, ...subtleFaults])('is red with %s', (mutant) => {
    const stdout = expect.stringContaining(`FAIL ${mutant}.json`);
    expect(run(reference(mutant), packOf(mutant))).toMatchObject({ status: 1, stdout });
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
    expect(run(['python3', idle]).status).toBe(2);
  });
});

describe('the runner of an earlier version', () => {
  const runner = ['python3', join(released, 'run.py')];

  test('is green on the reference, and red with the faults that it knew', () => {
    expect(ran(runner, 'pack', reference('')).status).toBe(0);
    expect(plainFaults.map((mutant) => ran(runner, packOf(mutant), reference(mutant)).status)).toEqual([1, 1]);
  });

  test.for(subtleFaults)('skips the case of %s, which it cannot judge', (mutant) => {
    const stdout = expect.stringContaining('0 passed, 0 failed, 1 skipped');
    expect(ran(runner, packOf(mutant), reference(mutant))).toMatchObject({ status: 2, stdout });
  });
});
