import { ANSWER } from '../traces/answers.ts';
import type { Trace } from '../traces/trace.ts';
import type { Broken } from '../types.ts';
import { consequencesFor } from './consequences.ts';
import type { Recovery } from './recovery.ts';

/**
 * Whether the target has met the situation in which the base breaks a promise, and has done better. A target that is stuck earlier
 * breaks nothing either. So it must end no worse, and be in the state of the base up to that moment; or else it has given the same
 * answers until then, and recovers where the base does not.
 *
 * @param isSameState the builds have not parted before the base breaks it
 */
export function isFixed({ index }: Pick<Broken, 'index'>, recovery: Recovery, isSameState: boolean): boolean {
  if (consequencesFor('target', recovery).length > 0) return false;
  const answersOf = (trace: Trace): string =>
    Array.from({ length: index }, (_, nth) => trace.at(nth + 1).get(ANSWER)?.cells.Outcome).join();
  return (
    isSameState ||
    (consequencesFor('base', recovery).length > 0 && answersOf(recovery.base) === answersOf(recovery.target))
  );
}
