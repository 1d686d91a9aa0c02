import { expect, test } from 'vitest';
import { newLedger } from '../../model/history/ledger.ts';
import { areNone, inForce } from './faults.ts';

// `areNone` spells the faults out for speed, so it must be held to the list.
test.each([...inForce(newLedger()).keys()])('lasting fault %i counts as a fault', (nth) => {
  const ledger = newLedger();
  expect(areNone(ledger)).toBe(true);
  inForce(ledger)[nth]?.add('b1');
  expect(areNone(ledger)).toBe(false);
});
