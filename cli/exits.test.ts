import { describe, expect, test } from 'vitest';
import { worstOf } from '../properties/questions/index.ts';
import { exitOf } from './exits.ts';

describe('exit codes', () => {
  test('follow the worst verdict', () => {
    expect(
      [[], ['pass'], ['pass', 'vacuous'], ['unknown', 'fail', 'pass']].map((each) => exitOf(worstOf(verdicts(each)))),
    ).toEqual([0, 0, 2, 1]);
  });
});

function verdicts(names: readonly string[]) {
  return (['pass', 'vacuous', 'unknown', 'fail'] as const).filter((verdict) => names.includes(verdict));
}
