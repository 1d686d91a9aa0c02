import { setImmediate as turn } from 'node:timers/promises';
import { vi } from 'vitest';

/** Runs work whose waits take no real time, so that its deadlines do not depend on the machine. */
export async function inFakeTime<T>(work: () => Promise<T>): Promise<T> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  let isOver = false;
  const end = (): void => {
    isOver = true;
  };
  const working = work();
  working.then(end, end);
  while (!isOver) await (vi.getTimerCount() > 0 ? vi.advanceTimersByTimeAsync(500) : turn());
  vi.useRealTimers();
  return working;
}
