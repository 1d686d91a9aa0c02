/** Makes folders together with their parents. */

import { mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Makes a folder and those of its parents that are missing, as `mkdir -p` does. Node's own recursive `mkdir` never
 * returns where a parent exists but takes no entries, such as a removed working folder or a folder below `/proc`.
 *
 * @param mode the permissions of each new folder, before the umask.
 * @throws the error of the first folder that cannot be made.
 */
export function makeFolders(path: string, mode = 0o777): void {
  try {
    makeUnlessPresent(path, mode);
  } catch (error) {
    const parent = dirname(path);
    const lacksParent = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    if (!lacksParent || parent === path) throw error;
    makeFolders(parent, mode);
    makeUnlessPresent(path, mode);
  }
}

function makeUnlessPresent(path: string, mode: number): void {
  try {
    mkdirSync(path, mode);
  } catch (error) {
    if (!isFolder(path)) throw error;
  }
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
