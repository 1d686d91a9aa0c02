import { expect, test } from 'vitest';
import { tabletproof } from '../testing/judging.ts';

test.each([
  ['cluster:output', ['--nemesis', 'partition'], 'no fault partition; it has: power, disk-full, all, none'],
  ['frontend:output/fe', ['--nemesis', 'disk-full'], 'it has: power, all, none'],
  ['cluster:output', ['--nemesis', 'power', '--property', 'DU-1'], 'only CP-1, CP-2, CP-3, CP-4'],
  ['memory', ['--nemesis', 'power'], 'no effect on this target'],
])('%s refuses %j before it starts', async (target, flags, message) => {
  expect(await tabletproof(['certify', '--target', target, ...flags])).toMatchObject({
    code: 64,
    err: expect.stringContaining(message),
  });
});
