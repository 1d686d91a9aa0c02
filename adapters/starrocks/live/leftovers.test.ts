import { expect, test } from 'vitest';
import { newLeftovers } from './leftovers.ts';

const path = { BeId: '10002', PathHash: '7', AvgRate: '0' };
const whole = { ...path, AvailSlots: 8, TotalSlots: 8 };

const quiet = { slots: [whole], running: [] };

test.each([
  ['a slot that is lost', { ...path, AvailSlots: 7, TotalSlots: 8 }],
  ['a path with too many slots', { ...path, AvailSlots: 14, TotalSlots: 14 }],
])('%s is named as left over once it stays, and not judged until it is mended', (_what, odd) => {
  const told: string[] = [];
  const leftovers = newLeftovers(8, (line) => told.push(line));
  const isInOrder = leftovers.noteLook({ ...quiet, slots: [odd] }, 0);
  expect([isInOrder(odd), isInOrder({ ...odd, PathHash: '8' }), told]).toEqual([false, true, []]);
  for (const nowMs of [61_000, 70_000]) leftovers.noteLook({ ...quiet, slots: [odd] }, nowMs);
  expect(told).toEqual([
    expect.stringMatching(/^left over from an earlier scenario: path 7 of backend 10002 has \d+ of \d+ slots free/),
  ]);
  expect([isInOrder(whole), isInOrder(odd)]).toEqual([true, true]);
});

test('a frontend that blocks a backend for good is waited for once, and that is told', () => {
  const told: string[] = [];
  const leftovers = newLeftovers(8, (line) => told.push(line));
  expect(leftovers.noteBlocked([]).new).toEqual([]);
  expect(leftovers.noteBlocked(['10001']).new).toEqual(['10001']);
  expect([leftovers.noteBlocked(['10001']).new, leftovers.noteBlocked(['10001']).new]).toEqual([[], []]);
  expect(told).toEqual([expect.stringContaining('blocks backend 10001')]);
});
