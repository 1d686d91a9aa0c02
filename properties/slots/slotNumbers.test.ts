import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { newJudge, runSync } from '../../engine/index.ts';
import { createTable, during, fault, load, times, wait } from '../../model/commands/script.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../catalog.ts';

test('a slot that a clone has kept is not blamed on the tasks that then wait for it', () => {
  const profile = profiles['documented-3.4'];
  const lagging = [createTable({ buckets: 4 }), ...during('failWrites', ['b3'], load('l1'))];
  const commands = [...lagging, fault('stallClones', 'b3'), ...times(3, [wait(120_000)])];
  const scenario = { profile: profile.name, suite: 'slots', topology: plainCluster(3), commands, choices: [] };
  const judge = newJudge(propertiesOf(['slots']), profile);
  runSync(memoryAdapter(profile, mutantNamed('slot-kept-on-timeout')), scenario, judge);
  const failed = judge.failures.map(({ property }) => property);
  expect(failed).toContain('SL-4');
  expect(failed).not.toContain('SL-5');
  expect(judge.skipped.get('SL-5')?.size).toBe(1);
});
