/**
 * Helps the built-in clients turn an error into the right answer to a write. A write is `failed` only if it was
 * certainly refused, and any other error leaves its outcome unknown.
 */

import { messageOf } from '../../../fixtures/errors.ts';
import type { Answer } from '../stores/driver/store.ts';

/** The call has certainly changed nothing: it was never sent, or the protocol documents its error as a refusal. */
export class Refusal extends Error {
  constructor(cause: unknown) {
    super(messageOf(cause), { cause });
  }
}

/** Gives a handler of rejections that marks those errors as refusals which the test accepts. */
export function refusingIf(isRefusal: (error: unknown) => boolean): (error: unknown) => never {
  return (error) => {
    throw isRefusal(error) ? new Refusal(error) : error;
  };
}

/** The answer to a write. Any error but a refusal stays a rejection, which the kit records as an unknown outcome. */
export async function answerTo(write: Promise<Answer>): Promise<Answer> {
  try {
    return await write;
  } catch (error) {
    if (error instanceof Refusal) return 'failed';
    throw error;
  }
}

/** A member of an error that a library has thrown. */
export function memberOf(error: unknown, name: string): unknown {
  return typeof error === 'object' && error !== null ? Reflect.get(error, name) : undefined;
}
