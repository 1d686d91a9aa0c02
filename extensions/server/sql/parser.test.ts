import { expect, test } from 'vitest';
import { checkGrammar } from './parser.ts';

test('the grammar is unambiguous', { tags: 'long' }, () => {
  expect(checkGrammar).not.toThrow();
});
