import { expect, test } from 'vitest';
import type { Trail } from '../../../../adapters/adapter.ts';
import { samePlace } from './otherWindows.ts';

const pointAt = (lock: string) => ({ method: 'Store.add', lock, edge: 'takes' }) as const;

/** Work that takes a lock for each letter. */
function taking(letters: string): Trail {
  const passages = [...letters].map((lock, at) => {
    const skip = letters.slice(0, at).split(lock).length - 1;
    return { point: pointAt(lock), step: 1, skip, line: 0, isGuarded: false };
  });
  return { isCall: false, passages };
}

test.each([
  ['a new lock', 'abXcd', 0, 'abcd', 'b0 c0'],
  ['a lock that has replaced another', 'abXcd', 0, 'abYcd', 'b0 Y0 c0'],
  ['a lock that is taken once more', 'XabXcX', 1, 'abXcX', 'b0 X0 c0'],
  ['a new lock in the second round of a loop', 'aXbaXb', 1, 'abab', 'a1 b1'],
])('the other build is held around the place of %s', (_, own, skip, other, expected) => {
  const same = samePlace({ do: 'pause', ...pointAt('X'), skip, seconds: 1 }, [taking(own)], [taking(other)]);
  expect(same.map((each) => `${each.point.lock}${each.skip}`).join(' ')).toBe(expected);
});
