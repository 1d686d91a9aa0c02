import { expect, test } from 'vitest';
import type { Observation } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { overriding } from '../../adapters/testing/doubles.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { replicationProperties } from '../../properties/suites.ts';
import { executeScenario } from '../running/execute.ts';

const profile = profiles['documented-3.4'];
const topology = plainCluster(4);
const commands: readonly Command[] = [
  { do: 'setConfig', name: 'tablet_sched_max_scheduling_tablets', value: '10' },
  { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 2 },
  { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
  ...['b1', 'b2'].map(
    (backend): Command => ({ do: 'setReplicaStatus', table: 't1', partition: 'p1', bucket: 1, backend, status: 'bad' }),
  ),
  ...Array.from({ length: 10 }, (): Command => ({ do: 'advance', seconds: 20 })),
];
const scenario: Scenario = { profile: profile.name, suite: 'replication', topology, commands, choices: [] };

/** What fails on a system that forgets tablets, where others have so many replicas on each backend. */
async function failuresAmong(foreignReplicas: number): Promise<readonly string[]> {
  const adapter = memoryAdapter(profile, mutantNamed('checker-skips-tablets'));
  const among = overriding(adapter, (session) => {
    const observe = (): Observation => {
      const seen = session.observe();
      return { ...seen, backends: seen.backends.map((backend) => ({ ...backend, foreignReplicas })) };
    };
    return { observe };
  });
  const { failures } = await executeScenario(among, scenario, replicationProperties, profile);
  return failures.map(({ property, kind }) => `${property} (${kind})`);
}

test('a tablet may have to wait while the queue can be full of the tasks of others, and only then', async () => {
  expect(await failuresAmong(0)).toContain('CK-1 (never queued)');
  expect(await failuresAmong(2)).toContain('CK-1 (never queued)');
  expect(await failuresAmong(30)).toEqual([]);
});
