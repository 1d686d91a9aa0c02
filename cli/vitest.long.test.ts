import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';

const root = dirname(import.meta.dirname);
const vitest = join(dirname(createRequire(import.meta.url).resolve('vitest/package.json')), 'vitest.mjs');
const folder = tempFolder();

interface Project {
  /** What the store awaits before each write. */
  readonly hop: string;
  readonly setUp?: string;
  /** The code of a package that the store imports as `library`. */
  readonly library?: string;
  /** Further tests of the file. */
  readonly more?: string;
  readonly pool?: string;
}

/** Runs vitest in a project of somebody else, and gives its exit code and the messages of the tests that have failed. */
function vitestOn(name: string, project: Project): [number | null, string] {
  const { hop, setUp = '', library = '', more = '', pool = 'forks' } = project;
  const cwd = join(folder, name);
  const at = (path: string): string => JSON.stringify(join(root, path));
  const alias = `[{ find: /^tabletproof$/, replacement: ${at('dist/index.js')} }]`;
  const options = `{ pool: '${pool}', globals: true, setupFiles: ['setUp.js'], server: { deps: { external: [/[/]dist[/]/] } } }`;
  const files = {
    'vitest.config.mjs': `export default { resolve: { alias: ${alias} }, test: ${options} };`,
    'setUp.js': setUp,
    'library.js': library,
    'lazy.js': 'export {};',
    'store.test.js': `import { conformance } from ${at('dist/cli/vitest.js')};
import { plainAdapter } from 'tabletproof';
import * as library from './library.js';
import { basics, faults, refused, Store } from ${at('examples/subjects/quorum.ts')};
class Hopping extends Store {
  async apply(command) {
    if (command.do !== 'load') return super.apply(command);
    const late = new Promise((resolve) => setTimeout(resolve, 30_000, 'late'));
    return (await Promise.race([(async () => { ${hop} })(), late])) === 'late' ? refused('timed out') : super.apply(command);
  }
}
const system = { name: 'mine', capabilities: [...basics, ...faults], fakeTimers: true, open: (topology) => new Hopping(topology) };
conformance({ adapter: (profile) => plainAdapter(system, profile), suites: ['quorum'], runs: 1, shrinkExecutions: 0 });
${more}`,
  };
  mkdirSync(cwd);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(cwd, file), text);
  const env = { ...process.env, ...(pool === 'threads' && { TABLETPROOF_ANSWER_TIMEOUT_MS: '1000' }) };
  const args = [vitest, 'run', '--root', cwd, '--reporter=json', '--outputFile=told.json'];
  const { status } = spawnSync(process.execPath, args, { cwd, env, timeout: 500_000 });
  const told: { testResults: { message: string; assertionResults: { failureMessages: string[] }[] }[] } = JSON.parse(
    readFileSync(join(cwd, 'told.json'), 'utf8'),
  );
  const messages = told.testResults.flatMap((file) => [
    file.message,
    ...file.assertionResults.flatMap((each) => each.failureMessages),
  ]);
  return [status, messages.join('')];
}

test("a store that loads a module on first use passes, also beside vitest's own fake timers", () => {
  expect(vitestOn('lazy', { hop: "await import('./lazy.js');", setUp: 'vi.useFakeTimers();' })).toEqual([0, '']);
});

test('an endless loop is found in a thread too', () => {
  expect(vitestOn('spins', { hop: 'for (;;);', pool: 'threads' })).toEqual([
    1,
    expect.stringContaining('never answered'),
  ]);
});

test('a copy of a random function is seeded, though the tests of a file get the real one', () => {
  const project = {
    setUp: "globalThis.real = process.getBuiltinModule('crypto').randomUUID;",
    library: `export const { randomUUID } = process.getBuiltinModule('crypto');
export const drawn = [];`,
    hop: 'library.drawn.push(library.randomUUID());',
    more: `const current = process.getBuiltinModule('crypto').randomUUID;
test('is real', () => expect(current).toBe(real));
test('is seeded', () => expect(new Set(library.drawn).size).toBeLessThan(library.drawn.length));`,
  };
  expect(vitestOn('copies', project)).toEqual([0, '']);
});
