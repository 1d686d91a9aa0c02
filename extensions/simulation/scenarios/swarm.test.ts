import { expect, test } from 'vitest';
import { allCapabilities } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { seeded } from '../../../engine/scenarios/seeded.ts';
import { swarm } from '../../../engine/scenarios/swarm/swarm.ts';
import { profiles } from '../../../model/profile.ts';

const profile = profiles['documented-3.4'];
const capabilities = new Set(allCapabilities.filter((each) => each !== 'changeLeader'));
const options = { profile, capabilities, suite: 'replication,operations,balancing', length: 40 };
const scenarios = Array.from({ length: 20 }, (_, turn) => swarm(options, seeded(turn), turn));

test('scenarios keep to the length, and to what the target can do', () => {
  for (const { commands } of scenarios) {
    expect(commands.length).toBeLessThanOrEqual(40);
    expect(commands).not.toContainEqual({ do: 'changeLeader' });
  }
});

test('some loads fail, but most find a cluster that works', { tags: 'long' }, () => {
  const outcomes = scenarios.flatMap(({ topology, commands }) => {
    const session = memoryAdapter(profile).open(topology);
    return commands.map((command) => session.apply(command, []).kind).filter((_, nth) => commands[nth]?.do === 'load');
  });
  const share = outcomes.filter((kind) => kind === 'loaded').length / outcomes.length;
  expect(share).toBeGreaterThan(0.5);
  expect(share).toBeLessThan(1);
});
