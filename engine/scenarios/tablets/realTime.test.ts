import { expect, test } from 'vitest';
import { allCapabilities } from '../../../adapters/adapter.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { sample } from '../../../properties/fastCheck.ts';
import { ScenarioArbitrary } from '../../shrinking/arbitrary.ts';

const profile = profiles['starrocks-main'];
const topology = plainCluster(4);
const capabilities = new Set(allCapabilities.filter((capability) => capability !== 'virtualTime'));

test('scenarios for a system that runs happen on its cluster, wait for nothing long, and end with a look at every replica', () => {
  const options = { profile, suite: 'replication', length: 20, capabilities, topology };
  const drawn = sample(new ScenarioArbitrary(options), { seed: 1, numRuns: 30 });
  expect(drawn.every((scenario) => scenario.topology === topology)).toBe(true);
  const settled = drawn.filter(({ commands }) => commands.at(-1)?.do === 'readReplica');
  expect(settled.length).toBeGreaterThan(5);
  for (const { commands } of drawn) {
    const beforeSettling = commands.slice(0, commands.findLastIndex((command) => command.do === 'heal') + 1);
    const waits = beforeSettling.flatMap((command) => (command.do === 'advance' ? [command.seconds] : []));
    expect(Math.max(0, ...waits)).toBeLessThanOrEqual(60);
    expect(commands.some((command) => command.do === 'createTable' && command.rowBytes !== undefined)).toBe(false);
  }
});
