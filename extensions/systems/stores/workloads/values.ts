/**
 * Generates the value that is stored under each id where a driver has `readValue()`, and compares a fetched value with
 * it. The value is computed from the id, so a history need not hold it.
 */

import { createHash } from 'node:crypto';
import { wrongAnswer } from '../../history/answers.ts';
import type { Answer, Replicated, Store } from '../driver/store.ts';

const USUAL_BYTES = 1000;

/** Of so many values in a row, a few have other lengths. They come early, so that a slow store gets them too. */
const ROUND = 32;
/** Those lengths, by the place in the round. 70,000 is more than 16 bits can count. */
const otherBytes = new Map([
  [1, 0],
  [2, 1],
  [3, Number.POSITIVE_INFINITY],
  [11, 70_000],
  [19, 10_000],
]);

/** What a history keeps of a value that was fetched. */
export const valueStates = ['intact', 'wrong', 'absent'] as const;

/** One of {@link valueStates}. */
export type ValueState = (typeof valueStates)[number];

type Sizes = Pick<Store, 'valueBytes' | 'largestValueBytes' | 'valueEvery'>;

/** The place of an id among those with a value, from 0. It is a whole number only for those. */
function placeOf(id: string, { valueEvery = 1 }: Sizes): number {
  return (Number(id.slice(1)) - 1) / valueEvery;
}

/** Whether a value is stored under an id. */
export function hasValue(id: string, store: Store): boolean {
  return store.readValue !== undefined && (store.valueEvery === undefined || Number.isInteger(placeOf(id, store)));
}

/** The id, and then ASCII text that hardly compresses, so that the value takes its room on a disk. */
export function valueFor(id: string, sizes: Sizes): string {
  const { valueBytes = USUAL_BYTES, largestValueBytes } = sizes;
  const bytes =
    largestValueBytes === undefined
      ? valueBytes
      : Math.min(otherBytes.get(placeOf(id, sizes) % ROUND) ?? valueBytes, largestValueBytes);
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
