import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { differingFiles } from './jars.ts';

const root = tempFolder();

function frontend(name: string, classes: Readonly<Record<string, string>>): string {
  const cwd = join(root, name);
  for (const folder of ['lib', 'lake']) mkdirSync(join(cwd, folder), { recursive: true });
  for (const [type, text] of Object.entries(classes)) writeFileSync(join(cwd, `lake/${type}.class`), text);
  execFileSync('jar', ['cf', 'lib/fe-core-main.jar', 'lake'], { cwd });
  return cwd;
}

test('edited, added and removed classes are found by their source files, and none in a broken jar', () => {
  const base = frontend('base', { Same: '1', Edited$Inner: '1', Removed: '1' });
  const target = frontend('target', { Same: '1', Edited$Inner: '2', Added: '1' });
  expect(differingFiles(base, target).toSorted()).toEqual(['lake/Added.java', 'lake/Edited.java', 'lake/Removed.java']);
  writeFileSync(join(target, 'lib/fe-core-main.jar'), 'no archive');
  expect(differingFiles(base, target)).toEqual([]);
});
