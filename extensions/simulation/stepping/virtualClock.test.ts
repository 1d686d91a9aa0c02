import { expect, test } from 'vitest';
import { VirtualClock } from './virtualClock.ts';

test.each([
  [3_000, 10_000],
  [100, 7_103],
])('a timer of %d ms that a command sets at 7003 is due at %d', (ms, dueMs) => {
  const clock = new VirtualClock();
  clock.nowMs = 7_003;
  clock.after(ms, () => {});
  expect(clock.nextMs).toBe(dueMs);
});

test('the clock ticks with a timer and at a half second, and at no other time', () => {
  const clock = new VirtualClock();
  clock.after(100, () => {});
  const ticks = [99, 100, 499, 500].map((nowMs) => {
    clock.nowMs = nowMs;
    clock.fire();
    return clock.ticks;
  });
  expect(ticks).toEqual([0, 1, 1, 2]);
});
