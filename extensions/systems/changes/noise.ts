/** Decides whether two stores differ in a figure, or only as each differs from itself when it is run again. */

import type { Cost } from '../../../engine/search/index.ts';
import { WRITES_LOST } from '../../../reports/cases/incidents.ts';
import { durations } from '../../host/durations.ts';

/** A time must be so many times another to be worse. Figures of speed vary less, since each sums up many writes. */
const FACTOR = { time: 1.5, speed: 1.25 };

/** One of two stores. */
export type Side = 'base' | 'target';

/** Both, in the order in which they run. */
export const sides: readonly Side[] = ['base', 'target'];

/** Something of each store. */
export type Both<Value> = Readonly<Record<Side, Value>>;

/** The side all of whose repeats are worse than all of the other's, if there is one. */
export function worseSide<Value>(
  repeats: Both<readonly Value[]>,
  isWorse: (one: Value, other: Value) => boolean,
): Side | undefined {
  const isAllWorse = (own: readonly Value[], others: readonly Value[]): boolean =>
    own.length > 0 && others.length > 0 && own.every((one) => others.every((other) => isWorse(one, other)));
  if (isAllWorse(repeats.target, repeats.base)) return 'target';
  return isAllWorse(repeats.base, repeats.target) ? 'base' : undefined;
}

/** Whether one figure of speed is clearly greater than another. */
export function exceeds(one: number, other: number): boolean {
  return one > FACTOR.speed * other;
}

const wordsOf = ({ text }: Cost): string => text.replace(/\d[\d.,]*( (ms|s|min)\b)?/g, '');

/** Whether one cell is clearly worse than another. What was not measured is neither better nor worse. */
export function costsMore(one: Cost | undefined, other: Cost | undefined): boolean {
  if (one === undefined || other === undefined || Math.min(one.harm, other.harm) < 0 || one.harm <= other.harm)
    return false;
  if (one.ms === undefined || other.ms === undefined) return wordsOf(one) !== wordsOf(other);
  // How many writes a loss takes depends on the speed of the machine, so two losses are compared by their spans.
  if (one.column === WRITES_LOST && other.harm === 0) return true;
  const otherMs = other.ms.atMost ?? other.ms.atLeast;
  // Other words with like times, such as "by hand" for "by itself", are another result too.
  const isOtherResult = one.column !== WRITES_LOST && wordsOf(one) !== wordsOf(other);
  return isOtherResult || one.ms.atLeast > FACTOR.time * otherMs + durations.changes.noiseMs;
}
