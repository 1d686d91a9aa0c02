import { expect, test } from 'vitest';
import { placeText } from './watching.ts';

test('the progress line keeps its total when further random scenarios follow', () => {
  const textAt = (number: number, total: number) => placeText({ name: 'x', number, total });
  expect([textAt(22, 22), textAt(25, 22), textAt(25, Number.POSITIVE_INFINITY)]).toEqual([
    '22/22: x',
    '22/22 and 3 more while time is left: x',
    '25: x',
  ]);
});
