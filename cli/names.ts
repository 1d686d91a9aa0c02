import { didYouMean } from '../model/util/closest.ts';
import { UsageError } from './errors.ts';

/** What lists all names of a kind of which there are too many for a message. */
const listings: Readonly<Record<string, string>> = {
  mutant: 'npx tabletproof mutants --list',
  'clause or property': 'npx tabletproof spec',
};

/**
 * The one of that name.
 *
 * @param what they are, for the message.
 * @throws UsageError when there is none of that name.
 */
export function namedAmong<Named extends { readonly name: string }>(
  what: string,
  name: string,
  known: readonly Named[],
): Named {
  const found = known.find((candidate) => candidate.name === name);
  if (found !== undefined) return found;
  throw unknownName(
    what,
    name,
    known.map((candidate) => candidate.name),
  );
}

/** The error for a name that is not among those that are allowed: the nearest of them, and where all of them are listed. */
export function unknownName(what: string, name: string, allowed: readonly string[]): UsageError {
  const listing = listings[what];
  const all = listing === undefined ? `there are: ${allowed.join(', ')}` : `list them all with: ${listing}`;
  return new UsageError(`unknown ${what} '${name}'${didYouMean(name, allowed)}; ${all}`);
}
