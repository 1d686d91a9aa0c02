import { expect, test } from 'vitest';
import { settle } from '../../../model/commands/script.ts';
import { ANSWER, type State } from '../index.ts';
import { sentenceOf, valueTexts } from './sentences.ts';

test('long values keep the place where they differ', () => {
  const start = 'NORMAL, '.repeat(40);
  expect(valueTexts({ base: `${start}CLONE`, target: `${start}DECOMMISSION` })).toEqual([
    expect.stringMatching(/^\.\.\. .*CLONE$/),
    expect.stringMatching(/^\.\.\. .*DECOMMISSION$/),
  ]);
});

test('a build that lists damage after the faults have ended is said not to recover', () => {
  const stateOf = (Outcome: string): State =>
    new Map([[ANSWER, { subject: 'answer', name: ANSWER, owners: [], cells: { Outcome } }]]);
  const difference = { subject: 'answer', name: ANSWER, column: 'Outcome', base: 'done', target: 'listed' } as const;
  expect(sentenceOf(difference, { base: stateOf('done'), target: stateOf('listed') }, settle)).toBe(
    'the base recovers once all faults have ended; the target does not recover',
  );
});
