import { expect, test } from 'vitest';
import { busyProcesses, copiesAtOnce } from './copies.ts';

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

test.each([
  ['work that has just ended', '12.00 9.00 5.00 1/210 4711', 1],
  ['work that goes on', '12.00 9.00 5.00 15/210 4711', 12],
  ['a system without that file', '', 12],
])('an average load of 12 is corrected for %s', (_, text, busy) => {
  expect(busyProcesses(12, text)).toBe(busy);
});
