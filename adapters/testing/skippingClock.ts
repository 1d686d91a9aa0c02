import { syncBuiltinESMExports } from 'node:module';
import { performance as real } from 'node:perf_hooks';
import type { TimerOptions } from 'node:timers';
import timers from 'node:timers/promises';
import { vi } from 'vitest';

/** Requests that are answered from outside this thread. */
const outside = /^(ProcessWrap|FSReq|FileHandleCloseReq|GetAddrInfo|ConnectWrap)/;
/** A thread that has slept so long has nothing left to read or to do. */
const SLEPT_MS = 0.3;

/**
 * Runs something whose parts are all in this thread, such as the kit and a server in real time, and leaves the waiting out: while
 * nothing is at work, the clock jumps to the next timer. So half an hour takes only as long as it computes.
 */
export async function withoutWaiting<T>(act: () => Promise<T>): Promise<T> {
  const requestsBefore = requests();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'] });
  const waits = vi.spyOn(timers, 'setTimeout').mockImplementation(wait);
  syncBuiltinESMExports();
  let isOver = false;
  const acting = act().finally(() => {
    isOver = true;
  });
  try {
    const [result] = await Promise.all([acting, keepTime(() => isOver, requestsBefore)]);
    return result;
  } finally {
    vi.useRealTimers();
    waits.mockRestore();
    syncBuiltinESMExports();
  }
}

/** The fake timers of vitest leave out those that are promises. */
function wait<T>(ms?: number, value?: T, { signal }: TimerOptions = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true });
    setTimeout(() => resolve(value), ms);
  });
}

/** Work takes time as well, but no more on a busy machine. */
async function keepTime(isOver: () => boolean, requestsBefore: number): Promise<void> {
  while (!isOver()) {
    const idleMs = real.nodeTiming.idleTime;
    await vi.dynamicImportSettled();
    if (isOver()) return;
    const isIdle = real.nodeTiming.idleTime - idleMs > SLEPT_MS && requests() <= requestsBefore;
    if (isIdle) vi.advanceTimersToNextTimer();
    else vi.advanceTimersByTime(1);
  }
}

function requests(): number {
  return process.getActiveResourcesInfo().filter((kind) => outside.test(kind)).length;
}
