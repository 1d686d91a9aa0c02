import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { mirror } from './mirror.ts';

/** A project with these files, each of which holds the word "real". */
function projectWith(files: readonly string[]): string {
  const project = tempFolder();
  for (const file of files) {
    mkdirSync(dirname(join(project, file)), { recursive: true });
    writeFileSync(join(project, file), 'real');
  }
  return project;
}

const inShell = (cwd: string, script: string): string => execFileSync('/bin/sh', ['-c', script], { cwd }).toString();

test('no write below the copy reaches an original', () => {
  const files = ['job/.git/a', 'job/node_modules/a', 'job/dumps/a', 'job/big/a', 'job/big/b', 'other/a', 'file'];
  const project = projectWith(files);
  const links = {
    out: '../other',
    file: '../file',
    absolute: join(project, 'job/dumps'),
    dangling: '../new',
    up: '..',
  };
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(project, 'job', name));
  for (const entries of [0, 2, 100]) {
    const { path } = mirror(join(project, 'job'), tempFolder(), { entries, bytes: 1000 });
    inShell(path, 'exec 2>&-; for each in file dangling */* .git/*; do echo x >"$each"; done; rm -rf */* .git/*; :');
    expect(files.map((file) => readFileSync(join(project, file), 'utf8'))).toEqual(files.map(() => 'real'));
    expect(existsSync(join(project, 'new'))).toBe(false);
  }
});

test('the copy has what links lead to, and what lies above it', () => {
  const project = projectWith(['job/v2/run', 'job/node_modules/a', 'other/a', 'above']);
  symlinkSync('v2', join(project, 'job/current'));
  symlinkSync('../other', join(project, 'job/out'));
  const { path, leftOut } = mirror(join(project, 'job'), tempFolder());
  expect(inShell(path, 'printf new >v2/run; cat current/run out/a node_modules/a ../above')).toBe('newrealrealreal');
  expect(leftOut).toEqual([]);
});

test('what does not fit is left out and named, and packages give way to the rest', () => {
  const project = projectWith(['node_modules/a', 'scripts/a', 'scripts/b']);
  const { path, leftOut } = mirror(project, tempFolder(), { entries: 2, bytes: 1000 });
  expect(leftOut).toEqual(['node_modules']);
  expect(readdirSync(path)).toEqual(['scripts']);
});
