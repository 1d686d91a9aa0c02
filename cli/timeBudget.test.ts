import { expect, test } from 'vitest';
import { timeBudget } from './timeBudget.ts';

test.each([
  ['nothing found', 30, 0, false, 0, 25.5],
  ['many findings', 30, 0, false, 30, 19.5],
  ['a target that opens slowly', 600, 90, true, 0, 500],
  ['a finding on a running cluster', 600, 0, true, 5, 565],
  ['a night there', 28_800, 0, true, 5, 28_189],
  ['the worst of everything', 10, 60, true, 1_000, 1.6],
])('the seconds that are left for the campaign: %s', (_, time, opening, isRunning, findings, left) => {
  const { timeLimitMs = 0, reportMs } = timeBudget(1000 * time, 1000 * opening, isRunning);
  expect(timeLimitMs - (reportMs?.(findings) ?? 0)).toBe(1000 * left);
});
