import { expect, test } from 'vitest';
import { beginStep, departs, mutate } from './probe.ts';

function stepOf(mutant: number, passes: number): void {
  mutate(mutant);
  beginStep();
  for (let left = passes; left > 0; left -= 1) departs(0);
}

test('a mutant may take as long as the longest step of the source, but not far longer', { tags: 'long' }, () => {
  stepOf(-1, 6_000_000);
  expect(() => stepOf(1, 6_000_000)).not.toThrow();
  expect(() => stepOf(1, 30_000_000)).toThrow('a step never ends');
});
