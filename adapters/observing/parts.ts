import type { Observation, Sighting } from '../adapter.ts';

/** The parts of a wait as one observation, which tells what has changed since `before`. */
export function wholeOf(before: Observation, interim: readonly Observation[], last: Observation): Observation {
  if (interim.length === 0) return last;
  const parts = [...interim, last];
  const touched = [...new Set(parts.flatMap((part) => part.touched))].sort((one, other) => one - other);
  const witnessed = witnessedIn([before, ...parts], last.indices);
  return { ...last, touched, ended: parts.flatMap(({ ended }) => ended), ...(witnessed && { witnessed }), parts };
}

/** The news of all observations after the first, tablet by tablet. A list that is the same object as the one before it is no news. */
function witnessedIn(all: readonly Observation[], indices: Observation['indices']): readonly Sighting[] | undefined {
  const lists = all.map(({ witnessed }) => witnessed);
  const news = lists.slice(1).flatMap((list, nth) => (list === lists[nth] ? [] : (list ?? [])));
  const placeOf = ({ tabletId }: Sighting): number => indices.get(tabletId) ?? 0;
  return news.length === 0 ? lists[0] : news.sort((one, other) => placeOf(one) - placeOf(other));
}
