/**
 * Recognises the files to which a program gives random names, as `mkstemp` does. Each of them would otherwise make
 * forms of its own, and a search that tries one state of each form would never get past the first sort of crash.
 */

import { basename, dirname, join } from 'node:path/posix';
import { grouped } from '../../../model/util/lists.ts';
import { formOfText } from '../../../model/util/sampling.ts';
import type { Operation } from './recording.ts';

/** No program has so many sorts of files in one folder whose names are all equally long. */
const LEAST_RANDOM_NAMES = 10;

/** The same for files that differ only in their numbers, or in the random part of their names. */
export function formOfPath({ path, pattern = path }: Pick<Operation, 'path' | 'pattern'>): string {
  return formOfText(pattern);
}

/** Gives a `pattern` to the operations on files with random names. */
export function withPatterns(operations: readonly Operation[]): readonly Operation[] {
  const paths = new Set(operations.filter(({ kind }) => kind === 'names').map(({ path }) => path));
  const patterns = new Map<string, string>();
  for (const alike of grouped(paths, shapeOf).values()) {
    const random = withCommonPrefix(withOwnForm(alike));
    if (random.length < LEAST_RANDOM_NAMES) continue;
    const pattern = patternOf(random);
    for (const path of random) patterns.set(path, pattern);
  }
  return operations.map((operation) => {
    const pattern = patterns.get(operation.path);
    return pattern === undefined ? operation : { ...operation, pattern };
  });
}

function shapeOf(path: string): string {
  return `${formOfText(dirname(path))} ${basename(path).length}`;
}

/** Numbered files, such as the segments of a log, share a form already. */
function withOwnForm(paths: readonly string[]): readonly string[] {
  return [...grouped(paths, formOfText).values()].filter(({ length }) => length === 1).flat();
}

/** Where random names have a prefix, a name without it is equally long only by chance. */
function withCommonPrefix(paths: readonly string[]): readonly string[] {
  const byInitial = grouped(paths, (path) => basename(path)[0]);
  return byInitial.values().find(({ length }) => 2 * length > paths.length) ?? paths;
}

/** What equally long names have in common, with a star for each part in which they differ. */
function patternOf(paths: readonly string[]): string {
  const names = paths.map((path) => basename(path));
  const [first = ''] = names;
  const letters = first.split('').map((letter, nth) => (names.every((name) => name[nth] === letter) ? letter : '*'));
  return join(dirname(paths[0] ?? ''), letters.join('').replace(/\*+/g, '*'));
}
