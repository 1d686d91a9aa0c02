import { expect, test } from 'vitest';
import { copiesAtOnce } from './copies.ts';

test.each([
  [1, 2, 0, 3],
  [12, 8, 0, 2],
  [40, 8, 0, 1],
  [1, 1, 0.5, 2],
  [1, 2, 4, 2],
  [1, 2, 7, 1],
])('%d services on %d processors with a load of %d each get %d copies', (services, usable, load, copies) => {
  expect(copiesAtOnce(services, { usable, load })).toBe(copies);
});
