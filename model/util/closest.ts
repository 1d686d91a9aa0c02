/** How many letters may be wrong in a word that is still recognised. */
const TOLERANCE = 3;

/** From so many letters on a part of a name is enough to recognise it. */
const LEAST_PART = 3;

/** How many names are suggested, and how many are listed in a message. */
const MOST_SUGGESTED = 3;
const MOST_LISTED = 12;

/**
 * The candidate that was most likely meant, or undefined when none is close: at most three letters wrong, and fewer than
 * half of them.
 *
 * @param word what was written.
 * @param candidates what may be written.
 * @param tolerance how many letters may be wrong, if not three.
 */
export function closest(word: string, candidates: readonly string[], tolerance = TOLERANCE): string | undefined {
  let best: string | undefined;
  let least = Math.min(tolerance, Math.floor(word.length / 2)) + 1;
  for (const candidate of candidates) {
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase(), least);
    if (distance < least) {
      least = distance;
      best = candidate;
    }
  }
  return best;
}

/**
 * The few candidates that may have been meant: the closest one, or else those of which the word is a part, beginning with those
 * that begin with it.
 */
function meant(word: string, candidates: readonly string[]): readonly string[] {
  const misspelt = closest(word, candidates);
  if (misspelt !== undefined) return [misspelt];
  const part = lettersOf(word);
  if (part.length < LEAST_PART) return [];
  const positions = candidates
    .map((candidate) => ({ candidate, position: lettersOf(candidate).indexOf(part) }))
    .filter(({ position }) => position >= 0);
  return positions
    .sort((one, other) => one.position - other.position)
    .slice(0, MOST_SUGGESTED)
    .map(({ candidate }) => candidate);
}

function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[^a-z0-9]/g, '');
}

/** ` (did you mean X?)`, or nothing when no candidate is near. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const names = meant(word, candidates);
  const last = names.at(-1);
  if (last === undefined) return '';
  const others = names.slice(0, -1).join(', ');
  return ` (did you mean ${others === '' ? last : `${others} or ${last}`}?)`;
}

/**
 * The names that are allowed, for a message: where there are many, only some of them.
 *
 * @param where tells the reader where all of them are listed, for example "in docs/reference/sqlTargets.md".
 */
export function someOf(names: readonly string[], where: string): string {
  if (names.length <= MOST_LISTED) return names.join(', ');
  return `${names.slice(0, MOST_SUGGESTED).join(', ')}, ... (all ${names.length} ${where})`;
}

/** Levenshtein distance; words whose lengths differ by `limit` or more are not compared. */
function editDistance(left: string, right: string, limit: number): number {
  if (Math.abs(left.length - right.length) >= limit) return limit;
  let row = Array.from({ length: right.length + 1 }, (_, index) => index);
  for (let i = 1; i <= left.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= right.length; j += 1) {
      const replaced = (row[j - 1] ?? 0) + (left[i - 1] === right[j - 1] ? 0 : 1);
      next.push(Math.min(replaced, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
    }
    row = next;
  }
  return row[right.length] ?? limit;
}
