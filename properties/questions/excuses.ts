import type { Say } from './property.ts';

/** Tells whether a property declines to judge, and has then said why. */
export type Excuses<Case extends readonly unknown[]> = (say: Say, ...of: Case) => boolean;

/**
 * The excuses of a property: each reason, a short clause, with the test of whether it holds. The first that holds is said.
 * They are asked only about a step that is the property's subject, so a property reads as subject, excuses, demand.
 */
export function excuses<Case extends readonly unknown[]>(
  byReason: Readonly<Record<string, (...of: Case) => boolean>>,
): Excuses<Case> {
  // Taking a pair apart costs an iterator, and this runs for nearly every property and step.
  const all = Object.entries(byReason).map(([reason, holds]) => ({ reason, holds }));
  return (say, ...of) => {
    for (const { reason, holds } of all) if (holds(...of)) return declines(say, reason);
    return false;
  };
}

/** Says the reason not to judge, if there is one, and tells whether there is. */
export function declines(say: Say, reason: string | undefined): boolean {
  if (reason !== undefined) say.skipped?.(reason);
  return reason !== undefined;
}
