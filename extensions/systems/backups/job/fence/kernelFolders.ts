/**
 * Gives the commands that fill `/dev`, `/proc` and `/sys` in the root of a backup job. Through the machine's own, root
 * would write to disks and change the kernel's settings, even from within a user namespace.
 */

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { quote } from 'shell-quote';
import { entryAt } from './layout.ts';
import { pathsIn } from './mirror.ts';

/** These devices store nothing. Tools mount their archives through `fuse`, and the job has no terminal behind `tty`. */
const HARMLESS_DEVICES = ['null', 'zero', 'full', 'random', 'urandom', 'tty', 'fuse'];

const DEVICE_LINKS = {
  fd: '/proc/self/fd',
  stdin: '/proc/self/fd/0',
  stdout: '/proc/self/fd/1',
  stderr: '/proc/self/fd/2',
  ptmx: 'pts/ptmx',
};

/** A command of a script, with each word quoted. */
export const command = (...words: readonly string[]): string => quote([...words]);

/** A remount keeps the flags that a user namespace may not drop, which `-o bind,ro` does not on older releases. */
function bindReadOnly(from: string, to: string): string {
  return `${command('mount', '--rbind', from, to)}; ${command('mount', '-o', 'remount,bind,ro', to)}`;
}

/** A device on a read-only mount still takes writes, but `chmod` no longer changes it for the whole machine. */
function devices(folder: string): readonly string[] {
  const names = HARMLESS_DEVICES.filter((name) => existsSync(join('/dev', name)));
  const inFolder = (name: string): string => join(folder, name);
  return [
    command('mkdir', inFolder('pts'), inFolder('shm')),
    command('touch', ...names.map(inFolder)),
    ...names.map((name) => bindReadOnly(join('/dev', name), inFolder(name))),
    ...Object.entries(DEVICE_LINKS).map(([name, target]) => command('ln', '-s', target, inFolder(name))),
    `${command('mount', '-t', 'devpts', '-o', 'newinstance,ptmxmode=666', 'devpts', inFolder('pts'))} || :`,
    `${command('mount', '-t', 'tmpfs', 'shm', inFolder('shm'))} || :`,
  ];
}

/** What `/proc` has beside the processes and may be written, such as `sys` and `sysrq-trigger`. */
function kernelSettings(): readonly string[] {
  const isSetting = (path: string): boolean => {
    const entry = entryAt(path);
    return entry !== undefined && !entry.isSymbolicLink() && (entry.isDirectory() || (entry.mode & 0o222) !== 0);
  };
  return pathsIn('/proc').filter((path) => !/^\d+$/.test(basename(path)) && isSetting(path));
}

/** A container that masks parts of its `/proc` and `/sys` allows no new ones. The job then gets that `/proc`, and no `/sys`. */
export function kernelFolderCommands(root: string): readonly string[] {
  const proc = join(root, 'proc');
  return [
    ...devices(join(root, 'dev')),
    `${command('mount', '-t', 'proc', 'proc', proc)} 2>/dev/null || ${command('mount', '--rbind', '/proc', proc)}`,
    ...kernelSettings().map((path) => bindReadOnly(join(root, path), join(root, path))),
    `${command('mount', '-t', 'sysfs', '-o', 'ro', 'sysfs', join(root, 'sys'))} 2>/dev/null || :`,
  ];
}
