import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { sampled } from '../adapters/testing/effort.ts';
import { builtProgram } from './testing/builtProgram.ts';

const root = join(import.meta.dirname, '..');
const modules = join(root, 'node_modules');

/** What `tsc --init` writes, as far as it checks anything. */
const compilerOptions = {
  ...{
    module: 'nodenext',
    target: 'esnext',
    types: [],
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
  },
  ...{ strict: true, verbatimModuleSyntax: true, isolatedModules: true, noUncheckedSideEffectImports: true },
  ...{ moduleDetection: 'force', skipLibCheck: true, noEmit: true },
};

/** Processes that start one after the other may each have to wait for others. */
const TIMEOUT_MS = 600_000;

const folder = tempFolder();
beforeAll(() => {
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(root, join(folder, 'node_modules', 'tabletproof'));
  for (const name of ['vitest', 'typescript']) symlinkSync(join(modules, name), join(folder, 'node_modules', name));
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  // Vitest leaves an installed package alone, but would translate all of a linked one in each run.
  const config = 'export default { test: { server: { deps: { external: [/[/]dist[/]/] } } } };';
  writeFileSync(join(folder, 'vitest.config.mjs'), config);
});

function node(...args: readonly string[]): { readonly code: number | null; readonly said: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  return { code: status, said: stdout + stderr };
}

/** An adapter of the user's own, with a fault or without. */
function writeAdapter(behaviour: string): void {
  const text = `import { memoryAdapter, mutantNamed } from 'tabletproof';
export default (profile) => memoryAdapter(profile, ${behaviour}, 'mine');
`;
  writeFileSync(join(folder, 'adapter.mjs'), text);
}

/** How many of the tests in the project pass and fail. */
function runTests(): readonly [passed: number, failed: number] {
  node(join(modules, 'vitest', 'vitest.mjs'), 'run', '--reporter=json', '--outputFile=told.json');
  const { numPassedTests, numFailedTests } = JSON.parse(readFileSync(join(folder, 'told.json'), 'utf8'));
  return [numPassedTests, numFailedTests];
}

test(
  'a report holds no test, and those that are promoted fail as long as the target has the bug, in projects of both kinds',
  () => {
    writeAdapter("mutantNamed('checker-skips-tablets')");
    const drawn = ['--property', 'CK-1,SC-24', '--runs', '4', '--length', '40', '--shrink', '10', '--jobs', '1'];
    expect(node(builtProgram, 'certify', '--target', 'module:adapter.mjs', ...drawn).code).toBe(1);
    const found = sampled(readdirSync(join(folder, 'tabletproof-report', 'counterexamples')), 2);
    const count = found.length;
    expect(runTests()).toEqual([0, 0]);
    expect(node(builtProgram, 'promote', ...found).code).toBe(0);
    for (const type of sampled(['commonjs', 'module'], 1)) {
      writeFileSync(join(folder, 'package.json'), JSON.stringify({ type }));
      expect(node(join(modules, 'typescript', 'bin', 'tsc'))).toEqual({ code: 0, said: '' });
      writeAdapter("mutantNamed('checker-skips-tablets')");
      expect(runTests()).toEqual([0, count]);
      writeAdapter('{}');
      expect(runTests()).toEqual([count, 0]);
    }
  },
  TIMEOUT_MS,
);
