import { expect, test } from 'vitest';
import { allCapabilities, type Capability } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { profiles } from '../../../model/profile.ts';
import { properties } from '../../catalog.ts';
import { newJudge, suites } from '../../judging/index.ts';
import { coverageFirst } from '../coverageFirst.ts';
import { campaignDefaults } from '../defaults.ts';
import { runSync } from '../execute.ts';
import { seeded } from './seeded.ts';
import { walkDrill } from './walk.ts';

const profile = profiles['documented-3.4'];
const options = {
  profile,
  suite: suites.join(),
  length: campaignDefaults.length,
  capabilities: new Set(allCapabilities),
};

function without(lacking: Capability) {
  return { ...options, capabilities: new Set(allCapabilities.filter((each) => each !== lacking)) };
}

test('a target plays a drill without the reads that it lacks, but not without its faults', () => {
  const kinds = walkDrill(without('query'), seeded(1), 0)?.commands.map((command) => command.do);
  expect(kinds).toContain('failWrites');
  expect(kinds).not.toContain('query');
  expect(walkDrill(without('failWrites'), seeded(1), 0)).toBeUndefined();
});

test('suites about shared data have no drills', () => {
  expect(walkDrill({ ...options, suite: 'snapshot,restore' }, seeded(1), 0)).toBeUndefined();
});

test.each([2, 3])(
  'the drills of a default campaign find what chance seldom does, with seed %i',
  { tags: 'long' },
  (seed) => {
    const chooser = coverageFirst(options, [], seed);
    const drills = Array.from({ length: 19 }, (_, turn) => chooser.scenarioOf(21 + 5 * turn));
    const missed = [
      'replicas-pile-up',
      'removal-waits-for-newer-loads',
      'only-the-emptiest-is-offered',
      'waiting-repair-stops-balancing',
      'drop-kills-destination',
      'row-count-never-gathered',
      'unlisted-hint-survives-leader',
    ].filter((name) => {
      const mutant = mutantNamed(name);
      const expected = properties.filter(({ id }) => mutant?.expected.includes(id));
      return !drills.some((scenario) => {
        const judge = newJudge(expected, profile);
        runSync(memoryAdapter(profile, mutant), scenario, judge);
        return judge.failures.length > 0;
      });
    });
    expect(missed).toEqual([]);
    const tablets = drills.flatMap(({ commands }) =>
      commands.map((command) => (command.do === 'createTable' ? command.buckets * command.partitions.length : 0)),
    );
    expect(Math.max(...tablets)).toBeGreaterThan(200);
  },
);

test('a default campaign reads a replica that was repaired during a load', () => {
  const sought = properties.filter(({ id }) => id === 'CL-4' || id === 'CL-8');
  const sightings = Array.from({ length: 30 }, (_, turn) => walkDrill({ ...options, length: 25 }, seeded(1), turn)).map(
    (scenario) => {
      const judge = newJudge(sought, profile);
      if (scenario !== undefined) runSync(memoryAdapter(profile), scenario, judge);
      return judge.exercised.every((times) => times > 0);
    },
  );
  expect(sightings).toContain(true);
});
