import { expect, test } from 'vitest';
import type { Observation, Sighting } from '../adapter.ts';
import { wholeOf } from './parts.ts';
import { newMemory } from './remember.ts';

const indices = new Map([
  ['7', 0],
  ['8', 1],
]);
const seen = (more: Partial<Observation>): Observation => ({ ...newMemory().observation, indices, ...more });
const cloned = (tabletId: string): Sighting => ({ saw: 'cloned', tabletId, backendId: '1' });

test('a whole wait has the news of its parts once, in the order of the tablets', () => {
  const [old, first, second] = [[cloned('7')], [cloned('8')], [cloned('7')]];
  const interim = [old, first, first].map((witnessed) => seen({ witnessed, touched: [1] }));
  const whole = wholeOf(seen({ witnessed: old }), interim, seen({ witnessed: second, touched: [0] }));
  expect(whole).toMatchObject({ touched: [0, 1], witnessed: [...second, ...first] });
});

test('without news it has the same list as the observation before it', () => {
  const before = seen({ witnessed: [cloned('7')] });
  expect(wholeOf(before, [before], before).witnessed).toBe(before.witnessed);
});
