/** The time of the backends: that of this machine, or that of a stepped frontend. */
export interface Clock {
  /** In milliseconds since 1970. */
  now(): number;
  /** @returns what cancels it */
  after(ms: number, act: () => void): () => void;
}

/** The time of this machine. Its timers keep no process alive. */
export const realClock: Clock = {
  now: () => Date.now(),
  after: (ms, act) => {
    const timer = setTimeout(act, ms).unref();
    return () => clearTimeout(timer);
  },
};

/** Resolves when so much time has passed. */
export function wait(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => clock.after(ms, resolve));
}

/** Acts again and again, until the signal. */
export function every(clock: Clock, ms: number, signal: AbortSignal, act: () => void): void {
  clock.after(ms, () => {
    if (signal.aborted) return;
    act();
    every(clock, ms, signal, act);
  });
}
