import { expect, test } from 'vitest';
import { createTable, load, wait } from '../../model/commands/script.ts';
import type { Outcome } from '../../model/scenario.ts';
import { testScenario } from '../testing/index.ts';
import { harmOf } from './harm.ts';

test('refusals are an outage only if a property has objected to one', () => {
  const commands = [createTable(), load('l1'), wait(9000), load('l2')];
  const refused: Outcome = { kind: 'refused', message: 'no quorum' };
  const steps = commands.map((command, nth) => ({
    command,
    outcome: command.do === 'load' ? refused : { kind: 'done' as const },
    nowMs: nth < 2 ? 0 : 9000,
  }));
  expect(harmOf(testScenario(commands), steps, [1]).outageMs).toBe(9000);
  expect(harmOf(testScenario(commands), steps, [2]).outageMs).toBe(0);
});
