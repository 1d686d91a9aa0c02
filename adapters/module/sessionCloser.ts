import { TargetError } from '../adapter.ts';
import { closeInTime, closingAdvice, USER_CLOSE_MS } from '../closing.ts';

/** A session in real time may have servers to stop. */
const REAL_TIME_CLOSE_MS = 60_000;

/** Closes the sessions of one adapter. If their `close` never returns, only the first is waited for. */
export class SessionCloser {
  readonly #limitMs: number;
  #hasReturned = false;
  #hasHung = false;
  #hasReturnedLate = false;

  constructor(hasVirtualTime: boolean) {
    this.#limitMs = hasVirtualTime ? USER_CLOSE_MS : REAL_TIME_CLOSE_MS;
  }

  async waitFor(closing: Promise<void>): Promise<void> {
    const isAwaited = this.#hasReturned || !this.#hasHung;
    if (isAwaited && (await closeInTime("the adapter's session", closing, this.#limitMs))) {
      this.#hasReturned = true;
      return;
    }
    this.#hasHung = true;
    void Promise.allSettled([closing]).then(() => {
      this.#hasReturnedLate = true;
    });
  }

  /** @throws TargetError if a `close` was only slow: it may have removed the data of a later scenario, which is no finding. */
  expectNoOverlap(): void {
    if (!this.#hasReturnedLate) return;
    throw new TargetError(
      'unable',
      `a session of the adapter was still closing when the next began (${closingAdvice})`,
    );
  }
}
