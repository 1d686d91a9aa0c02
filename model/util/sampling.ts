/**
 * Orders a long list of points at which a fault could be tried, such as the requests of a backup job or the states of a
 * crashed disk. If time runs out, those tried so far cover the different sorts of point and are spread over the list.
 */

import { grouped } from './lists.ts';

const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

/** A text without what changes from one occurrence to the next: counters, dates, hashes and random suffixes. */
export function formOfText(text: string): string {
  return text.replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]*\d[0-9a-f]*/gi, '#');
}

/** Takes one member of each group, then a second of each, and so on. Groups and their members keep their order. */
export function inTurns<Item>(groups: Iterable<readonly Item[]>): Item[] {
  const taken: Item[] = [];
  let open = [...groups];
  for (let round = 0; open.length > 0; round += 1) {
    open = open.filter((group) => group.length > round);
    for (const group of open) taken.push(...group.slice(round, round + 1));
  }
  return taken;
}

/**
 * Reorders items so that each beginning of the result is spread evenly over them.
 * @param offset from 0 to 1. With 0 the last item comes first; other offsets give other samples.
 */
export function spread<Item>(items: readonly Item[], offset = 0): Item[] {
  return items
    .toReversed()
    .map((item, nth) => ({ item, rank: (offset + nth * GOLDEN_RATIO) % 1 }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ item }) => item);
}

/**
 * Orders points so that one of each form comes first, then a second of each, and so on. Forms keep the order of their
 * first points. Within a form the last point comes first, and the others are spread evenly over the run.
 *
 * @param offset as for {@link spread}.
 */
export function eachFormFirst<Point>(points: readonly Point[], formOf: (point: Point) => string, offset = 0): Point[] {
  return inTurns([...grouped(points, formOf).values()].map((form) => spread(form, offset)));
}

/** How many of some ascending numbers are less than a bound. */
export function countBelow(ascending: readonly number[], bound: number): number {
  let low = 0;
  let high = ascending.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ascending[middle] ?? bound) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
