import { expect, test } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { propertiesOf } from '../catalog.ts';
import { runCampaign } from './campaign.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);

/** Runs a campaign as on a running cluster, and tells which commands were sent while another scenario was open. */
async function sharedIn(runs: number): Promise<readonly Command[]> {
  const shared: Command[] = [];
  let open = 0;
  const adapter: AsyncAdapter = {
    ...reference,
    mode: 'async',
    topology: plainCluster(3),
    capabilities: new Set(['createTable', 'load', 'advance', 'crashBackend', 'setConfig', 'heal']),
    law: async (call) => reference.law(call),
    close: async () => undefined,
    open: async (topology) => {
      const session = reference.open(topology);
      open += 1;
      return {
        apply: async (command, choices) => {
          if (open > 1) shared.push(command);
          return session.apply(command, choices);
        },
        observe: async () => session.observe(),
        close: async () => {
          open -= 1;
        },
      };
    },
  };
  const suites = ['replication'] as const;
  const properties = propertiesOf(suites).filter(({ id }) => id === 'RF-2');
  const drawing = { seed: 1, runs, length: 5, timeLimitMs: undefined, shrinkExecutions: 0 };
  const result = await runCampaign({ adapter, reference, profile, suites, properties, ...drawing });
  expect(result.runs).toBe(runs);
  return shared;
}

test('faults and settings never meet another scenario', { tags: 'long' }, async () => {
  const kinds = new Set((await sharedIn(110)).map((command) => command.do));
  expect([...kinds].sort()).toEqual(['advance', 'createTable', 'load']);
});

test('a campaign of few runs gives each of them the whole cluster', async () => {
  expect(await sharedIn(10)).toEqual([]);
});
