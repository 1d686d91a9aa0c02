/** Two independent 32-bit hashes of the values that were mixed in so far, in their order. */
export interface Fingerprint {
  left: number;
  right: number;
}

/** A fingerprint of nothing. */
export function newFingerprint(): Fingerprint {
  const print = { left: 0, right: 0 };
  restart(print);
  return print;
}

/** Starts the fingerprint again. */
export function restart(print: Fingerprint): void {
  print.left = 0x1e3779b9;
  print.right = 0x25ebca6b;
}

/** Mixes in a whole number of 32 bits. */
export function mixWord(print: Fingerprint, word: number): void {
  print.left = nextLeft(print.left, word);
  print.right = nextRight(print.right, word);
}

/** The left half with a word mixed in. */
export function nextLeft(left: number, word: number): number {
  const product = Math.imul(left ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}

/** The right half with a word mixed in. */
export function nextRight(right: number, word: number): number {
  const product = Math.imul((right + word) | 0, 0x85ebca77);
  return product ^ (product >>> 13);
}

/** The same as source text, over the variables `left`, `right` and `word`. */
export const mixWordSource = `
  left = Math.imul(left ^ word, 0x9e3779b1); left ^= left >>> 15;
  right = Math.imul((right + word) | 0, 0x85ebca77); right ^= right >>> 13;`;

/** Whole numbers below this stand for themselves. Words from here on stand for all other values. */
export const FIRST_TAG = 1 << 29;

/** Mixes in a number, a text or another primitive value. */
export function mix(print: Fingerprint, value: unknown): void {
  mixWord(print, wordOf(value));
}

/** The word that stands for a primitive value, the same throughout the process. */
export function wordOf(value: unknown): number {
  return typeof value === 'number' && (value | 0) === value && value < FIRST_TAG ? value | 0 : tagOf(value);
}

const words = new Map<unknown, number>();

function tagOf(constant: unknown): number {
  const known = words.get(constant);
  if (known !== undefined) return known;
  const word = FIRST_TAG + 1 + words.size;
  words.set(constant, word);
  return word;
}

/** Mixes in another fingerprint. */
export function mixPrint(print: Fingerprint, other: Fingerprint): void {
  print.left = nextLeft(print.left, other.left);
  print.right = nextRight(print.right, other.right);
}

/** Adds the halves of another fingerprint so that the order of such additions does not matter. */
export function addPrint(sum: Fingerprint, left: number, right: number): void {
  sum.left = (sum.left + avalanche(left, 0x7feb352d)) | 0;
  sum.right = (sum.right + avalanche(right, 0x2c1b3c6d)) | 0;
}

/** Sums of hashes only tell sets apart when every bit of a hash depends on every bit of what was hashed. */
function avalanche(hash: number, factor: number): number {
  const once = Math.imul(hash ^ (hash >>> 16), factor);
  const twice = Math.imul(once ^ (once >>> 15), 0x846ca68b);
  return twice ^ (twice >>> 16);
}

/** Whether two fingerprints are equal. */
export function isSamePrint(one: Fingerprint, other: Fingerprint): boolean {
  return one.left === other.left && one.right === other.right;
}
