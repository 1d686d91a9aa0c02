import type { Flaw } from '../../model/util/flaw.ts';
import { TargetError } from '../adapter.ts';

/** The error for an answer of the user's code that has a wrong form. */
export function misfit(name: string, { pointer, found, expected }: Flaw): TargetError {
  return new TargetError(
    'nonsense',
    `the answer of ${name} has a wrong form at ${pointer}: ${found}. Expected ${expected}.`,
  );
}
