import { chmodSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { asmJars } from '../../supervisor/agent.ts';
import { frontendIn } from '../../supervisor/home.ts';
import { GIB, heapOption } from '../../supervisor/memory.ts';
import { javaOptionLines } from '../../supervisor/variables.ts';
import { folderWith } from '../../testing/folders.ts';
import type { FrontendOptions } from '../options.ts';
import { firstUsable } from './choice.ts';
import { javas } from './javas.ts';
import { expectLinux, expectLoopback } from './system.ts';
import { temporaryFolders } from './temporaryFolder.ts';

const frontendWith = (conf = '', hadoop = '3.4.1'): string =>
  folderWith({
    'bin/start_fe.sh': 'MIN_JDK_VERSION=17\n',
    'conf/fe.conf': conf,
    [`lib/hadoop-common-${hadoop}.jar`]: '',
  });

describe('the temporary folder', () => {
  const long = 'x'.repeat(70);

  test.each([
    ['missing', 'does not exist'],
    ['a b/file', 'is not a folder'],
    ['a b', 'has a space'],
    [long, 'is too long'],
  ])('%s is passed over, since it %s', (name, why) => {
    const [first, tell] = [join(folderWith({ 'a b/file': '', [`${long}/file`]: '' }), name), vi.fn()];
    expect(firstUsable(temporaryFolders(0, [first, '/tmp']), tell)).toBe('/tmp');
    expect(tell.mock.calls).toEqual([[expect.stringContaining(`folder /tmp, since ${first} ${why}`)]]);
  });

  test('is made absolute without a word', () => {
    expect(firstUsable(temporaryFolders(0, [relative('.', '/tmp')]), expect.unreachable)).toBe('/tmp');
  });

  test('must have room for the journal', () => {
    expect(() => firstUsable(temporaryFolders(1e12 * GIB, ['/tmp']), vi.fn())).toThrow(
      /set TMPDIR to one with a short path and \d+ GiB free\. \/tmp has only [\d.]+ GiB free/,
    );
  });
});

describe('Java', () => {
  function installed(...names: readonly string[]): string {
    const files = names.flatMap((name) => [
      [`${name}/release`, `JAVA_VERSION="${name.slice(3)}.0"`],
      ...(name.startsWith('jdk') ? ['java', 'javac'] : ['java']).map((tool) => [`${name}/bin/${tool}`, '']),
    ]);
    return folderWith(Object.fromEntries(files));
  }
  const chosen = (...given: Parameters<typeof javas>): string => basename(firstUsable(javas(...given), vi.fn()));

  test('comes from the added lines, JAVA_HOME, fe.conf, the PATH or the system, where 17 is preferred', () => {
    const system = installed('jdk17', 'jdk18', 'jdk19', 'jdk21', 'jdk25');
    const [PATH, JAVA_HOME] = [join(system, 'jdk18/bin'), join(system, 'jdk21')];
    const naming = frontendWith(`\ufeffJAVA_HOME = "${system}/jdk19"\r\n`);
    expect([
      chosen(naming, { configuration: [`JAVA_HOME=${system}/jdk25`] }, { JAVA_HOME, PATH }, system),
      chosen(naming, {}, { JAVA_HOME, PATH }, system),
      chosen(naming, {}, { PATH }, system),
      chosen(frontendWith('JAVA_HOME = /of/another/machine'), {}, { PATH }, system),
      chosen(frontendWith(), {}, {}, system),
    ]).toEqual(['jdk25', 'jdk21', 'jdk19', 'jdk18', 'jdk17']);
  });

  test.each<[string, FrontendOptions, string]>([
    ['jdk1.8', {}, 'is Java 8, and this frontend needs at least 17'],
    ['jdk25', { hasSharedData: true }, 'hadoop-common-3.4.1.jar uploads snapshots only up to Java 22'],
    ['jdk26', { clock: 'virtual' }, 'the virtual clock needs 11 to 25'],
    ['jre17', { clock: 'virtual' }, 'has no javac'],
  ])('%s is replaced for %j, or else refused', (name, use, why) => {
    const env = { JAVA_HOME: join(installed(name), name) };
    expect(chosen(frontendWith(), use, env, installed('jdk21'))).toBe('jdk21');
    expect(() => chosen(frontendWith(), use, env, installed())).toThrow(why);
  });

  test('is one for the virtual clock if there is any, where either clock will do', () => {
    const env = { JAVA_HOME: join(installed('jdk26'), 'jdk26') };
    const taken = [installed('jdk17'), installed()].map((system) =>
      chosen(frontendWith(), { clock: 'auto' }, env, system),
    );
    expect(taken).toEqual(['jdk17', 'jdk26']);
  });

  test('may be 11 or 25 on the virtual clock', () => {
    const old = folderWith({ 'bin/start_fe.sh': 'MIN_JDK_VERSION=11\n' });
    const taken = ['jdk11', 'jdk25'].map((name) => chosen(old, { clock: 'virtual' }, {}, installed(name)));
    expect(taken).toEqual(['jdk11', 'jdk25']);
  });

  test('may be 25 with a newer Hadoop', () => {
    expect(chosen(frontendWith('', '3.4.3'), { hasSharedData: true }, {}, installed('jdk25'))).toBe('jdk25');
  });

  test('that is missing is told with the cure', () => {
    expect(() => chosen(frontendWith(), {}, {}, installed())).toThrow('no usable Java: install a JDK 17 or 21');
    expect(() => chosen(frontendWith(), {}, { JAVA_HOME: installed() })).toThrow('no bin/java in it');
  });

  test('keeps the variables of its options, but not those that lead out of its home', () => {
    const kept = ['KIND = G1', 'GC="-XX:+Use$KIND"', 'JAVA_OPTS="$GC -Xloggc:$LOG_DIR/gc"'];
    expect(javaOptionLines(['LOG_DIR=/var/log', 'TOKEN=x', ...kept, 'JAVA_OPTS_FOR_JDK_11=-Xmx8g'])).toEqual(kept);
  });
});

test('ASM comes from the first folder that has all of its jars in version 9', () => {
  const jars = (...names: readonly string[]) =>
    folderWith(Object.fromEntries(names.map((name) => [`${name}.jar`, ''])));
  const [old, half, whole] = [
    jars('asm-3.1', 'asm-tree-3.1'),
    jars('asm-9.4'),
    jars('asm-9.4', 'asm-tree-9.4', 'asm-util-9.4'),
  ];
  expect(asmJars([old, half, whole])).toEqual([join(whole, 'asm-9.4.jar'), join(whole, 'asm-tree-9.4.jar')]);
  expect(() => asmJars([old, half])).toThrow(`not in ${old} or ${half}: install libasm-java`);
});

test('the heap leaves room for the rest, and too little memory is refused', () => {
  expect([16, 2, 1.875].map((gib) => heapOption(gib * GIB))).toEqual(['-Xmx2048m', '-Xmx1024m', '-Xmx896m']);
  expect(() => heapOption(GIB)).toThrow('needs 2 GiB of memory, and this machine or container has 1 GiB');
});

test('macOS is told what it lacks', async () => {
  await expect(expectLoopback(async (host) => host === '127.0.0.2')).rejects.toThrow(
    /127.0.0.251.*seq 2 251.*lo0 alias/,
  );
  expect(() => expectLinux('fe:1', 'darwin')).toThrow(/docker cp.*Linux container/);
});

test.runIf(process.platform === 'linux')('the loopback of Linux has all addresses', async () => {
  await expect(expectLoopback()).resolves.toBeUndefined();
});

test.skipIf(process.getuid?.() === 0)('a configuration that is closed to the user is told with the cure', () => {
  const folder = frontendWith();
  chmodSync(join(folder, 'conf/fe.conf'), 0);
  expect(() => frontendIn(folder)).toThrow(/may not read .*fe.conf: join its group/);
});
