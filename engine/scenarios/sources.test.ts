import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { simulationSources } from '../../extensions/simulation/scenarios/sources.ts';
import { profiles } from '../../model/profile.ts';
import { suites } from '../../properties/questions/index.ts';
import { coverageFirst } from '../campaign/steering/coverageFirst.ts';
import { scriptCount } from './scripts/goals/episodes.ts';
import { steppedDrillCount } from './scripts/steppedDrills.ts';
import { seededFor } from './seeded.ts';
import { sourcesFor, turnOf } from './sources.ts';
import type { Source } from './sourceTable.ts';
import { walk } from './walk.ts';
import type { WalkOptions } from './walking/plan.ts';

const profile = profiles['documented-3.4'];
const usual = { profile, suite: suites.join(), length: 25, capabilities: memoryAdapter(profile).capabilities };
const stepped = {
  ...usual,
  suite: 'replication,operations,balancing',
  isDense: true,
  targetSources: simulationSources,
};
const upTo = (last: number): number[] => Array.from({ length: last }, (_, nth) => nth + 1);
const ofCampaign = (options: WalkOptions) => sourcesFor({ options, opening: (random) => walk(options, random) });

function runsOf(options: WalkOptions, name: string, last = 300): number[] {
  return upTo(last).filter((run) => turnOf(ofCampaign(options), run).source.name === name);
}

/** The scenarios of a campaign as texts, by their source. */
function bySource(options: WalkOptions, last = 70): Record<string, string[]> {
  const [chooser, texts]: [ReturnType<typeof coverageFirst>, Record<string, string[]>] = [
    coverageFirst(options, [], 1),
    {},
  ];
  for (const run of upTo(last))
    texts[chooser.sourceOf(run)] = [...(texts[chooser.sourceOf(run)] ?? []), JSON.stringify(chooser.scenarioOf(run))];
  return texts;
}

test('each source counts its turns without a gap, however late the run', () => {
  const sources = ofCampaign(stepped);
  const turns = upTo(400).map((run) => turnOf(sources, run));
  for (const source of sources) {
    const own = turns.filter((turn) => turn.source === source).map(({ nth }) => nth + 1);
    expect(own, source.name).toEqual(upTo(Math.max(1, own.length)));
  }
  expect(turnOf(sources, 1_000_000_021)).toMatchObject({ source: { name: 'drill' }, nth: 200_000_000 });
});

test('scripted sources get through their lists early', () => {
  expect(runsOf(usual, 'opening')).toEqual(upTo(20));
  expect(runsOf(usual, 'snapshot-drill', 130)).toEqual([22, 72, 122]);
  for (const options of [usual, stepped]) expect(runsOf(options, 'drill', 40)).toEqual([21, 26, 31, 36]);
  expect(runsOf(stepped, 'script', 117)).toHaveLength(scriptCount);
  expect(runsOf(stepped, 'stepped-drill', 50)).toHaveLength(steppedDrillCount);
});

test('a source has no runs where the target or the suites are not its own', () => {
  const namesFor = (options: WalkOptions) => sourcesFor({ options }).map(({ name }) => name);
  expect(namesFor({ ...usual, suite: 'balancing' })).toEqual(['drill', 'disks', 'walk']);
  expect(namesFor(stepped)).not.toContain('disks');
  expect(namesFor({ ...stepped, suite: 'restore' })).toEqual(['walk']);
  const capabilities = new Set([...usual.capabilities].filter((each) => each !== 'virtualTime'));
  expect(namesFor({ ...usual, capabilities })).toEqual(['walk']);
});

test.each<[string, Partial<Source>]>([
  ['share', { share: (runs) => Math.ceil(runs / 3) }],
  ['draw', { draw: (_, random) => walk(stepped, random) }],
])(
  'with another %s for the drills, the other sources keep the scenarios of a campaign',
  { tags: 'long' },
  (_, change) => {
    const before = bySource(stepped);
    const sources = ofCampaign(stepped).map((source) => (source.name === 'drill' ? { ...source, ...change } : source));
    const compared = new Set<string>();
    for (const { source, nth } of upTo(70).map((run) => turnOf(sources, run))) {
      const scenario = source.name === 'drill' ? undefined : source.draw(nth, seededFor(1, source.name, nth));
      if (scenario === undefined) continue;
      expect(JSON.stringify(scenario)).toBe(before[source.name]?.[nth]);
      compared.add(source.name);
    }
    expect([...compared]).toEqual(expect.arrayContaining(['opening', 'script', 'swarm', 'faults', 'walk']));
  },
);

test('no two sources draw from the same chance', () => {
  const firsts = ofCampaign(stepped).flatMap(({ name }) =>
    upTo(20).map((nth) => seededFor(1, name, nth).below(2 ** 30)),
  );
  expect(new Set(firsts).size).toBe(firsts.length);
});

test('one more command of stepped targets changes the source of faults and no other', { tags: 'long' }, () => {
  const capabilities = new Set([...stepped.capabilities].filter((each) => each !== 'dropBackendWithoutForce'));
  const [before, after] = [bySource({ ...stepped, capabilities }), bySource(stepped)];
  expect(Object.keys(after).filter((name) => before[name]?.join() !== after[name]?.join())).toEqual(['faults']);
});

test('scripted schema changes have a source of their own, and change no other', () => {
  const capabilities = new Set([...stepped.capabilities].filter((each) => !each.endsWith('SchemaChange')));
  const before = bySource({ ...stepped, capabilities }, 30);
  const { 'schema-change': own, ...others } = bySource({ ...stepped, capabilities, scriptsSchemaChanges: true }, 30);
  expect(own).toEqual([expect.stringMatching(/beginSchemaChange.*loseReplica.*endSchemaChange/)]);
  for (const [name, texts] of Object.entries(others)) expect(texts).toEqual(before[name]?.slice(0, texts.length));
});
