import { expect, test } from 'vitest';
import { testSeed } from '../../../../adapters/testing/effort.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import { memoryCluster } from '../../testing/memoryCluster.ts';
import { crash } from '../faults/crash.ts';
import type { Fault } from '../faults/fault.ts';
import { faults } from '../faults/index.ts';
import { turbulence } from './turbulence.ts';

function drawn(offered: readonly Fault[], length: number): string[][] {
  const scenarios = sample(turbulence(memoryCluster(), offered, length), { seed: testSeed, numRuns: 100 });
  return scenarios.map((steps) => steps.map((step) => step.do));
}

test('only the faults that are offered are drawn', () => {
  expect(new Set(drawn([crash], 10).flat())).toEqual(new Set(['startWriters', 'crash-loop', 'stop', 'wait']));
});

test('several faults overlap, within the length', () => {
  expect(drawn(faults, 10)).toContainEqual(['startWriters', 'partition', 'reset', 'crash-loop']);
  expect(Math.max(...drawn(faults, 2).map(({ length }) => length))).toBe(3);
});
