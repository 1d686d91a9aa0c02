import { expect, it } from 'vitest';
import type { SearchResult } from '../../extensions/explore/index.ts';
import { profiles } from '../../model/profile.ts';
import { searchAll, threadsFor } from './jobs.ts';
import type { SearchOrder } from './order.ts';

const profile = profiles['documented-3.4'];

function orderOf(scope: string, mutant?: string): SearchOrder {
  return { scope, profile, behaviour: profile, mutant, maxStates: 120 };
}

/** Everything but the time that it took. */
function found(results: readonly SearchResult[]): readonly Omit<SearchResult, 'elapsedMs'>[] {
  return results.map(({ elapsedMs, ...result }) => result);
}

it('finds the same with one thread and with several', { tags: 'long' }, async () => {
  const orders = [
    orderOf('slots', 'slots-of-gone-paths-stay'),
    orderOf('off-race', 'dropped-volume-poisons'),
    orderOf('repair'),
  ];
  const depths = new Set<string>();
  const alone = await searchAll(orders, 1, () => undefined);
  const together = await searchAll(orders, 2, (scope) => depths.add(scope));
  expect(found(together)).toEqual(found(alone));
  expect(together.map(({ violations }) => violations.length > 0)).toEqual([true, true, false]);
  expect([...depths].sort()).toEqual(['off-race', 'repair', 'slots']);
});

it('says what went wrong in a thread', { tags: 'long' }, async () => {
  const orders = [orderOf('repair'), orderOf('nowhere')];
  await expect(searchAll(orders, 2, () => undefined)).rejects.toThrow(/unknown scope 'nowhere'/);
});

it('starts threads for large scopes only, and no more than there are scopes', () => {
  const whole = { ...orderOf('balance'), maxStates: 500_000 };
  expect(threadsFor([whole, { ...whole, scope: 'repair' }], 8)).toBe(2);
  expect(threadsFor([orderOf('balance'), orderOf('repair')], 8)).toBe(1);
});
