import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newJudge } from '../../engine/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { cases } from './cases.ts';
import type { Property, Say, Step } from './property.ts';

const profile = profiles['documented-3.4'];
const seen = memoryAdapter(profile).open(plainCluster(1)).observe();

type Speech = (say: Say) => void;
const count: Speech = (say) => say.exercised();
const excuse: Speech = (say) => say.skipped?.('it may be so');
const object: Speech = (say) => say.violated('wrong', 'it is wrong');

function inLoop(...rounds: readonly (readonly Speech[])[]): Speech {
  return (say) => {
    for (const round of cases(say, rounds)) for (const speak of round) speak(say);
  };
}

test.each<[string, readonly (readonly Speech[])[], number]>([
  ['an excuse cancels a count before it', [[count, excuse]], 0],
  ['an excuse cancels a count after it', [[excuse, count]], 0],
  ['a case with a violation counts', [[count, excuse, object]], 1],
  ['other steps keep their counts', [[count], [count, excuse], [count]], 2],
  ['other rounds of a loop keep theirs', [[inLoop([count], [count, excuse], [count]), excuse]], 2],
])('%s', (_, steps, expected) => {
  const property: Property = {
    ...{ id: 'X-1', title: 'it speaks', clauses: [], level: 'must', suite: 'replication', needs: [] },
    form: 'outcome',
    on: ['heal'],
    judge: ({ index }: Step, say: Say) => {
      for (const speak of steps[index] ?? []) speak(say);
    },
  };
  const judge = newJudge([property], profile);

  for (const _step of steps) judge.feed({ do: 'heal' }, { kind: 'done' }, seen, seen);

  expect([...judge.exercised]).toEqual([expected]);
  expect(judge.skipped.get('X-1')?.has('it may be so')).toBe(true);
});
