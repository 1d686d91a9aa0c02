import { closeSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { makeFolders } from './folders.ts';

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-folders-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

test('missing parents are made with the same mode, and a folder may exist already', () => {
  const folder = newFolder();
  makeFolders(join(folder, 'a/b/c'), 0o700);
  makeFolders(join(folder, 'a/b/c'));
  expect(['a', 'a/b', 'a/b/c'].map((path) => statSync(join(folder, path)).mode & 0o777)).toEqual([0o700, 0o700, 0o700]);
});

test('a file in the way is an error', () => {
  const file = join(newFolder(), 'file');
  writeFileSync(file, '');
  expect(() => makeFolders(file)).toThrow(/EEXIST/);
  expect(() => makeFolders(join(file, 'a/b'))).toThrow(/ENOTDIR/);
});

test.runIf(process.platform === 'linux')('a parent that was removed while it is open is an error', () => {
  const folder = newFolder();
  const descriptor = openSync(folder, 'r');
  onTestFinished(() => closeSync(descriptor));
  rmSync(folder, { recursive: true });
  expect(() => makeFolders(`/proc/self/fd/${descriptor}/a/b`)).toThrow(/ENOENT/);
});

test("no source that users run makes folders with Node's recursive functions", () => {
  const root = fileURLToPath(new URL('..', import.meta.url));
  const sources = ['adapters', 'bench', 'cli', 'engine', 'extensions', 'fixtures', 'reports'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts'))
      // The simulated disk implements these functions, on folders in memory.
      .filter((path) => !path.includes('simulatedDisk'))
      .map((path) => join(folder, path)),
  );
  // `cp` makes the parents of its destination in the same way.
  const recursiveCall = /\bmkdir(Sync)?\([^;]*recursive|\bcp(Sync)?\(/;
  expect(sources).toContain(join('adapters', 'folders.ts'));
  expect(sources.filter((path) => recursiveCall.test(readFileSync(join(root, path), 'utf8')))).toEqual([]);
});
