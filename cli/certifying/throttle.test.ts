import { expect, onTestFinished, test, vi } from 'vitest';
import { throttled } from './throttle.ts';

test('cheap work is done at once, and after dear work only the latest call, a little later', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const done: number[] = [];
  const { call } = throttled((tookMs: number) => {
    done.push(tookMs);
    vi.advanceTimersByTime(tookMs);
  });
  for (const tookMs of [1, 2, 1_000, 3, 4]) call(tookMs);
  expect(done).toEqual([1, 2, 1_000]);
  vi.advanceTimersByTime(5_000);
  expect(done).toEqual([1, 2, 1_000, 4]);
});
