/**
 * Generates the value that is stored under each id where a driver has `readValue()`, and compares a fetched value with
 * it. The value is computed from the id, so a history need not hold it.
 */

import { createHash } from 'node:crypto';
import { wrongAnswer } from '../../history/answers.ts';
import type { Store } from '../driver/store.ts';

const USUAL_BYTES = 1000;

/** What a history keeps of a value that was fetched. */
export const valueStates = ['intact', 'wrong', 'absent'] as const;

/** One of {@link valueStates}. */
export type ValueState = (typeof valueStates)[number];

/** The id, and then ASCII text that hardly compresses, so that the value takes its room on a disk. */
export function valueFor(id: string, { valueBytes = USUAL_BYTES }: Pick<Store, 'valueBytes'>): string {
  const noise = createHash('shake256', { outputLength: Math.ceil(0.75 * valueBytes) }).update(id);
  return `${id}:${noise.digest('base64url')}`.slice(0, valueBytes);
}

/**
 * Fetches the value of an id, and compares it with what was written.
 * @throws DriverError for an answer of the wrong form.
 */
export async function fetchValue(store: Store, id: string): Promise<ValueState> {
  const answer: unknown = await store.readValue?.(id);
  if (answer === undefined || answer === null) return 'absent';
  if (typeof answer !== 'string' && !(answer instanceof Uint8Array))
    throw wrongAnswer('readValue', answer, 'a string, bytes or undefined');
  const text = typeof answer === 'string' ? answer : Buffer.from(answer).toString('latin1');
  return text === valueFor(id, store) ? 'intact' : 'wrong';
}
