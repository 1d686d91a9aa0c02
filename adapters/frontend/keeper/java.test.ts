import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { expectMemory } from './frontendProcess.ts';
import { javaHome } from './java.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'java-')));
const [older = '', newer = ''] = ['java-8-openjdk', 'java-17-openjdk'].map((name) => {
  mkdirSync(join(root, name, 'bin'), { recursive: true });
  writeFileSync(join(root, name, 'bin', 'java'), '');
  return join(root, name);
});
symlinkSync(join(older, 'bin', 'java'), join(root, 'java'));
afterAll(() => rmSync(root, { recursive: true }));

test('Java is that of JAVA_HOME, or else of the PATH, or else the newest that is installed', () => {
  const found = [{ JAVA_HOME: newer, PATH: root }, { PATH: root }, {}].map((env) => javaHome(env, root));
  expect(found).toEqual([newer, older, newer]);
});

test('a Java that is missing, and too little memory, are told with what to do', () => {
  expect(() => javaHome({ PATH: older }, join(root, 'none'))).toThrow(/install a JDK 17 or newer, or set JAVA_HOME/);
  expect(() => javaHome({ JAVA_HOME: root })).toThrow(/no bin\/java in it/);
  expect(() => expectMemory(2 ** 30)).toThrow(
    'a frontend needs 2.0 GiB of memory, and this machine or container has 1.0 GiB',
  );
});
