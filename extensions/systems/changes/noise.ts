/** Decides whether two stores differ in a figure, or only as each differs from itself when it is run again. */

import type { Cost } from '../../../engine/search/index.ts';
import type { Both, Side } from '../../../model/util/sides.ts';
import { WRITES_LOST } from '../../../reports/cases/incidents.ts';
import { durations } from '../../host/durations.ts';
import { gravityOf } from '../stores/checks/costs/cells.ts';

/** A figure must be so many times another to be worse. Figures of speed vary least, since each sums up many writes. */
const FACTOR = { writes: 2, time: 1.5, speed: 1.25 };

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

function takesLonger({ ms }: Cost, other: Cost): boolean {
  if (ms === undefined || other.ms === undefined) return false;
  return ms.atLeast > FACTOR.time * (other.ms.atMost ?? other.ms.atLeast) + durations.changes.noiseMs;
}

/** @param pace see {@link costsMore}. */
function losesMore(one: Cost, other: Cost, pace: number): boolean {
  if (other.harm === 0) return one.harm > 0;
  // A store from which nothing could be read may have lost anything.
  if (one.writes === undefined || other.writes === undefined) return false;
  return takesLonger(one, other) || one.writes.atLeast > FACTOR.writes * Math.max(1, pace) * other.writes.atLeast;
}

/**
 * Whether one cell is clearly worse than another. What was not measured is neither better nor worse.
 * @param pace how many times as fast the first store writes. It then loses so many more writes in the same time.
 */
export function costsMore(one: Cost | undefined, other: Cost | undefined, pace = 1): boolean {
  if (one === undefined || other === undefined || Math.min(one.harm, other.harm) < 0) return false;
  if (one.column === WRITES_LOST) return losesMore(one, other, pace);
  if (gravityOf(one) !== gravityOf(other)) return gravityOf(one) > gravityOf(other);
  if (one.ms === undefined || other.ms === undefined) return one.ms === other.ms && one.harm > other.harm;
  return takesLonger(one, other) || (one.needsRestart === true && other.needsRestart !== true);
}
