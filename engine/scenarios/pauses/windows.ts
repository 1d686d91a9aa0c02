/** Ranks the places at which a piece of work can be held, by how likely a race with some lines of its code is there. */

import type { ChangedMethod, Code, Passage, Trail } from '../../../adapters/adapter.ts';
import type { Point } from '../../../model/commands/pause.ts';
import { grouped } from '../../../model/util/lists.ts';

/** The methods whose work is recorded, as pauses name them, each with the numbers of its edited lines. */
export type Focus = ReadonlyMap<string, ReadonlySet<number>>;

/** A passage at which a second actor may come in. */
export interface Window extends Passage {
  /** The same for this place in any run: its point, and whether the work comes there for the first time. */
  readonly key: string;
  /** Up to 1. */
  readonly weight: number;
  readonly isCall: boolean;
  /** How many different points its work has passed within the focus. That tells its paths apart, and idle work from busy. */
  readonly breadth: number;
}

/** For each sort of window, the weight of the one nearest to an edit, and the share that is left for each further one. */
const sorts = {
  'takes catalog': { nearest: 1, fade: 0.5 },
  'leaves catalog': { nearest: 0.5, fade: 0.5 },
  'takes other': { nearest: 0.7, fade: 0.6 },
  'leaves other': { nearest: 0.35, fade: 0.5 },
  line: { nearest: 0.7, fade: 0.85 },
};
/** Code mostly goes wrong by what has happened before it. And most statements wait for a thread that has a lock of the catalog. */
const shares = { afterEdit: 0.7, guarded: 0.3, duplicate: 0.4, foreign: 0.6 };
const LEAST_WEIGHT = 0.04;

/** The focus on these methods. */
export function focusOn(changed: readonly ChangedMethod[]): Focus {
  const focus = new Map<string, Set<number>>();
  for (const { method, lines } of changed.filter((each) => each.method.lines.length > 0)) {
    const name = method.name.replace(/lambda\$(\w+).*/, '$1');
    focus.set(name, new Set([...(focus.get(name) ?? []), ...lines.map(({ number }) => number)]));
  }
  return focus;
}

/** The changed methods, and all of a file in which only fields have changed: a map may no longer be a concurrent one. */
export function withUsersOfFields(changed: readonly ChangedMethod[], { methods }: Code): readonly ChangedMethod[] {
  const files = grouped(changed, ({ method }) => method.file);
  const users = methods.filter(({ file }) => files.get(file)?.every(({ method }) => method.name.endsWith('>')));
  return [
    ...changed,
    ...users.map((method) => ({ method, lines: method.lines.filter(({ call }) => call?.startsWith('Iterator.')) })),
  ];
}

/** Whether a passage is an edited line. */
export function isEditIn(focus: Focus): (passage: Passage) => boolean {
  return ({ point, line }) => focus.get(point.method)?.has(line) === true;
}

/** The same for equal points. */
export function pointKey({ method, before, edge, lock }: Point): string {
  return [method, before ?? edge, lock].join(' ');
}

/** Windows of one sort tend to be alike. */
export function sortOf({ edge, lock }: Point): keyof typeof sorts {
  return edge === undefined ? 'line' : `${edge} ${lock === 'database' || lock === 'table' ? 'catalog' : 'other'}`;
}

/** The windows around the edits that some work has passed. An edit may run only in a race, so without one its last line counts, for less. */
export function windowsIn({ passages, isCall }: Trail, isEdit: (passage: Passage) => boolean): readonly Window[] {
  const firsts = new Map(passages.map(({ point }, at) => [pointKey(point), at] as const).toReversed());
  const keyed = passages.map((each, at) => {
    const key = pointKey(each.point);
    return { ...each, key: firsts.get(key) === at ? key : `${key} again` };
  });
  const edits = [...firsts.values()].filter((at) => passages[at] !== undefined && isEdit(passages[at]));
  const [anchors, share] = edits.length > 0 ? [edits, 1] : [[passages.findLastIndex(({ line }) => line > 0)], 0.3];
  const all = anchors.flatMap((at) => [
    ...fading(keyed.slice(0, at + 1).toReversed(), share),
    ...fading(keyed.slice(at + 1), share * shares.afterEdit),
  ]);
  const best = new Map(all.sort((one, other) => one.weight - other.weight).map((each) => [each.key, each]));
  const methods = new Set(passages.flatMap(({ line, point }) => (line > 0 ? point.method : [])));
  const breadth = breadthOf(passages);
  return [...best.values()].map((each) => ({
    ...each,
    weight: each.weight * relevanceOf(each, methods),
    isCall,
    breadth,
  }));
}

function breadthOf(passages: readonly Passage[]): number {
  const isLine = ({ line }: Passage): boolean => line > 0;
  const within = passages.slice(passages.findIndex(isLine), passages.findLastIndex(isLine) + 1);
  return Math.max(1, new Set(within.map(({ point }) => pointKey(point))).size);
}

/** A line that locks is the same window as its lock. The small locks of other methods are many, and guard little of this one. */
function relevanceOf({ point }: Passage, methods: ReadonlySet<string>): number {
  if (/^Locker\.|[lL]ock(#\d+)?$/.test(point.before ?? '')) return shares.duplicate;
  return methods.has(point.method) || sortOf(point).endsWith('catalog') ? 1 : shares.foreign;
}

/** Weighs passages that lead away from an edit. */
function* fading<T extends Passage & { key: string }>(passages: readonly T[], share: number) {
  const [seen, counts] = [new Set<string>(), new Map<string, number>()];
  for (const each of passages.filter(({ key }) => seen.size < seen.add(key).size)) {
    const sort = sortOf(each.point);
    const nearer = counts.get(sort + each.isGuarded) ?? 0;
    counts.set(sort + each.isGuarded, nearer + 1);
    const weight = share * sorts[sort].nearest * sorts[sort].fade ** nearer * (each.isGuarded ? shares.guarded : 1);
    if (weight >= LEAST_WEIGHT) yield { ...each, weight };
  }
}
