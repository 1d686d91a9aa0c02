import type { FailureKind } from '../../engine/search/index.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import { allProperties } from '../../properties/catalog.ts';

// The kind of a failure is an identifier: lists of known deviations and stored reports name it, so it never changes.
// Reports show it in the words of this file.

const reworded: ReadonlyMap<string, string> = new Map([
  // The rows may be lost, or the query may have read a replica that lags behind. The harm of the finding tells which.
  ['acknowledged load is gone', 'a query misses an acknowledged write'],
  ['loaded below quorum', 'write acknowledged below its quorum'],
]);

/** What went wrong, in a few words. StarRocks calls a write a load, but in balancing the load is how full a backend is. */
export function kindText({ property, kind }: FailureKind): string {
  // The kinds of a custom property are in the user's own words.
  if (isBreakdown({ property }) || !allProperties.some(({ id }) => id === property)) return kind;
  const isAboutBalancing = property.startsWith('LB-');
  return reworded.get(kind) ?? (isAboutBalancing ? kind : kind.replace(/\bload(?=s?\b)/g, 'write'));
}

/** The same with the id of the property, for example `slot not released (SL-4)`. */
export function failureTitle(failure: FailureKind): string {
  return `${kindText(failure)} (${failure.property})`;
}

/** One sentence with the identifier of a kind that reports show in other words; none if they show the identifier. */
export function kindIdLines(failure: FailureKind): readonly string[] {
  if (kindText(failure) === failure.kind) return [];
  return [`In report.json and in lists of known deviations, this kind of failure is "${failure.kind}".`];
}
