import { expect, test } from 'vitest';
import { plainCluster } from '../../../../model/plainCluster.ts';
import type { Command } from '../../../../model/scenario.ts';
import { testScenario } from '../../../testing/index.ts';
import { fewerKinds } from './fewerKinds.ts';

test('a rare fault is left out as a whole, or becomes a common one', () => {
  const commands = [true, false].map((on): Command => ({ do: 'stallClones', backend: 'b1', on }));
  const scenario = testScenario(commands, { topology: plainCluster(1) });
  expect([...fewerKinds(scenario)].map((each) => each.commands.map((command) => command.do))).toEqual([
    [],
    ['failWrites', 'failWrites'],
    ['crashBackend', 'restartBackend'],
  ]);
});
