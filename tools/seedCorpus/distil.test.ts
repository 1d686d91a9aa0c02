import { expect, test } from 'vitest';
import { testScenario } from '../../engine/testing/index.ts';
import { distil } from './distil.ts';
import type { Sample } from './search.ts';

function sample(seconds: number, ...probes: number[]): Sample {
  const commands = [{ do: 'advance', seconds }] as const;
  const scenario = testScenario(commands);
  return { scenario, hits: new Map(probes.map((probe) => [probe, 1])) };
}

test('keeps the three cheapest ways to a rare branch, and none to a common one', () => {
  const lines = [{ number: 1, digest: 7, targets: [], probe: 0, branches: [1, 2] }];
  const code = { methods: [{ file: 'Some.java', name: 'Some.method', digest: 0, lines }], others: {} };
  const samples = [
    ...Array.from({ length: 20 }, () => sample(1, 0, 1)),
    ...[40, 10, 30, 20].map((seconds) => sample(seconds, 0, 2)),
  ];
  expect(distil(code, samples)).toEqual({
    scenarios: [10, 20, 30].map((seconds) => sample(seconds).scenario),
    ways: { 'Some.method': [0, 1, 2].map((nth) => ({ line: 7, scenario: nth, step: 1, rank: nth })) },
  });
});
