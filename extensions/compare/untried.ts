import type { MethodCoverage } from './types.ts';

/** The numbers of the changed lines that do not count as tried. */
export function untriedIn({ lines, neverRan, untaken, empty = [] }: Omit<MethodCoverage, 'side'>): readonly number[] {
  return lines.filter((line) => [neverRan, untaken, empty].some((each) => each.includes(line)));
}
