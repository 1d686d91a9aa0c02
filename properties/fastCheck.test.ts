import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Sampling, sample } from './fastCheck.ts';

test.each<Sampling>([
  { seed: 1, numRuns: 120 },
  { seed: -7, numRuns: 20, skipped: 5 },
  { seed: 2 ** 40 + 3, numRuns: 20, skipped: 3, unbiased: true },
])('a sample has the values that fast-check would try: %j', async (sampling) => {
  const { seed, numRuns, skipped = 0, unbiased = false } = sampling;
  const lists = fc.array(fc.integer());
  const tried = await fc.sample(lists, { seed, numRuns: skipped + numRuns, plugins: unbiased ? [fc.unbiased()] : [] });
  expect(sample(lists, sampling)).toEqual(tried.slice(skipped));
});

test('each property is awaited, or its test would pass without it', () => {
  const search = ['grep', '--line-number', '--extended-regexp', '^ *fc\\.assert\\(', '--', ':/*.ts', ':/*.md'];
  const { status, stdout } = spawnSync('git', search, { cwd: import.meta.dirname, encoding: 'utf8' });
  // Only this exit code says that git has searched, and has found nothing.
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
});
