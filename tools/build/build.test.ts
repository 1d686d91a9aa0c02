import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';

const root = join(import.meta.dirname, '..', '..');
const launcher = 'bin/tabletproof.js';
let folder = '';

beforeEach(() => {
  folder = tempFolder();
  write('package.json', '{ "type": "module" }');
  cpSync(join(root, launcher), join(folder, launcher));
});

function write(path: string, text: string): void {
  mkdirSync(join(folder, path, '..'), { recursive: true });
  writeFileSync(join(folder, path), text);
}

function start(): { readonly code: number | null; readonly out: string; readonly err: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(folder, launcher)], { encoding: 'utf8' });
  return { code: status, out: stdout, err: stderr };
}

test('a clone always runs what its sources say now', { tags: 'long' }, () => {
  cpSync(join(root, 'tools', 'build'), join(folder, 'tools', 'build'), { recursive: true });
  expect(start()).toMatchObject({ code: 78, err: 'tabletproof: run `npm ci` in this clone first\n' });
  mkdirSync(join(folder, 'node_modules'));
  for (const name of ['typescript', 'rolldown', '@jridgewell'])
    symlinkSync(join(root, 'node_modules', name), join(folder, 'node_modules', name));
  write('package-lock.json', '{}');
  write(
    'tsconfig.json',
    '{ "compilerOptions": { "module": "nodenext", "rewriteRelativeImportExtensions": true, "types": [], "rootDir": "." } }',
  );
  write('tsconfig.build.json', '{ "extends": "./tsconfig.json", "include": ["cli", "model", "properties", "engine"] }');
  write(
    'properties/deep/told.ts',
    "import { version } from '../../model/version.ts';\nexport const told = () => version;",
  );
  write('engine/index.ts', "export { told } from '../properties/deep/told.ts';");
  write('cli/main.ts', "import { told } from '../engine/index.ts';\nconsole.log(told());");
  for (const version of ['first', 'second']) {
    write('model/version.ts', `export const version: string = '${version}';\n`);
    expect(start()).toEqual({ code: 0, out: `${version}\n`, err: '' });
  }
  write('cli/main.ts', 'const = 1;');
  expect(start()).toMatchObject({ code: 78, out: '', err: expect.stringMatching(/main\.ts.*cannot be built/s) });
  expect(readdirSync(folder).filter((name) => name.startsWith('.dist'))).toEqual([]);
});

test('a package that was installed without being built says how it is installed', () => {
  expect(start()).toMatchObject({ code: 78, err: expect.stringContaining('--ignore-scripts=false') });
});

test.each([
  ['adapters/stdio/commandLine', "argvOf('')", 'must be followed by a command'],
  ['engine/campaign/modelRun/commands', 'modelCommands({ capabilities: new Set() })', 'fc.commands needs a system'],
])('a stack trace names the line in %s.ts', { tags: 'long' }, (module, call, message) => {
  const line =
    readFileSync(join(root, `${module}.ts`), 'utf8')
      .split('\n')
      .findIndex((text) => text.includes(message)) + 1;
  const script = `import * as loaded from './dist/${module}.js'; loaded.${call}`;
  const { stderr } = spawnSync(process.execPath, ['--enable-source-maps', '--input-type=module', '-e', script], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(/^ +at .*/m.exec(stderr)?.[0]).toContain(`${module}.ts:${line}:`);
});
