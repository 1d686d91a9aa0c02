import { expect, test } from 'vitest';
import { Journals } from './journals.ts';

const first = { name: 's1', feJournalId: 2 };

/** A cluster that has a snapshot, was restored from it, and has made another one at this id. */
function forked(feJournalId: number): Journals {
  const journals = new Journals();
  journals.noteSnapshots([first]);
  journals.keep('a\nb\nc\nd\n');
  journals.inheritedAt(2, true);
  journals.noteSnapshots([first, { name: 's2', feJournalId }]);
  journals.keep('a\nb\nx\n');
  return journals;
}

test('a restore gets the journal of the process that made its snapshot, unless that is in doubt', () => {
  expect(forked(3).inheritedAt(2, true)).toBe('a\nb\nc\nd\n');
  expect(forked(3).inheritedAt(3, true)).toBe('a\nb\nx\n');
  expect(forked(3).inheritedAt(1, true)).toBeUndefined();
  expect(forked(2).inheritedAt(2, true)).toBeUndefined();
});

test('a restart gets the last journal only if it has begun at its end', () => {
  expect(forked(3).inheritedAt(3, false)).toBe('a\nb\nx\n');
  expect(forked(3).inheritedAt(2, false)).toBeUndefined();
});
