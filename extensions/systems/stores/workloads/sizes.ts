/** Names the lengths of values at which stores tend to go wrong, and tells which of them a driver allows. */

import type { Store } from '../driver/store.ts';

/** What a driver declares about the lengths of its values. */
export type Sizes = Pick<Store, 'valueBytes' | 'largestValueBytes' | 'valueEvery'>;

/** The length of values where a driver names none. */
const USUAL_BYTES = 1000;

/** A length of 7 or 8 bits, or a page, is too short for one more byte. */
const SMALL_LIMITS = [128, 256, 4096];
/** The same goes for a length of 16 bits. */
const LARGE_LIMIT = 65_536;

const around = (limit: number): readonly number[] => [limit - 1, limit, limit + 1];

/** The boundary cases up to a page. Only `largestValueBytes` allows an empty value, and none may exceed what is declared. */
export function smallBoundaries({ valueBytes, largestValueBytes }: Sizes): readonly number[] {
  const most = largestValueBytes ?? valueBytes;
  if (most === undefined) return [];
  const empty = largestValueBytes === undefined ? [] : [0];
  return [...empty, 1, ...SMALL_LIMITS.flatMap(around)].filter((bytes) => bytes <= most);
}

/** The further boundary cases, which cost too much to be frequent. */
export function largeBoundaries({ valueBytes = 0, largestValueBytes: most = valueBytes }: Sizes): readonly number[] {
  return most === 0 ? [] : [...around(LARGE_LIMIT).filter((bytes) => bytes < most), most];
}

/** The length that most values of ids have. */
export function usualBytes({ valueBytes = USUAL_BYTES, largestValueBytes = valueBytes }: Sizes): number {
  return Math.min(valueBytes, largestValueBytes);
}
