/**
 * Generates the value that is stored under each id where a driver has `readValue()`, and compares a fetched value with
 * it. The value is computed from the id, so a history need not hold it.
 */

import { createHash } from 'node:crypto';
import { Draws } from '../../../../adapters/simulator/random/draws.ts';
import { wrongAnswer } from '../../history/answers.ts';
import type { Answer, Replicated, Store } from '../driver/store.ts';
import { largeBoundaries, type Sizes, smallBoundaries, usualBytes } from './sizes.ts';

/** Of so many values in a row, a few have other lengths. */
const ROUND = 32;
/** The first round has these, by the place in it. They come early, so that a slow store gets them too. */
const firstBytes = new Map([
  [1, 0],
  [2, 1],
  [3, Number.POSITIVE_INFINITY],
]);
/** In each round, a large boundary is drawn for two places, and a small one for every fourth. */
const LARGE_PLACES = [3, 11];
const SMALL_EVERY = 4;

/** What a history keeps of a value that was fetched. */
export const valueStates = ['intact', 'wrong', 'absent'] as const;

/** One of {@link valueStates}. */
export type ValueState = (typeof valueStates)[number];

/** The place of an id among those with a value, from 0. It is a whole number only for those. */
function placeOf(id: string, { valueEvery = 1 }: Sizes): number {
  return (Number(id.slice(1)) - 1) / valueEvery;
}

/** Whether a value is stored under an id. */
export function hasValue(id: string, store: Store): boolean {
  return store.readValue !== undefined && (store.valueEvery === undefined || Number.isInteger(placeOf(id, store)));
}

/** Without `largestValueBytes`, a driver is promised that all values of ids have one length. */
function lengthOf(id: string, sizes: Sizes): number {
  const { largestValueBytes } = sizes;
  if (largestValueBytes === undefined) return usualBytes(sizes);
  const place = placeOf(id, sizes);
  const first = firstBytes.get(place);
  if (first !== undefined) return Math.min(first, largestValueBytes);
  const isLarge = LARGE_PLACES.includes(place % ROUND);
  if (!isLarge && place % SMALL_EVERY !== 1) return usualBytes(sizes);
  const boundaries = isLarge ? largeBoundaries(sizes) : smallBoundaries(sizes);
  return boundaries[new Draws(0, id).integer(0, boundaries.length - 1)] ?? 0;
}

/** The id, and then ASCII text that hardly compresses, so that the value takes its room on a disk. */
export function valueFor(id: string, sizes: Sizes): string {
  const bytes = lengthOf(id, sizes);
  const noise = createHash('shake256', { outputLength: Math.ceil(0.75 * bytes) }).update(id);
  return `${id}:${noise.digest('base64url')}`.slice(0, bytes);
}

/** Writes an id, with its value if it has one. */
export function writeId(store: Store, id: string): Promise<Answer> {
  return hasValue(id, store) ? store.write(id, valueFor(id, store)) : store.write(id);
}

/** The method that fetches a value as the application does, or from the copy of a node. */
export function fetchMethod(node: string | undefined): string {
  return node === undefined ? 'readValue' : 'readNodeValue';
}

/**
 * Fetches the value of an id, and compares it with what was written.
 * @throws DriverError for an answer of the wrong form.
 */
export async function fetchValue(
  store: Store & Pick<Replicated, 'readNodeValue'>,
  id: string,
  node?: string,
): Promise<ValueState> {
  const answer: unknown = await (node === undefined ? store.readValue?.(id) : store.readNodeValue?.(node, id));
  if (answer === undefined || answer === null) return 'absent';
  if (typeof answer !== 'string' && !(answer instanceof Uint8Array))
    throw wrongAnswer(fetchMethod(node), answer, 'a string, bytes or undefined');
  const text = typeof answer === 'string' ? answer : Buffer.from(answer).toString('latin1');
  return text === valueFor(id, store) ? 'intact' : 'wrong';
}
