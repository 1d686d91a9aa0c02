import { expect, test } from 'vitest';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { lookingAhead } from './ahead.ts';
import { shrinking } from './shrink.ts';

const loads = Array.from({ length: 12 }, (_, nth): Command[] => [
  { do: 'load', load: `l${nth}`, table: 't1', partitions: ['p1'] },
  { do: 'query', table: 't1' },
]);
const scenario: Scenario = {
  profile: 'documented-3.4',
  suite: 'replication',
  topology: plainCluster(3),
  commands: [
    { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 },
    ...loads.flat(),
    { do: 'advance', seconds: 5 },
  ],
  choices: [],
};

/** Fails with two loads and a query after them. */
function fails({ commands }: Scenario): boolean {
  const kinds = commands.map((command) => command.do);
  const second = kinds.indexOf('load', kinds.indexOf('load') + 1);
  return second > 0 && kinds.indexOf('query', second) > 0;
}

function shrunkOneByOne(): { readonly best: Scenario; readonly tried: number } {
  const conversation = shrinking(scenario);
  let [best, tried] = [scenario, 0];
  for (let turn = conversation.next(); turn.done !== true; tried += 1) {
    if (fails(turn.value)) best = turn.value;
    turn = conversation.next(fails(turn.value));
  }
  return { best, tried };
}

test.each([1, 2, 3, 7])('%i at a time find what one by one finds', { tags: 'long' }, (most) => {
  const one = shrunkOneByOne();
  const ahead = lookingAhead(scenario);
  let [best, rounds] = [scenario, 0];
  for (let candidates = ahead.next(most); candidates.length > 0; candidates = ahead.next(most)) {
    best = candidates.find(fails) ?? best;
    ahead.answer(candidates.map(fails));
    rounds += 1;
  }
  expect(best).toEqual(one.best);
  if (most === 1) expect(rounds).toBe(one.tried);
  else expect(rounds).toBeLessThan(one.tried);
});
