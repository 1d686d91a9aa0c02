import { expect, test } from 'vitest';
import { allCapabilities } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { missingFor } from '../../properties/questions/index.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runSync } from '../running/execute.ts';
import { chanceOf, sourceOf } from '../scenarios/seeded.ts';
import { walk } from '../scenarios/walk.ts';
import { coverageGuided, type Seek } from './coverageGuided.ts';

const profile = profiles['documented-3.4'];
const topology = plainCluster(4);
const capabilities = new Set(allCapabilities.filter((capability) => capability !== 'virtualTime'));
const options = { profile, suite: 'balancing', length: 30, capabilities, topology };
const reference = memoryAdapter(profile);
const properties = propertiesOf(['balancing']).filter(
  (property) => property.form !== 'law' && missingFor(property, { ...reference, capabilities }).length === 0,
);

function exercisedBy(scenarios: readonly Scenario[]): number {
  const judges = scenarios.map((scenario) => {
    const judge = newJudge(properties, profile);
    runSync(reference, scenario, judge);
    return judge;
  });
  return properties.filter((_, nth) => judges.some(({ exercised }) => (exercised[nth] ?? 0) > 0)).length;
}

async function drawn(draw: Seek, count: number): Promise<readonly Scenario[]> {
  const random = chanceOf(7);
  const scenarios: Scenario[] = [];
  while (scenarios.length < count) scenarios.push(await draw(random));
  return scenarios;
}

test('scenarios that are sought show more in fewer commands, and are the same for the same seed', {
  tags: 'long',
}, async () => {
  const seek = (): Seek => coverageGuided(options, reference, properties, () => true);
  const sought = await drawn(seek(), 10);
  const plain = await drawn(async (random) => walk(options, sourceOf(random)), 10);
  const commandsIn = (scenarios: readonly Scenario[]): number =>
    scenarios.reduce((sum, { commands }) => sum + commands.length, 0);
  expect(exercisedBy(sought)).toBeGreaterThan(exercisedBy(plain));
  expect(commandsIn(sought)).toBeLessThan(commandsIn(plain));
  expect(await drawn(seek(), 2)).toEqual(sought.slice(0, 2));
});

test('a target that does not show what must come of snapshots gets more time, and OFF is said during a job', {
  tags: 'long',
}, async () => {
  const sharedData = {
    volumes: [{ name: 'v1', location: 's3://bucket/v1' }],
    frontends: ['fe1', 'fe2'],
    computeNodes: ['cn1'],
  };
  const suite = 'snapshot,restore';
  const clusters = { ...options, suite, topology: { backends: [], sharedData } };
  const about = propertiesOf(['snapshot']).filter(
    (property) => property.form !== 'law' && missingFor(property, { ...reference, capabilities }).length === 0,
  );
  const secondsOf = ({ commands }: Scenario): number =>
    commands.reduce((sum, command) => sum + (command.do === 'advance' ? command.seconds : 0), 0);
  const draw = coverageGuided(clusters, reference, about, () => false);
  const scenarios = await drawn(draw, 13);
  const seconds = scenarios.map(secondsOf).filter((_, nth) => nth !== 1);
  expect(Math.max(...seconds.slice(8))).toBeGreaterThan(3 * Math.max(...seconds.slice(0, 8)));
  expect(scenarios[1]?.commands.slice(-2)).toEqual([{ do: 'disableSnapshots' }, { do: 'advance', seconds: 60 }]);
});
