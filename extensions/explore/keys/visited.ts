import type { Fingerprint } from './fingerprint.ts';

const FIRST_SLOTS = 1 << 6;

/** A slot holds both halves of a fingerprint, and its number plus 1, because 0 marks an empty slot. */
const WORDS = 3;

/** A set of 64-bit fingerprints, numbered in the order in which they came. Open addressing, at most 32 bytes a member. */
export class VisitedSet {
  size = 0;
  private table = new Int32Array(WORDS * FIRST_SLOTS);
  private mask = FIRST_SLOTS - 1;

  /** Adds the fingerprint; false if it was there already. */
  add(print: Fingerprint): boolean {
    const { size } = this;
    return this.enter(print) === size;
  }

  /** Adds the fingerprint unless it is there, and returns its number. */
  enter({ left, right }: Fingerprint): number {
    const place = this.placeOf(left, right);
    const mark = this.table[place + 2] ?? 0;
    if (mark !== 0) return mark - 1;
    this.size += 1;
    this.put(place, left, right, this.size);
    if (4 * this.size > 3 * (this.mask + 1)) this.grow();
    return this.size - 1;
  }

  /** How many were added before this one; -1 if it is not there. */
  numberOf({ left, right }: Fingerprint): number {
    return (this.table[this.placeOf(left, right) + 2] ?? 0) - 1;
  }

  /** Where the fingerprint is, or belongs. */
  private placeOf(left: number, right: number): number {
    const { table, mask } = this;
    for (let slot = (left ^ (right >>> 7)) & mask; ; slot = (slot + 1) & mask) {
      const place = WORDS * slot;
      if (table[place + 2] === 0 || (table[place] === left && table[place + 1] === right)) return place;
    }
  }

  private put(place: number, left: number, right: number, mark: number): void {
    this.table[place] = left;
    this.table[place + 1] = right;
    this.table[place + 2] = mark;
  }

  private grow(): void {
    const old = this.table;
    this.table = new Int32Array(2 * old.length);
    this.mask = 2 * this.mask + 1;
    for (let at = 0; at < old.length; at += WORDS) {
      const left = old[at] ?? 0;
      const right = old[at + 1] ?? 0;
      const mark = old[at + 2] ?? 0;
      if (mark !== 0) this.put(this.placeOf(left, right), left, right, mark);
    }
  }
}
