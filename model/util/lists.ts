// What arrays lack, and loops for the hot path, where the built-in ways cost several times as much.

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

/** The members that have the same key, in their order. Those without a key are left out. */
export function grouped<Key, T>(members: Iterable<T>, keyOf: (member: T) => Key | undefined): Map<Key, [T, ...T[]]> {
  const groups = new Map<Key, [T, ...T[]]>();
  for (const member of members) {
    const key = keyOf(member);
    if (key === undefined) continue;
    if (groups.get(key)?.push(member) === undefined) groups.set(key, [member]);
  }
  return groups;
}

/** The first member of each key, in their order. */
export function distinctBy<T>(members: readonly T[], keyOf: (member: T) => unknown): T[] {
  const keys = new Set<unknown>();
  return members.filter((each) => keys.size < keys.add(keyOf(each)).size);
}

/** Whether two lists hold the same objects in the same order. */
export function sameElements<T>(left: readonly T[], right: readonly T[]): boolean {
  return left.length === right.length && left.every((element, nth) => element === right[nth]);
}

/** What one list has more often than another. */
export function surplus<T>(of: readonly T[], over: readonly T[]): T[] {
  const left = new Map<T, number>();
  for (const each of over) left.set(each, (left.get(each) ?? 0) + 1);
  return of.filter((each) => {
    const count = left.get(each) ?? 0;
    left.set(each, count - 1);
    return count <= 0;
  });
}

/** The sum of some numbers. */
export function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}

/** From the least value to the greatest; 0 without any. */
export function spreadOf(values: readonly number[]): number {
  return values.length === 0 ? 0 : Math.max(...values) - Math.min(...values);
}
