import { expect, test } from 'vitest';
import { simulationTable } from './simulation.ts';

test('the warm rate leaves out the start, and the ratio to real processes is by the clock', () => {
  const cost = (scenarios: number, wallS: number, processorS: number) => ({ scenarios, wallS, processorS, peakMb: 1 });
  const table = simulationTable({ short: cost(100, 10, 20), long: cost(1000, 25, 50), real: cost(10, 100, 1) });
  expect(table).toContain('20.0 scenarios in a processor second, and 30.0 once warm\n400 times the rate');
});
