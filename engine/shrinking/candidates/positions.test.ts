import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { profiles } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { testScenario } from '../../testing/index.ts';
import { runDetailsOf } from '../../testing/runDetails.ts';
import { ScenarioArbitrary } from '../arbitrary.ts';
import { Position } from './positions.ts';
import { shrinking } from './shrink.ts';

const loads = Array.from({ length: 12 }, (_, nth): Command[] => [
  { do: 'load', load: `l${nth}`, table: 't1', partitions: ['p1'] },
  { do: 'query', table: 't1' },
]);
const scenario = testScenario([
  { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 },
  ...loads.flat(),
  { do: 'advance', seconds: 5 },
]);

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

test('looking ahead changes nothing of what is found', { tags: 'long' }, () => {
  let best = new Position(scenario);
  for (let better: Position | undefined = best; better !== undefined;) {
    best = better;
    const candidates: Generator<Position> = best.candidates();
    better = undefined;
    for (const turn of candidates) {
      if (!fails(turn.scenario)) continue;
      better = turn;
      candidates.next();
      break;
    }
  }
  expect(best.scenario).toEqual(shrunkOneByOne().best);
});

test('fast-check tries what a campaign tries, and replays it by its path', { tags: 'long' }, async () => {
  const options = { profile: profiles['documented-3.4'], suite: 'replication', length: 1, capabilities: new Set([]) };
  let tried = -1;
  const property = fc.property(new ScenarioArbitrary({ ...options, keepsSense: true }, () => scenario), (each) => {
    tried += 1;
    return !fails(each);
  });
  const { counterexample, counterexamplePath, seed } = await runDetailsOf(property);
  expect({ best: counterexample?.[0], tried }).toEqual(shrunkOneByOne());
  const replayed = await runDetailsOf(property, { seed, path: counterexamplePath ?? '', endOnFailure: true });
  expect(replayed.counterexample).toEqual(counterexample);
});
