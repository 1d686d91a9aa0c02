/**
 * Lets `write` change a copy of a ledger or story. The original stays as it was, and both share the collections that have not changed.
 *
 * @param copyOfValue copies the values of maps, where `write` changes those in place.
 */
export function branch<T extends object>(
  original: T,
  write: (copy: T) => void,
  copyOfValue = (value: unknown): unknown => value,
): T {
  const copy = { ...original };
  // Most steps touch few of the collections, so each is copied when it is first read.
  const get = (_: T, field: PropertyKey): unknown => {
    const value: unknown = Reflect.get(copy, field);
    const own = value === Reflect.get(original, field) ? copyOf(value, copyOfValue) : undefined;
    if (own === undefined) return value;
    Reflect.set(copy, field, own);
    return own;
  };
  write(new Proxy(copy, { get }));
  for (const field in original) {
    if (copy[field] !== original[field] && isSame(original[field], copy[field])) copy[field] = original[field];
  }
  return copy;
}

/** A copy of a collection; undefined for anything else. */
function copyOf(value: unknown, copyOfValue: (value: unknown) => unknown): object | undefined {
  if (value instanceof Set) return value.size === 0 ? new Set() : new Set(value);
  if (!(value instanceof Map)) return Array.isArray(value) ? value.slice() : undefined;
  const copy = new Map<unknown, unknown>();
  for (const [key, each] of value) copy.set(key, copyOfValue(each));
  return copy;
}

/** Whether two collections hold the same in the same order. */
function isSame(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other)) return isSameList(one, other);
  if (!isKeyed(one) || !isKeyed(other) || one.size !== other.size) return false;
  return (
    one.size === 0 ||
    (isSameList([...one.keys()], [...other.keys()]) && isSameList([...one.values()], [...other.values()]))
  );
}

function isKeyed(value: unknown): value is Set<unknown> | Map<unknown, unknown> {
  return value instanceof Set || value instanceof Map;
}

function isSameList(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((element, nth) => element === other[nth]);
}
