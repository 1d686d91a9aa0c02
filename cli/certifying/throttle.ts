import { asOwnWork } from '../../adapters/realTime.ts';

/** Until it has taken so long in all, the work is never put off. */
const CHEAP_MS = 500;
/** From then on, the pause is so many times as long as the work was. */
const PAUSE_FACTOR = 10;

/** Work of which only the latest call matters. */
export interface Throttled<T> {
  call(value: T): void;
  /** Does now what was put off. */
  flush(): void;
  /** Forgets what was put off. */
  cancel(): void;
}

/** Keeps work that grows with every call, such as saving all findings so far, from taking most of the time. */
export function throttled<T>(work: (value: T) => void): Throttled<T> {
  let notBeforeMs = 0;
  let spentMs = 0;
  let waiting: { readonly value: T; readonly timer: NodeJS.Timeout } | undefined;
  const cancel = (): void => {
    clearTimeout(waiting?.timer);
    waiting = undefined;
  };
  const run = (value: T): void => {
    cancel();
    const startMs = performance.now();
    work(value);
    const tookMs = performance.now() - startMs;
    spentMs += tookMs;
    notBeforeMs = spentMs < CHEAP_MS ? 0 : performance.now() + PAUSE_FACTOR * tookMs;
  };
  const flush = (): void => {
    try {
      if (waiting !== undefined) run(waiting.value);
    } catch {
      // Nobody is there to be told. The next call meets the same error, and throws it.
    }
  };
  const call = (value: T): void => {
    const leftMs = notBeforeMs - performance.now();
    if (leftMs <= 0) run(value);
    else waiting = { value, timer: waiting?.timer ?? setTimeout(asOwnWork, leftMs, flush) };
  };
  return { call, flush, cancel };
}
