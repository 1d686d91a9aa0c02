import type { Fingerprint } from './fingerprint.ts';

/** A growing set of 64-bit fingerprints, which are numbered in the order in which they came. */
export interface VisitedSet {
  readonly size: number;
  /** Puts the fingerprint in; false when it was there already. */
  add(print: Fingerprint): boolean;
  /** How many were put in before this one; -1 when it is not there. */
  numberOf(print: Fingerprint): number;
}

const smallest = 1 << 12;

/** What a member takes: both halves of the fingerprint, and its number plus 1, because 0 marks an empty place. */
const WORDS = 3;

/** A set without members: open addressing in one flat array, 32 bytes a member at the most. */
export function newVisitedSet(): VisitedSet {
  let table = new Int32Array(WORDS * smallest);
  let mask = smallest - 1;
  let size = 0;
  /** Where the fingerprint is, or belongs. */
  const placeOf = (left: number, right: number): number => {
    for (let slot = (left ^ (right >>> 7)) & mask; ; slot = (slot + 1) & mask) {
      const place = WORDS * slot;
      if (table[place + 2] === 0 || (table[place] === left && table[place + 1] === right)) return place;
    }
  };
  const put = (place: number, left: number, right: number, mark: number): void => {
    table[place] = left;
    table[place + 1] = right;
    table[place + 2] = mark;
  };
  const grow = (): void => {
    const old = table;
    table = new Int32Array(2 * old.length);
    mask = 2 * mask + 1;
    for (let at = 0; at < old.length; at += WORDS) {
      const [left = 0, right = 0, mark = 0] = [old[at], old[at + 1], old[at + 2]];
      if (mark !== 0) put(placeOf(left, right), left, right, mark);
    }
  };
  return {
    get size() {
      return size;
    },
    add: ({ left, right }) => {
      const place = placeOf(left, right);
      if (table[place + 2] !== 0) return false;
      size += 1;
      put(place, left, right, size);
      if (4 * size > 3 * (mask + 1)) grow();
      return true;
    },
    numberOf: ({ left, right }) => (table[placeOf(left, right) + 2] ?? 0) - 1,
  };
}
