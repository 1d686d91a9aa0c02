import { expect, test } from 'vitest';
import { testSeed } from '../../../../adapters/testing/effort.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import { memoryCluster } from '../../testing/memoryCluster.ts';
import { crash } from '../faults/crash.ts';
import type { Fault } from '../faults/fault.ts';
import { faults } from '../faults/index.ts';
import { racingFaults } from './races.ts';

function drawn(offered: readonly Fault[]): string[][] {
  return racingFaults({ ...memoryCluster(), isSimulated: true }, offered, 3)
    .flatMap(({ steps }) => sample(steps, { seed: testSeed, numRuns: 50 }))
    .map(({ begin, end }) => [...begin, ...end].map((step) => step.do));
}

test('only the faults that are offered are drawn', () => {
  expect(new Set(drawn([crash]).flat())).toEqual(new Set(['crash-loop', 'wait']));
});

test('a crash loop runs under several faults, which end with it', () => {
  expect(drawn(faults)).toContainEqual(['partition', 'reset', 'crash-loop', 'reconnect', 'end-resets']);
});

test('a real system gets none', () => {
  expect(racingFaults(memoryCluster(), faults, 3)).toEqual([]);
});
