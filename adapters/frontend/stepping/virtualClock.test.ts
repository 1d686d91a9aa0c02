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
