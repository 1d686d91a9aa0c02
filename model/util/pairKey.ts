/** With more keys than this all are forgotten. A long campaign gets there within minutes, so its memory does not creep up. */
const MOST_KEYS = 4_000;

const keys = new Map<string | number, Map<string, string>>();
let count = 0;

/**
 * The text `first/second`, for a key of a map. A text that is put together anew is copied and hashed by every look-up, which costs
 * several times as much as finding the one that was made before.
 */
export function pairKey(first: string | number, second: string): string {
  return keys.get(first)?.get(second) ?? newKey(first, second);
}

function newKey(first: string | number, second: string): string {
  count = (count + 1) % MOST_KEYS;
  if (count === 0) keys.clear();
  const key = `${first}/${second}`;
  keys.set(first, (keys.get(first) ?? new Map<string, string>()).set(second, key));
  return key;
}
