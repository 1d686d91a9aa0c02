import { expect, test } from 'vitest';
import { allCapabilities } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { propertiesOf } from '../../catalog.ts';
import { executeScenario } from '../execute.ts';
import { drawFaultless } from './faultless.ts';
import { drawEpisodes } from './liveEpisodes.ts';
import { seeded } from './seeded.ts';

const untuned = profiles['starrocks-main'];
const short = { checkerIntervalMs: 1_000, repairDelayMs: 1_000, cloneTimeoutMinMs: 20_000, priorityAgingMs: 10_000 };
const profile = { ...untuned, ...short };
const suites = ['replication', 'operations', 'balancing'] as const;
const capabilities = new Set(allCapabilities.filter((capability) => capability !== 'virtualTime'));
const options = { profile, suite: suites.join(), length: 150, capabilities, topology: plainCluster(4) };

test('episodes exercise what walks seldom reach, and accuse the reference of nothing', { tags: 'long' }, async () => {
  const exercised: string[] = [];
  for (const episode of drawEpisodes(options, seeded(1))) {
    const seen = await executeScenario(memoryAdapter(profile), episode, propertiesOf(suites), profile);
    // The profile has the short rows of a release.
    expect(seen.failures.filter(({ property }) => property !== 'SQL-1')).toEqual([]);
    for (const [id, times] of seen.exercised) if (times > 0) exercised.push(id);
  }
  const rare = ['WQ-16', 'SC-2', 'SC-3', 'SC-5', 'SC-8', 'SL-6', 'SL-12', 'CK-4', 'CL-4', 'CL-8', 'LB-18', 'SQL-20'];
  expect(rare.filter((id) => !exercised.includes(id))).toEqual([]);
});

test('an episode is left out where the target cannot play it, or would wait for minutes', () => {
  const able = new Set([...capabilities].filter((capability) => capability !== 'stallPublish'));
  const episodes = drawEpisodes({ ...options, profile: untuned, capabilities: able }, seeded(1));
  const commands = episodes.flatMap((episode) => episode.commands);
  expect(commands.length).toBeGreaterThan(0);
  expect(
    commands.filter((each) => each.do === 'stallPublish' || (each.do === 'advance' && each.seconds > 120)),
  ).toEqual([]);
  expect(drawEpisodes({ ...options, topology: plainCluster(3) }, seeded(1))).toEqual([]);
});

test.each(['WQ-7', 'WQ-20', 'CK-5', 'SL-6', 'SQL-14', 'SQL-10'])(
  'one episode aims at %s, and exercises it',
  async (id) => {
    const [episode = expect.fail('none'), ...others] = drawEpisodes(options, seeded(1), [id]);
    const documented = { ...profiles['documented-3.4'], ...short };
    const judged = propertiesOf(suites).filter((property) => property.id === id);
    const { exercised } = await executeScenario(memoryAdapter(documented), episode, judged, documented);
    expect(exercised.get(id)).toBeGreaterThan(0);
    expect(others).toEqual([]);
  },
);

test('scenarios that share a cluster touch nothing but their own tables', () => {
  const random = seeded(1);
  const commands = Array.from({ length: 30 }, () => drawFaultless(options, random).commands).flat();
  const others = new Set(commands.filter((command) => !('table' in command)).map((command) => command.do));
  expect([...others].sort()).toEqual(['advance', 'showProc']);
});
