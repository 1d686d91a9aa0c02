/**
 * Chooses the files that a backup job does not see: those in which users keep their credentials. A script that reads
 * one by its absolute path could print it, and what a script prints last is quoted in reports.
 */

import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { command } from './kernelFolders.ts';
import { entryAt } from './layout.ts';
import { isWithin, pathsIn } from './mirror.ts';

/** Where Docker, Kubernetes and systemd hand secrets to the program that runs the kit. */
const OF_SERVICES = ['/run/secrets', '/run/credentials'];

const realPaths = (paths: readonly string[]): readonly string[] =>
  paths.filter(existsSync).map((path) => realpathSync(path));

/**
 * The hidden entries of the user's home, such as `.aws` and `.pgpass`, and the secrets of services. Folders with
 * programs, such as `.nvm` and `.local`, are not among them.
 *
 * @param needed paths that the job must still reach.
 */
export function privatePaths(needed: readonly string[]): readonly string[] {
  const { PATH = '', LD_LIBRARY_PATH = '', JAVA_HOME = '' } = process.env;
  const programs = [PATH, LD_LIBRARY_PATH, JAVA_HOME].flatMap((list) => list.split(delimiter)).filter(Boolean);
  const reached = realPaths([...needed, ...programs, process.execPath]);
  const isNeeded = (entry: string): boolean =>
    existsSync(join(entry, 'bin')) || reached.some((path) => isWithin(path, entry));
  const entries = realPaths([homedir()]).flatMap((home) => {
    const hidden = pathsIn(home).filter((path) => basename(path).startsWith('.'));
    // A link that leaves the home may lead to something that every program needs.
    return realPaths(hidden).filter((path) => path !== home && isWithin(path, home));
  });
  return [...new Set([...entries, ...realPaths(OF_SERVICES)])].filter((path) => !isNeeded(path));
}

/** The script that makes these folders empty and removes these files. It must run within the overlay. */
export function hidingCommands(paths: readonly string[]): string {
  const hide = (path: string, nth: number): string => {
    // A file that is mounted, or lies in a folder of another user, cannot be removed.
    if (!entryAt(path)?.isDirectory())
      return `${command('rm', '-f', path)} 2>/dev/null || ${command('mount', '--bind', '/dev/null', path)}`;
    const empty = `/.empty/${nth}`;
    return `${command('mkdir', '-p', empty)}; ${command('mount', '--bind', empty, path)}`;
  };
  // The view lacks what the user may not read.
  return paths.map((path, nth) => `if ${command('test', '-e', path)}; then ${hide(path, nth)}; fi`).join('\n');
}
