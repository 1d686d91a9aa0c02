import { describe, expect, test } from 'vitest';
import { closest, didYouMean, someOf } from './closest.ts';

describe('closest', () => {
  test.each([
    ['crashBackends', 'crashBackend'],
    ['LOAD', 'load'],
    ['lod', 'load'],
    ['x', undefined],
    ['something else', undefined],
    ['', undefined],
  ])('%j means %j', (word, meant) => expect(closest(word, ['load', 'crashBackend'])).toBe(meant));
});

test.each([
  ['slot-kept', ' (did you mean slot-kept-on-cancel or slot-kept-on-timeout?)'],
  ['slotKeptOnTimeout', ' (did you mean slot-kept-on-timeout?)'],
  ['loud', ' (did you mean load?)'],
  ['at', ''],
])('for %j the hint is %j', (word, hint) => {
  expect(didYouMean(word, ['load', 'slot-kept-on-cancel', 'slot-kept-on-timeout', 'late'])).toBe(hint);
});

test('of many names only some are listed', () => {
  expect(someOf(['a', 'b'], 'are there')).toBe('a, b');
  expect(someOf([...'abcdefghijklmnop'], 'are there')).toBe('a, b, c, ... (all 16 are there)');
});
