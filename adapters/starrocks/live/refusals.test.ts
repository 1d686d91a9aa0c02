import { expect, test } from 'vitest';
import type { Command } from '../../../model/scenario.ts';
import { expectHarmless, lastingRefusalOf, refusalOf } from './refusals.ts';

test.each<[Command, string]>([
  [{ do: 'createObject', object: { kind: 'user', name: 'u1' } }, 'holds createObject of a user'],
  [{ do: 'setConfig', name: 'recover_with_empty_tablet', value: 'true' }, 'which guards data'],
  [{ do: 'restore', source: { from: 'meta', job: 1 } }, 'holds another snapshot than the last one'],
  [{ do: 'dropTable', table: 'shop.orders' }, 'only tables of its own database'],
])('%j is not done to a running system that can do others of its kind', (command, why) => {
  expect(() => expectHarmless(command, new Set([command.do]))).toThrow(why);
});

test('an action that cannot be undone is refused on a lasting cluster, but not in the simulation', () => {
  const drop = { do: 'unmodelled', action: 'dropPartition', table: 't1' } as const;
  expect([refusalOf(drop), lastingRefusalOf(drop)]).toEqual([undefined, expect.stringContaining('dropPartition')]);
});
