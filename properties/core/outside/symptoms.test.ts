import { expect, test } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { createTable, decommission, setting, wait } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { ofViews } from './symptoms.ts';

function symptomsAfter(commands: readonly Command[]): readonly string[] {
  const session = memoryAdapter(profiles['documented-3.4']).open(plainCluster(4));
  const steps = commands.map((command) => {
    const [before, outcome] = [session.observe(), session.apply(command, [])];
    return { command, outcome, before, after: session.observe() };
  });
  const unused = () => Promise.reject(new Error('views need no command'));
  return ofViews({ steps, seen: session.observe(), play: unused, waitUntil: unused }).map(({ kind }) => kind);
}

test('a backend that is told to stay has ended its decommission when it is empty', () => {
  const leaving = [setting('drop_backend_after_decommission', false), createTable({ buckets: 4 }), decommission('b1')];
  expect(symptomsAfter(leaving)).toContain('decommission');
  expect(symptomsAfter([...leaving, wait(3_600_000)])).toEqual([]);
});
