import { expect, test } from 'vitest';
import type { Command } from '../../../model/scenario.ts';
import { expectHarmless } from './refusals.ts';

test.each<[Command, string]>([
  [{ do: 'createObject', object: { kind: 'user', name: 'u1' } }, 'holds createObject of a user'],
  [{ do: 'setConfig', name: 'recover_with_empty_tablet', value: 'true' }, 'which guards data'],
  [{ do: 'restore', source: { from: 'meta', job: 1 } }, 'holds another snapshot than the last one'],
  [{ do: 'dropTable', table: 'shop.orders' }, 'only tables of its own database'],
])('%j is not done to a running system that can do others of its kind', (command, why) => {
  expect(() => expectHarmless(command, new Set([command.do]))).toThrow(why);
});
