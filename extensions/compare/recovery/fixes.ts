import { differencesOf, isGauge } from '../traces/differences.ts';
import type { Divergence } from '../traces/divergence.ts';
import type { CanonicalRow, StepFailure } from '../types.ts';
import { consequencesFor } from './consequences.ts';
import type { Recovery } from './recovery.ts';

/** What a cluster has, as opposed to what it tries. */
const substance: ReadonlySet<CanonicalRow['subject']> = new Set([
  'table',
  'tablet',
  'replica',
  'copy',
  'folder',
] as const);

/**
 * Whether the target has met the situation in which the base breaks a promise, and ends no worse. A target that stops earlier breaks
 * nothing either. So the base must break it in the last state that they share: at once, or by staying in it for good.
 *
 * @param parted where the builds have parted, if that was before the base broke it
 */
export function isFixed(
  { index }: Pick<StepFailure, 'index'>,
  recovery: Recovery,
  parted: Divergence | undefined,
): boolean {
  if (consequencesFor('target', recovery).length > 0) return false;
  if (parted === undefined) return true;
  const progress = differencesOf({ base: parted.before, target: recovery.base.at(index + 1) });
  const hasStayed = progress.every((each) => !substance.has(each.subject) || isGauge(each));
  return hasStayed && consequencesFor('base', recovery).length > 0;
}
