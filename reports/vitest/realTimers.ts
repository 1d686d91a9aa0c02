import { vi } from 'vitest';

/** A setup file may have faked the timers for all tests. The kit's time limits need real ones, so the fakes pause until this is disposed. */
export function realTimers(): Disposable {
  if (!vi.isFakeTimers()) return { [Symbol.dispose]: () => undefined };
  const now = Date.now();
  vi.useRealTimers();
  return { [Symbol.dispose]: () => void vi.useFakeTimers({ now }) };
}
