/**
 * The rows of loads into primary-key tables. A load writes two rows into each tablet. The first stays, and shows that the load is there.
 * The second is overwritten or deleted by the next load. So the first rows of any version determine its second rows.
 */

/** One load into one partition. A label that is used again makes another one. */
export interface KeyedLoad {
  readonly label: string;
  /** The key of its first row. The second row has the next key. */
  readonly n: number;
  /** The load whose second row it changes. That one was acknowledged before this one was sent, so it has the lower version. */
  readonly previous: KeyedLoad | undefined;
  readonly deletes: boolean;
  isAcknowledged: boolean;
}

/** A row of one tablet. */
export interface KeyedRow {
  readonly n: number;
  readonly v: string;
}

/** The load that follows these loads of a partition. */
export function nextLoad(earlier: readonly KeyedLoad[], label: string, deletes: boolean): KeyedLoad {
  const previous = earlier.findLast(({ isAcknowledged }) => isAcknowledged);
  return { label, n: 2 * earlier.length, previous, deletes, isAcknowledged: false };
}

/** The keys that a load writes or deletes in each tablet. */
export function changesOf({ n, previous, deletes }: KeyedLoad): readonly { n: number; isDelete: boolean }[] {
  const own = [n, n + 1].map((key) => ({ n: key, isDelete: false }));
  return previous === undefined ? own : [...own, { n: previous.n + 1, isDelete: deletes }];
}

/**
 * The labels of the loads that a tablet holds. An acknowledged load whose rows are wrong is replaced by a description of them, so
 * that the properties miss it. Any other load counts as soon as one of its rows is there, so that they notice a failed one.
 */
export function loadsIn(rows: readonly KeyedRow[], loads: readonly KeyedLoad[]): readonly string[] {
  const valuesAt = (key: number): string => rows.flatMap(({ n, v }) => (n === key ? [v] : [])).join('+') || 'none';
  return loads.flatMap((load) => {
    const { label, n } = load;
    if (!rows.some((row) => row.v === label && [n, n + 1].includes(row.n))) return [];
    // Loads that were open at the same time may have been committed in any order.
    const later = loads.filter((each) => each.previous === load && valuesAt(each.n) !== 'none');
    const seconds = later.length === 0 ? [label] : later.map((each) => (each.deletes ? 'none' : each.label));
    const expected = seconds.map((second) => `${label}/${second}`);
    const found = `${valuesAt(n)}/${valuesAt(n + 1)}`;
    if (expected.includes(found) || !load.isAcknowledged) return [label];
    return [`(wrong rows: ${found}, expected ${expected.join(' or ')})`];
  });
}
