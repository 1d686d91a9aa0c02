import { posix } from 'node:path';
import type { CodeChange } from '../../engine/comparing/index.ts';
import { counted, plain } from '../text.ts';

/** So many of each list are named. The file `comparison.json` has all. */
const MOST_NAMED = 12;

/** How much of the changed code has run, to stand beside "no change". */
export function codeShare({ methods, otherFiles, lines, neverRan }: CodeChange): string {
  if (lines > 0) return `${lines - neverRan.length} of ${counted(lines, 'changed line')} ran`;
  return methods.length + otherFiles.length === 0 ? 'no method differs' : 'the changed code is not measured';
}

/** Where the code of two builds differs, and what of that has not run. */
export function codeLines({ methods, otherFiles, lines, neverRan, partlyRan }: CodeChange): string[] {
  return [
    ...listed('changed code', methods),
    ...listed(`${neverRan.length} of ${counted(lines, 'changed line')} ran in no scenario`, neverRan),
    ...listed('changed lines with a branch that was never taken', partlyRan),
    ...listed('other files that differ, and are not measured', otherFiles),
  ];
}

function listed(title: string, paths: readonly string[]): string[] {
  const names = paths.slice(0, MOST_NAMED).map((path) => plain(posix.basename(path)));
  const rest = paths.length > MOST_NAMED ? `, and ${paths.length - MOST_NAMED} more` : '';
  return paths.length === 0 ? [] : [`${title}: ${names.join(', ')}${rest}`];
}
