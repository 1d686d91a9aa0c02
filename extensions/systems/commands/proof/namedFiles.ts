/** Finds the files that the commands of a store file name. A folder for a maintainer may have these, and no others. */

import { lstatSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';

/** A larger program is left out, since each finding gets a copy. */
const LARGEST_BYTES = 200e6;

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/** A word may be a path, a pattern such as `jars/*`, or the name of a Java class, whose inner classes belong to it. */
function pathsOf(word: string, folder: string): readonly string[] {
  const path = resolve(folder, word);
  const own = basename(path)
    .replace(/[^\w*]/g, '\\$&')
    .replaceAll('*', '[^/]*');
  const pattern = new RegExp(`^(?!\\.)${own}$|^${own.includes('*') ? '$.' : own}((\\$.*)?\\.class)?$`);
  return namesIn(dirname(path)).flatMap((name) => (pattern.test(name) ? join(dirname(path), name) : []));
}

function isOwnFile(path: string, folder: string): boolean {
  const stats = lstatSync(path);
  // A link, also one to a folder above the file, could lead to anything.
  const isWithin = stats.isFile() && realpathSync(path) === path && path.startsWith(`${folder}/`);
  return isWithin && stats.size <= LARGEST_BYTES;
}

/** The paths of those files within the folder of the store file. */
export function namedFiles(commands: readonly string[], storeFolder: string): readonly string[] {
  const folder = realpathSync(storeFolder);
  const words = commands.flatMap((command) => command.split(/[\s'"=:;,|&<>()]+/));
  // A bare star is mostly SQL, or a pattern for the files in $DATA.
  const names = words.filter(
    (word) => /\w/.test(word) && !/[$`]/.test(word) && !(word.includes('*') && !word.includes('/')),
  );
  const paths = names.flatMap((word) => pathsOf(word, folder)).filter((path) => isOwnFile(path, folder));
  return [...new Set(paths.map((path) => relative(folder, path)))];
}
