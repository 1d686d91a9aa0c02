/**
 * Tells where a call is waiting. A suspended function has no stack that could be read, so one is taken at each of its `await`s. That is
 * slow, and so only for calls of a kind that has hung before.
 */
import { promiseHooks } from 'node:v8';
import { ownFramesOf } from './blame.ts';

interface Wait {
  /** Its stack is that of the code which has made the promise. */
  readonly origin: Error;
  /** Whether an `await` or a `then` has made it. */
  readonly hasParent: boolean;
}

export class OpenWaits {
  /** The promises that the call has made, and that have not settled. */
  readonly #open = new Map<Promise<unknown>, Wait>();
  /** Whether the running code is that of the call. */
  #isInCall = false;

  /** Stops following. */
  readonly end = promiseHooks.createHook({
    init: (promise, parent) => {
      if (this.#isInCall) this.#open.set(promise, { origin: new Error(), hasParent: parent !== undefined });
    },
    before: (promise) => {
      this.#isInCall = this.#open.delete(promise);
    },
    after: () => {
      this.#isInCall = false;
    },
    settled: (promise) => void this.#open.delete(promise),
  });

  /** Begins the call. */
  follow<T>(call: () => T): T {
    this.#isInCall = true;
    try {
      return call();
    } finally {
      this.#isInCall = false;
    }
  }

  /** The frames of its innermost `await`. For code without one, those of a promise that it has made. */
  frames(): readonly string[] {
    const inOwnCode = [...this.#open.values()]
      .map(({ origin, hasParent }) => ({ frames: ownFramesOf(origin.stack), hasParent }))
      .filter(({ frames }) => frames.length > 0);
    const awaits = inOwnCode.filter(({ hasParent }) => hasParent);
    const [innermost] = (awaits.length > 0 ? awaits : inOwnCode).toSorted(
      (one, other) => other.frames.length - one.frames.length,
    );
    return innermost?.frames ?? [];
  }
}
