import type { TableKind, Write } from './operations.ts';

/** What a load does to one key: it gets a value, or with `null` is deleted. */
export type RowChange = readonly [key: number, value: number | null];

/** What a load does, in its order. */
export function changesOf({ keys: kind }: TableKind, { load, keys, deletes = [] }: Write): readonly RowChange[] {
  const deleted = kind === 'duplicate' ? [] : deletes;
  return [...keys.map((key) => [key, load] as const), ...deleted.map((key) => [key, null] as const)];
}

/** The rows that these changes leave, sorted, each as `key=value`. */
export function rowsAfter({ keys }: TableKind, changes: readonly RowChange[]): readonly string[] {
  const rows = keys === 'duplicate' ? changes : [...new Map(changes)];
  return rows.flatMap(([key, value]) => (value === null ? [] : [`${key}=${value}`])).sort();
}
