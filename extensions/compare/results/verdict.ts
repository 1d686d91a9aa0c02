import { SO_USE_REAL_TIME } from '../../simulation/stepping/realTimeAdvice.ts';
import type { Change, ComparisonResult } from '../types.ts';

/** The reason of a comparison that has given up the confirmation of its first violation. */
export const NOT_CONFIRMED =
  'the time ran out before fresh JVMs had confirmed a violation; replay it, or give the run more --time';

/** @param reason why the search has ended early */
export function verdictOf([worst]: readonly Change[], reason: string | undefined): ComparisonResult['verdict'] {
  if (reason === NOT_CONFIRMED && worst?.symptoms[0].isConfirmed !== true) return 'unknown';
  if (worst?.severity === 'violation') return 'violates';
  if (reason !== undefined) return 'unknown';
  return worst === undefined ? 'unchanged' : 'changed';
}

/** Whether the builds have behaved alike, but none of the changed code counts as tried, or none of that of the five subjects. */
export function isUnchecked({ verdict, code, accepted }: ComparisonResult): boolean {
  const isUntried = code?.subjectsUntried ?? code?.noneTried ?? code?.noneRan;
  return verdict === 'unchanged' && isUntried === true && accepted.length === 0;
}

/**
 * Whether a comparison fails because its change was not checked.
 * @param failUnchecked the user's choice for all code. Without one, only the code of the five subjects must be checked.
 */
export function failsUnchecked(result: ComparisonResult, failUnchecked?: boolean): boolean {
  return isUnchecked(result) && (failUnchecked ?? result.code?.subjectsUntried === true);
}

/** A frontend that cannot be stepped advises real time, in which nothing can be compared. */
export function withoutRealTime(message: string): string {
  const rest = message.replace(SO_USE_REAL_TIME, '');
  return rest === message ? message : `${rest}. It cannot be compared; certify can still check it in real time`;
}
