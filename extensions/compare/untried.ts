/** Tells from the coverage of a change which of its lines and methods lack evidence. */

import { grouped } from '../../model/util/lists.ts';
import type { MethodCoverage, UncheckedCode } from './types.ts';

/** The numbers of the changed lines that do not count as tried. */
export function untriedIn({ lines, neverRan, untaken, empty = [] }: Omit<MethodCoverage, 'side'>): readonly number[] {
  return lines.filter((line) => [neverRan, untaken, empty].some((each) => each.includes(line)));
}

/** A line that only prepares a condition or a look-up shows nothing while that has not been tried. */
export function isNoneTried(methods: readonly MethodCoverage[]): boolean {
  const hasDeciding = methods.some(decides);
  return methods.every((each) =>
    (hasDeciding ? (each.deciding ?? []) : each.lines).every((line) => untriedIn(each).includes(line)),
  );
}

/**
 * The methods of whose changed decisions none was tried or, if they have none, of whose changed lines none ran. What
 * was tried in another method says nothing about those.
 */
export function uncheckedMethods(methods: readonly MethodCoverage[]): readonly UncheckedCode[] {
  return [...grouped(methods, ({ file, method }) => `${file} ${method}`).values()]
    .filter((sides) => sides.some(({ lines }) => lines.length > 0) && isNoneTried(sides) && !ranAtMostAtStart(sides))
    .map((sides) => ({
      name: sides[0].method,
      ...(sides.some(({ isOfSubjects }) => isOfSubjects) && { isOfSubjects: true }),
    }));
}

/** Whether no scenario has run a changed line of a method, on either build. */
export function isUnrun(sides: readonly MethodCoverage[]): boolean {
  return sides.every(({ lines, neverRan }) => neverRan.length === lines.length);
}

/** The managers of a frontend are built by a static initialiser, in which no probe counts. */
export function ranAtMostAtStart(sides: readonly MethodCoverage[]): boolean {
  return isUnrun(sides) && sides.some(({ method, atStart }) => atStart.length > 0 || method.endsWith('.<init>'));
}

function decides({ deciding = [] }: MethodCoverage): boolean {
  return deciding.length > 0;
}
