import { describe, expect, it } from 'vitest';
import { type Asked, viewParts } from './asking.ts';
import { mix, newFingerprint } from './fingerprint.ts';
import { newRecall } from './recall.ts';

/** A world of two facts, and a function that asks for the second one only when the first one is above 0. */
function newWorld(most: number) {
  const facts = { first: 0, second: 0 };
  const forgotten: number[] = [];
  let evaluations = 0;
  const recall = newRecall<number>(
    {
      mixAnswers: (print, { viewParts: asked }) => {
        if ((asked & 1) !== 0) mix(print, facts.first);
        if ((asked & 2) !== 0) mix(print, facts.second);
      },
    },
    most,
    (value) => forgotten.push(value),
  );
  const ask = (first: number, second: number): number => {
    Object.assign(facts, { first, second });
    const known = recall.find(0, newFingerprint());
    if (known !== undefined) return known;
    evaluations += 1;
    const asked: Asked = { viewParts: first > 0 ? 3 : 1, ledger: 0 };
    const value = first > 0 ? second : -1;
    recall.keep(value, asked);
    return value;
  };
  return { ask, recall, forgotten, evaluations: () => evaluations };
}

describe('recall', () => {
  it('knows a result wherever all that was asked for it is the same', () => {
    const { ask, evaluations } = newWorld(100);
    expect([ask(0, 1), ask(0, 2), ask(0, 3)]).toEqual([-1, -1, -1]);
    expect(evaluations()).toBe(1);
  });

  it('asks for more once anybody has asked for more', () => {
    const { ask } = newWorld(100);
    expect([ask(0, 1), ask(1, 7), ask(1, 8), ask(0, 9), ask(1, 7)]).toEqual([-1, 7, 8, -1, 7]);
  });

  it('forgets everything when it holds too much, and tells so', () => {
    const { ask, forgotten, evaluations } = newWorld(0);
    expect([ask(1, 5), ask(1, 5), ask(1, 5)]).toEqual([5, 5, 5]);
    expect([evaluations(), forgotten]).toEqual([3, [5, 5]]);
  });

  it('has room for all questions in one number', () => {
    expect(Math.max(...Object.values(viewParts))).toBeLessThan(31);
  });
});
