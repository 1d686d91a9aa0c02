import { expect, test } from 'vitest';
import { restoreFrom } from './restoreArguments.ts';

test('unknown members of a restore are dropped', () => {
  const given = { do: 'heal', key: 'secret', source: { from: 'meta', key: 'secret' } };
  expect(restoreFrom(JSON.stringify(given))).toEqual({ do: 'restore', source: { from: 'meta' } });
});

test('a wrong value is located, and not repeated', () => {
  expect(() => restoreFrom('{"source":{"from":"secret"}}')).toThrow(
    /used: at \/source\/from, expected one of snapshot, meta\.$/,
  );
});
