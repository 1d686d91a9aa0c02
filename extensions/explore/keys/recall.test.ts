import { describe, expect, it } from 'vitest';
import { Facts, Recall } from './recall.ts';

/** A world of two facts, and a function that asks for the second one only when the first one is above 0. */
function newWorld(most: number) {
  const facts = new Facts(2);
  const recall = new Recall<number>(facts, most);
  let evaluations = 0;
  const ask = (first: number, second: number): number => {
    facts.answers.set([first, second]);
    const known = recall.find(0);
    if (known !== undefined) return known;
    evaluations += 1;
    facts.ask(0);
    if (first > 0) facts.ask(1);
    return recall.keep(0, first > 0 ? second : -1, facts.takeAsked());
  };
  return { ask, evaluations: () => evaluations };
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

  it('forgets everything when it holds too much', () => {
    const { ask, evaluations } = newWorld(0);
    expect([ask(1, 5), ask(1, 5), ask(1, 5)]).toEqual([5, 5, 5]);
    expect(evaluations()).toBe(3);
  });
});
