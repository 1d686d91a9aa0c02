import { sameElements } from '../../model/util/lists.ts';

/** `right`, or `left` when both hold the same. */
export function unlessSame<T>(left: readonly T[], right: readonly T[]): readonly T[] {
  return sameElements(left, right) ? left : right;
}

/** `next`, or `before` when all fields of both are the same. */
export function unlessEqual<T extends object>(before: T | undefined, next: T): T {
  return before !== undefined && hasSameFields(before, next) ? before : next;
}

/** Whether each field of `next` is the same in `before`. */
export function hasSameFields<T extends object>(before: T, next: T): boolean {
  for (const name in next) if (before[name] !== next[name]) return false;
  return true;
}
