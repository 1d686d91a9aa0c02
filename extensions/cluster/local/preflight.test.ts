import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { expectMemory, releaseIn, whyLacking } from './preflight.ts';

test('a missing program is named with its package', () => {
  const path = dirname(process.execPath);
  expect(whyLacking({ node: 'nodejs' }, path)).toBeUndefined();
  expect(whyLacking({ node: 'nodejs', 'no-nft': 'nftables' }, path)).toBe('needs no-nft: install nftables');
});

test('memory that holds one frontend is refused for three', () => {
  expectMemory({ frontends: 1, backends: 4 }, 6 * 2 ** 30);
  expect(() => expectMemory({ frontends: 3, backends: 4 }, 6 * 2 ** 30)).toThrow(/7 nodes needs .* only 6 GiB is free/);
});

test('a folder that is no release is refused with what it lacks', () => {
  expect(() => releaseIn(import.meta.dirname)).toThrow('has no readable fe/bin/start_fe.sh: name an unpacked release');
});
