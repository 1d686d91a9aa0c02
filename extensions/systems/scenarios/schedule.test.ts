import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { testSeed } from '../../../adapters/testing/effort.ts';
import { chanceFor } from '../../../engine/search/index.ts';
import type { Step } from './check.ts';
import { type Operation, pairOf, possiblePairs, type Repertoire, type ScheduledFault } from './repertoire.ts';
import { drawSchedule } from './schedule.ts';
import { Steering } from './steering.ts';

const operation = (name: string, more: Partial<Operation<Step>> = {}): Operation<Step> => ({
  name,
  weight: 1,
  steps: () => fc.constant([{ do: name }]),
  ...more,
});

const fault = (name: string): ScheduledFault<Step> => ({
  name,
  weight: 1,
  lasts: true,
  steps: fc.constant({ begin: [{ do: `+${name}` }], end: [{ do: `-${name}` }] }),
});

const repertoire: Repertoire<Step> = {
  length: 20,
  runs: 1,
  operations: [
    operation('common', { weight: 10 }),
    ...['p', 'q', 'r', 's'].map((name) => operation(name)),
    operation('picky', { meets: ({ name }) => name === 'a' }),
    operation('inside', { place: 'under' }),
    operation('loaded', { needsBackground: true }),
  ],
  faults: ['a', 'b', 'c', 'd', 'e'].map(fault),
  interruptions: [{ operation: 'setup', fault: 'a', weight: 1, isFirst: true, steps: fc.constant([{ do: 'setup' }]) }],
  background: { operations: [], steps: [{ do: 'load' }] },
  mostAtOnce: 2,
};

function drawn(count: number, steering?: Steering): readonly (readonly string[])[] {
  return Array.from({ length: count }, (_, nth) =>
    drawSchedule(repertoire, repertoire.length, chanceFor(testSeed, 'test', nth), steering).map((step) => step.do),
  );
}

/** Each step, with the faults that are in force once it has been taken. */
function withFaults(steps: readonly string[]): readonly (readonly [string, readonly string[]])[] {
  let inForce: readonly string[] = [];
  return steps.map((step) => {
    if (step.startsWith('+')) inForce = [...inForce, step.slice(1)];
    if (step.startsWith('-')) inForce = inForce.toSpliced(inForce.indexOf(step.slice(1)), 1);
    return [step, inForce];
  });
}

function pairsIn(scenarios: readonly (readonly string[])[]): readonly string[] {
  const met = scenarios.flatMap((steps) =>
    withFaults(steps).flatMap(([step, inForce], nth) => {
      const next = steps[nth + 1] ?? '';
      const faults = step === 'setup' ? ['a'] : [...inForce, ...(next.startsWith('+') ? [next.slice(1)] : [])];
      return faults.map((name) => pairOf(step, name));
    }),
  );
  return possiblePairs(repertoire).filter((pair) => met.includes(pair));
}

test('without steering, every possible pair comes in the end', () => {
  expect(pairsIn(drawn(500))).toEqual(possiblePairs(repertoire));
});

test('steering brings nearly all pairs within a few scenarios, which chance alone does not', () => {
  const { length } = possiblePairs(repertoire);
  expect(pairsIn(drawn(8, new Steering())).length).toBeGreaterThan(0.85 * length);
  expect(pairsIn(drawn(8)).length).toBeLessThan(0.7 * length);
});

test('a schedule keeps every restriction of its repertoire', () => {
  for (const steps of [...drawn(200), ...drawn(20, new Steering())]) {
    expect(steps.length).toBeLessThanOrEqual(repertoire.length);
    expect(steps.lastIndexOf('setup')).toBeLessThan(1);
    for (const [nth, [step, inForce]] of withFaults(steps).entries()) {
      expect(inForce.length).toBeLessThanOrEqual(repertoire.mostAtOnce);
      if (step === 'picky') expect(inForce.filter((name) => name !== 'a')).toEqual([]);
      if (step === 'inside') expect(inForce).not.toEqual([]);
      if (step === 'loaded') expect(steps.slice(0, nth)).toContain('load');
    }
  }
});

test('faults overlap, and end in either order', () => {
  const edges = drawn(300).map((steps) => steps.filter((step) => /^[+-]/.test(step)).join(''));
  expect(edges).toContainEqual(expect.stringMatching(/\+(.)\+(.)-\1-\2/));
  expect(edges).toContainEqual(expect.stringMatching(/\+(.)\+(.)-\2-\1/));
});
