import { expect, onTestFinished, test, vi } from 'vitest';
import { throttled } from './throttle.ts';

test('work is done at once until it adds up, and then only the latest call, a little later', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const done: number[] = [];
  const { call } = throttled((tookMs: number) => {
    done.push(tookMs);
    vi.advanceTimersByTime(tookMs);
  });
  for (const tookMs of [180, 180, 180, 3, 4]) call(tookMs);
  expect(done).toEqual([180, 180, 180]);
  vi.advanceTimersByTime(5_000);
  expect(done).toEqual([180, 180, 180, 4]);
});
