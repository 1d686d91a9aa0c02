// For the hot path, where the methods of arrays cost several times as much as these loops.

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
