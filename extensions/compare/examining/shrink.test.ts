import { expect, test } from 'vitest';
import { GoneError, TargetError } from '../../../adapters/adapter.ts';
import { shrinkingInSteps } from '../../../engine/shrinking/candidates/stepped.ts';
import { createTable, load, wait } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { shrunk } from './shrink.ts';

const [topology, commands] = [plainCluster(3), [createTable(), wait(1_000), load('l1')]];
const start: Scenario = { profile: 'documented-3.4', suite: 'replication', topology, commands, choices: [] };

/** Shrinks toward the load, on a build that fails so on a smaller cluster. */
function shrunkDespite(error: Error) {
  const show = async (scenario: Scenario) => {
    if (scenario.topology.backends.length < 3) throw error;
    return scenario.commands.some((each) => each.do === 'load') ? { scenario } : undefined;
  };
  return shrunk({ scenario: start }, show, {
    strategy: shrinkingInSteps,
    executions: 99,
    endMs: Number.POSITIVE_INFINITY,
  });
}

test('a finding outlasts a candidate that a build cannot run', async () => {
  const { scenario } = await shrunkDespite(new TargetError('unable', 'no such cluster'));
  expect(scenario).toMatchObject({ topology, commands: [{ do: 'load' }] });
});

test('shrinking ends when a build has ended', async () => {
  await expect(shrunkDespite(new GoneError('ended'))).rejects.toThrow('ended');
});
