import { expect, it } from 'vitest';
import { excuses } from './excuses.ts';

const isExcused = excuses<[number]>({ 'it is negative': (n) => n < 0, 'it is odd': (n) => n % 2 !== 0 });

it.each([
  [2, []],
  [3, ['it is odd']],
  [-3, ['it is negative']],
])('says the first excuse that holds for %i, and no other', (n, expected) => {
  const said: string[] = [];
  const say = { exercised: () => undefined, violated: () => undefined, skipped: (reason: string) => said.push(reason) };

  expect(isExcused(say, n)).toBe(expected.length > 0);
  expect(said).toEqual(expected);
});
