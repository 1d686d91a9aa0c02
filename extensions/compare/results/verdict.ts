import type { Change, ComparisonResult } from '../types.ts';

/** @param reason why the search has ended early */
export function verdictOf([worst]: readonly Change[], reason: string | undefined): ComparisonResult['verdict'] {
  if (worst?.severity === 'violation') return 'violates';
  if (reason !== undefined) return 'unknown';
  return worst === undefined ? 'unchanged' : 'changed';
}

/** Whether the builds have behaved alike, but none of the changed code is known to have run. */
export function isUnchecked({ verdict, code, accepted }: ComparisonResult): boolean {
  return verdict === 'unchanged' && code?.noneRan === true && accepted.length === 0;
}

/** A frontend that cannot be stepped advises real time, in which nothing can be compared. */
export function withoutRealTime(message: string): string {
  const rest = message.replace(/(?:, so use|\. Use|, or) \?clock=real/, '');
  return rest === message ? message : `${rest}. It cannot be compared; certify can still check it in real time`;
}
