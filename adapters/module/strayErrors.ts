/** Hears the errors that no caller catches while the user's code runs. Otherwise they would end the process, without any steps. */
import type { TargetError } from '../adapter.ts';
import { realSetImmediate } from '../realTime.ts';
import { strayError } from './blame.ts';

const watches = new Set<StrayErrors>();

const onRejection = (reason: unknown): void => tellAll(strayError('an unhandled rejection', reason));
const onException = (error: unknown): void => tellAll(strayError('an uncaught exception', error));

function tellAll(error: TargetError): void {
  for (const watch of watches) watch.hear(error);
}

/** Node.js reports an unhandled rejection only when the event loop turns. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => realSetImmediate(resolve));
}

/** Listens from its construction until `end`. */
export class StrayErrors {
  #first: TargetError | undefined;
  readonly #onError: ((error: TargetError) => void) | undefined;

  constructor(onError?: (error: TargetError) => void) {
    this.#onError = onError;
    if (watches.size === 0) process.on('unhandledRejection', onRejection).on('uncaughtException', onException);
    watches.add(this);
  }

  hear(error: TargetError): void {
    this.#first ??= error;
    this.#onError?.(error);
  }

  /** @throws the first error that has gone astray until now. */
  async expectNone(): Promise<void> {
    await nextTurn();
    if (this.#first !== undefined) throw this.#first;
  }

  /** What is still on its way is heard, and dropped. */
  async end(): Promise<void> {
    await nextTurn();
    watches.delete(this);
    if (watches.size === 0) process.off('unhandledRejection', onRejection).off('uncaughtException', onException);
  }
}
