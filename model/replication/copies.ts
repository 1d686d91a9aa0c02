import { keptOf } from '../util/lists.ts';
import type { Copy, Rowset } from './state.ts';

/** A copy that holds nothing, not even the version that a partition is created with. */
export function blankCopy(backendId: number): Copy {
  return { backendId, version: 0, rowsets: [] };
}

const firstVersion: readonly Rowset[] = [{ first: 1, last: 1, loads: [] }];

/** The copy of a new tablet: version 1 without rows (loads.md#replica-versions). */
export function newCopy(backendId: number): Copy {
  return { backendId, version: 1, rowsets: firstVersion };
}

/** The copy with one more rowset; versions that it already holds are not stored twice. */
export function withRowset(copy: Copy, rowset: Rowset): Copy {
  if (rowset.last <= copy.version) return copy;
  if (isNext(copy, rowset))
    return { backendId: copy.backendId, version: rowset.last, rowsets: [...copy.rowsets, rowset] };
  if (copy.rowsets.some((other) => other.first <= rowset.first && rowset.last <= other.last)) return copy;
  const kept = copy.rowsets.filter((other) => other.first < rowset.first || other.last > rowset.last);
  const rowsets = [...kept, rowset];
  if (kept.length > 0) rowsets.sort((left, right) => left.first - right.first);
  return { backendId: copy.backendId, version: contiguousFrom(copy.version, rowsets), rowsets };
}

/** The usual case, which needs no sorting: the copy has no gap, and the rowset continues it. */
function isNext({ version, rowsets }: Copy, { first }: Rowset): boolean {
  return first === version + 1 && (rowsets.at(-1)?.last ?? 0) === version;
}

/** The copy with every rowset of `source` that is needed for `version`. */
export function cloned(destination: Copy, source: Copy, version: number): Copy {
  const needed = keptOf(source.rowsets, (rowset) => rowset.first <= version);
  const isBlank = destination.rowsets.length === 0 && destination.version === 0;
  // The usual full clone, which need not be put together rowset by rowset.
  if (isBlank && needed.length === source.rowsets.length && hasNoGap(source)) {
    return { backendId: destination.backendId, version: source.version, rowsets: source.rowsets };
  }
  return needed.reduce(withRowset, destination);
}

function hasNoGap({ version, rowsets }: Copy): boolean {
  return rowsets.reduce((reached, { first, last }) => (first === reached + 1 ? last : -2), 0) === version;
}

/** The versions up to `version` that the copy lacks. */
export function missingVersions(copy: Copy, version: number): number[] {
  const missing: number[] = [];
  for (let wanted = copy.version + 1; wanted <= version; wanted += 1) {
    if (!copy.rowsets.some((rowset) => rowset.first <= wanted && wanted <= rowset.last)) missing.push(wanted);
  }
  return missing;
}

/** Whether the copy can give exactly these versions, each as a rowset of its own (clones.md#incremental-and-full-clones). */
export function hasSingly(copy: Copy, versions: readonly number[]): boolean {
  return versions.every((version) =>
    copy.rowsets.some((rowset) => rowset.first === version && rowset.last === version),
  );
}

/** The copy with all its versions from the first to `version` merged into one rowset; newer ones have to be told apart. */
export function compacted(copy: Copy, version: number): Copy {
  const newest = Math.min(copy.version, version);
  const merged: string[] = [];
  const rest: Rowset[] = [];
  for (const rowset of copy.rowsets) {
    if (rowset.last <= newest) merged.push(...rowset.loads);
    else rest.push(rowset);
  }
  const base: Rowset = { first: 1, last: newest, loads: merged };
  return newest < 1 ? copy : { ...copy, rowsets: [base, ...rest] };
}

/** The loads whose rows a reader of `version` finds in the copy. */
export function loadsAt(copy: Copy, version: number): string[] {
  const loads: string[] = [];
  for (const rowset of copy.rowsets) if (rowset.first <= version) loads.push(...rowset.loads);
  return loads;
}

function contiguousFrom(version: number, rowsets: readonly Rowset[]): number {
  let reached = version;
  for (const rowset of rowsets) if (rowset.first <= reached + 1 && rowset.last > reached) reached = rowset.last;
  return reached;
}
