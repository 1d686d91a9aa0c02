/** A pure function of an immutable value that is computed once for each object, and forgotten with it. */
export function memoized<Key extends object, Value>(find: (key: Key) => Value): (key: Key) => Value {
  return keptIn(new WeakMap<Key, Value>(), find);
}

/** The same for the latest object only: cheaper where many ask about one step, and nobody about it later. */
export function memoizedLatest<Key extends object, Value>(find: (key: Key) => Value): (key: Key) => Value {
  let latest: { readonly key: Key; readonly value: Value } | undefined;
  return (key) => {
    if (latest?.key !== key) latest = { key, value: find(key) };
    return latest.value;
  };
}

/** The same for texts and numbers. Results are never forgotten, so there must be few different arguments. */
export function memoizedByValue<Key extends string | number, Value>(find: (key: Key) => Value): (key: Key) => Value {
  return keptIn(new Map<Key, Value>(), find);
}

function keptIn<Key, Value>(
  known: { get(key: Key): Value | undefined; set(key: Key, value: Value): void },
  find: (key: Key) => Value,
): (key: Key) => Value {
  return (key) => {
    const kept = known.get(key);
    if (kept !== undefined) return kept;
    const value = find(key);
    known.set(key, value);
    return value;
  };
}
