import { expect, test } from 'vitest';
import { overlap } from './schedules.ts';

// Each letter is the outcome under one schedule.
test.each([
  ['chance gives both builds the same outcomes', 'abcabcabca', 'cabcabca', true],
  ["the target always takes one of the base's many outcomes", 'abcdeabcde', 'eeeeeeee', true],
  ['both builds have the same usual outcome', 'aaaaaaaaab', 'baaabaaa', true],
  ['the target always does what the base does only while it has not decided', 'aaaaaaabaa', 'bbbbbbbb', false],
  ['the builds share only the outcome in which neither has decided', 'aaaaaaabaa', 'cccbcccc', false],
])('%s', (_, base, target, isChance) => {
  expect(overlap({ base: [...base], target: [...target] })).toBe(isChance);
});
