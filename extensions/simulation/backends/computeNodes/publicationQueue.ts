import type { Clock } from '../clock.ts';

/** Lets publications wait, as they do on nodes whose threads for them are all busy. */
export class PublicationQueue {
  readonly #clock: Clock;
  readonly #waiting = new Set<(mayBegin: boolean) => void>();
  #isHeld = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** No publication begins from now on; or all that wait do. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    if (!isHeld) for (const end of this.#waiting) end(true);
  }

  /** Waits until a publication may begin. False if its time is over first. */
  async turn(timeoutMs: number): Promise<boolean> {
    if (!this.#isHeld) return true;
    return new Promise((resolve) => {
      const end = (mayBegin: boolean): void => {
        this.#waiting.delete(end);
        cancel();
        resolve(mayBegin);
      };
      const cancel = this.#clock.after(timeoutMs, () => end(false));
      this.#waiting.add(end);
    });
  }
}
