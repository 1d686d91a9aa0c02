import { expect, test } from 'vitest';
import { emptyResult } from '../../engine/search/index.ts';
import { withIds } from './releasedShards.ts';

const record = { target: 'system:store.ts', seed: 1, properties: [], notChecked: [] };

test.each([
  ['the run ended first (see --time)', { obstacleId: 'out-of-time' }],
  ['there was no time for this extra scenario', { obstacleId: 'extra-not-run' }],
  ['its fixed cases did not bring that about', { obstacleId: 'not-brought-about' }],
  ['DU-1 failed before the case had ended', { obstacleId: 'failed-first', failedProperty: 'DU-1' }],
  ['a node has not rejoined', {}],
])('a released shard that says "%s" is understood', (obstacle, ids) => {
  const goal = { name: 'a crash', situation: 'a node was down', decides: ['DU-1'], obstacle };
  const { goals } = withIds({ ...record, result: { ...emptyResult(), goals: [goal] } }).result;
  expect(goals).toEqual([{ ...goal, ...ids, caseId: 'a crash', situationId: goal.situation }]);
});

test('the usual limits of a released shard are no gaps of its run', () => {
  const stored = {
    ...record,
    notTried: ['power', 'clocks'],
    usualLimits: ['clocks'],
    result: emptyResult<never, never>(),
  };
  expect(withIds(stored)).toMatchObject({ notTried: ['power'], usualLimits: ['clocks'] });
});
