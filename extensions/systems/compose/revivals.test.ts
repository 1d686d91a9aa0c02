import { expect, test } from 'vitest';
import { Revivals } from './revivals.ts';

test('a service that keeps failing is started three more times, after growing pauses', async () => {
  const startedMs: number[] = [];
  let nowMs = 0;
  const revivals = new Revivals(async () => startedMs.push(nowMs));
  expect([await revivals.hopelessAmong([], nowMs), revivals.notes]).toEqual([[], []]);
  while ((await revivals.hopelessAmong(['proxy'], nowMs)).length === 0) nowMs += 1000;
  expect(startedMs).toEqual([1000, 7000, 23_000]);
  expect(revivals.notes).toEqual(['The kit had to start proxy again before the cluster came up.']);
});
