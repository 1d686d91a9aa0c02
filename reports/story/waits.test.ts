import { expect, test } from 'vitest';
import { withJoinedWaits } from './waits.ts';

const wait = (seconds: number) => ({ do: 'advance', seconds }) as const;

test('consecutive waits are joined, but never across a command', () => {
  const own = { do: 'evictCache' };
  expect(withJoinedWaits([wait(0.1), wait(0.2), { do: 'heal' }, wait(5), { ...wait(1), own }, wait(2)])).toEqual([
    { first: 0, last: 1, command: wait(0.3) },
    { first: 2, last: 2, command: { do: 'heal' } },
    { first: 3, last: 3, command: wait(5) },
    { first: 4, last: 5, command: { ...wait(3), own } },
  ]);
});

test('no wait is joined across the cut', () => {
  const waits = [1, 2, 4].map((seconds) => ({ do: 'advance', seconds }) as const);
  expect(withJoinedWaits(waits, 2).map(({ last }) => last)).toEqual([1, 2]);
});

test('a wait for a job is joined to no other', () => {
  expect(withJoinedWaits([wait(1), { ...wait(900), until: 'FINISHED' }, wait(2)])).toHaveLength(3);
});
