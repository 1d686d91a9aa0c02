/** What a crash state may show of a key whose writes have overlapped. */
import { expect, test } from 'vitest';
import { keys } from '../workloads/keys.ts';
import { lackingIn, NOTHING_OWED, owedAfter } from './owed.ts';
import type { Sent } from './writer.ts';

const NEVER = Number.POSITIVE_INFINITY;

/** All are sent within one millisecond, and those with a successor are acknowledged in the next. */
function put(value: string, firstAfter: number): Sent {
  const acknowledgedMs = firstAfter === NEVER ? NEVER : 1;
  return { workload: keys, key: 'k', item: `k=${value}`, sentMs: 0, acknowledgedMs, firstAfter };
}

test('either of two overlapping writes may stay, as may one without an answer, but none before them', () => {
  const owed = owedAfter(NOTHING_OWED, [put('late', NEVER), put('old', 2), put('a', 4), put('b', 4)], 2, 2);
  const lacking = [['k=a'], ['k=b'], ['k=late'], ['k=old'], []].map((read) => lackingIn(read, keys, owed));
  expect(lacking).toEqual([[], [], [], ['k=b'], ['k=b']]);
});
