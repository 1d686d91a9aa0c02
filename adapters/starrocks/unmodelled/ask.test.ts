import { expect, test } from 'vitest';
import type { Wire } from '../connection/wire.ts';
import { askAny } from './ask.ts';

/** Refuses each statement but `taken`, with its own text. */
const wire: Wire = {
  ask: async (sql) =>
    sql === 'taken' ? { kind: 'rows', columns: [], rows: [] } : { kind: 'error', errno: 1064, message: sql },
  isOpen: () => true,
  close: () => {},
};

test('the error of a statement is not hidden by that of its alternative', async () => {
  expect(await askAny(wire, ['wrong form', 'taken'])).toEqual({ kind: 'done' });
  expect(await askAny(wire, ['creation timed out', 'wrong form'])).toEqual({
    kind: 'refused',
    message: 'creation timed out; in another form: wrong form',
  });
});
