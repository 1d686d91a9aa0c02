import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sample, sampleWithoutRunner } from './fastCheck.ts';

test.each([
  { seed: 1, numRuns: 120 },
  { seed: -7, numRuns: 20, skipped: 5 },
  { seed: 2 ** 40 + 3, numRuns: 20, skipped: 3, unbiased: true },
])('the sample for fast-check 5 is that of earlier releases: %j', (sampling) => {
  const lists = fc.array(fc.integer());
  expect(sampleWithoutRunner(lists, sampling)).toEqual(sample(lists, sampling));
});
