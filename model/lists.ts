// For the hot path, where the built-in ways cost several times as much as these loops.

/** The same as `values.flatMap(listOf)`. */
export function concatMap<T, U>(values: readonly T[], listOf: (value: T) => readonly U[]): U[] {
  const all: U[] = [];
  for (const value of values) for (const member of listOf(value)) all.push(member);
  return all;
}

/** The same as `values.filter(counts).length`. */
export function countOf<T>(values: readonly T[], counts: (value: T) => boolean): number {
  let count = 0;
  for (const value of values) if (counts(value)) count += 1;
  return count;
}

/** The same as `new Map(map)`. */
export function copyOfMap<Key, Value>(map: ReadonlyMap<Key, Value>): Map<Key, Value> {
  const copy = new Map<Key, Value>();
  map.forEach((value, key) => {
    copy.set(key, value);
  });
  return copy;
}

/** The same as `values.filter(stays)`, but the list itself if all of it stays. */
export function keptOf<T>(values: readonly T[], stays: (value: T) => boolean): readonly T[] {
  let kept: T[] | undefined;
  let seen = 0;
  for (const value of values) {
    if (stays(value)) kept?.push(value);
    else kept ??= values.slice(0, seen);
    seen += 1;
  }
  return kept ?? values;
}

/** The same as `values.map(change)`, but the list itself if nothing changes. */
export function updated<T>(values: readonly T[], change: (value: T) => T): readonly T[] {
  let changed: T[] | undefined;
  let place = 0;
  for (const value of values) {
    const next = change(value);
    if (next !== value) {
      changed ??= values.slice();
      changed[place] = next;
    }
    place += 1;
  }
  return changed ?? values;
}
