import { expect, test } from 'vitest';
import { waitForJob } from './jobWait.ts';

const finishedAtMs = [3_000, 10_000];

test.each([
  ['when a job enters the state', 0, 60_000, 3_000],
  ['only for a job that was not in it before', 4_000, 60_000, 10_000],
  ['at its limit if none does', 11_000, 2_500, 13_500],
])('a wait for a job ends %s', async (_, startMs, mostMs, endMs) => {
  let nowMs = startMs;
  const advance = async (ms: number): Promise<void> => {
    nowMs += ms;
  };
  const jobsIn = async () => finishedAtMs.filter((ms) => ms <= nowMs).map(String);
  await waitForJob({ advance, jobsIn }, 'FINISHED', mostMs);
  expect(nowMs).toBe(endMs);
});
