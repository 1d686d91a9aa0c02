import { expect, test } from 'vitest';
import { definedKinds } from './definitions.ts';
import { allKinds } from './kinds.ts';

test('every command that is defined is listed once', () => {
  expect([...allKinds].sort()).toEqual([...definedKinds].sort());
});
