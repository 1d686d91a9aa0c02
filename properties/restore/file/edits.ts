/** A document of `cluster_snapshot.yaml` as plain data. */
export type Written = Readonly<Record<string, unknown>>;

/** Keys and positions from the top of a document. */
export type Path = readonly (string | number)[];

/** What stands at a path, or undefined. */
export function at(document: unknown, path: Path): unknown {
  return path.reduce((value, step) => mappingOf(value)[step], document);
}

/** The items of a list; none when it is no list. */
export function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** A value as a mapping, a list by its positions; an empty one when it is neither. */
export function mappingOf(value: unknown): Written {
  return typeof value === 'object' && value !== null ? { ...value } : {};
}

/** The document with something else at a path, which need not have been there; undefined removes what was. */
export function withValue(document: Written, path: Path, value: unknown): Written {
  return mappingOf(replaced(document, path, value));
}

function replaced(old: unknown, [step, ...rest]: Path, value: unknown): unknown {
  if (step === undefined) return value;
  const inner = replaced(mappingOf(old)[step], rest, value);
  if (Array.isArray(old))
    return old.flatMap((item, nth) => (nth !== step ? [item] : inner === undefined ? [] : [inner]));
  const entries = Object.entries({ ...mappingOf(old), [step]: inner });
  return Object.fromEntries(entries.filter(([, kept]) => kept !== undefined));
}
