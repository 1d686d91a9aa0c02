import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
const compiler = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin', 'tsc');
const options = '--ignoreConfig --module nodenext --target es2025 --strict --types node'.split(' ');

/** A user's project in an empty folder, with today's package and a copy of `samples`, a folder of `fixtures/released`. */
export function projectIn(folder: string, samples: string) {
  const modules = join(folder, 'node_modules');
  mkdirSync(modules);
  symlinkSync(root, join(modules, 'tabletproof'));
  for (const name of ['fast-check', 'vitest', '@types'])
    symlinkSync(join(root, 'node_modules', name), join(modules, name));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  cpSync(join(root, 'fixtures', 'released', samples), folder, { recursive: true });

  const node = (...args: readonly string[]) =>
    new Promise<{ status: number | null; said: string }>((resolve) => {
      const child = execFile(process.execPath, args, { cwd: folder }, (_, stdout, stderr) =>
        resolve({ status: child.exitCode, said: `${stdout}${stderr}` }),
      );
    });
  return { node, compile: (...sources: readonly string[]) => node(compiler, ...options, ...sources) };
}
