import { expect, test } from 'vitest';
import { allCapabilities, type Capability } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { showingEndsLate } from '../../../adapters/variants/lateViews.ts';
import { type Showing, type SoundVariant, variedAdapter } from '../../../adapters/variants/variant.ts';
import { profiles } from '../../../model/profile.ts';
import { properties } from '../../../properties/catalog.ts';
import { suites } from '../../../properties/questions/index.ts';
import { coverageFirst } from '../../campaign/steering/coverageFirst.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { runSync } from '../../running/execute.ts';
import { judgeFor } from '../../testing/index.ts';
import { campaignDefaults } from '../defaults.ts';
import { seeded } from '../seeded.ts';
import { garbageDuringJob } from '../sharedData/garbage.ts';
import { walkSharedDataDrill } from '../sharedData/walk.ts';
import { walkDrill } from '../walk.ts';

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

test('suites about shared data play no drills about tablets', () => {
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

test('a default campaign reads a replica that was repaired during a load', { tags: 'long' }, () => {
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

/** What a property finds in one run of a default campaign, on the reference with these differences. */
function kindsFound(id: string, run: number, differences: Partial<SoundVariant>): readonly string[] {
  const judge = judgeFor(id, profile);
  const adapter = variedAdapter(profile, [{ name: '', clauses: [], story: '', ...differences }]);
  runSync(adapter, coverageFirst(options, [], 1).scenarioOf(run), judge);
  return judge.failures.map(({ kind }) => kind);
}

test('a late report that finishes a clone to another backend is found', () => {
  const rules = mutantNamed('late-report-finishes-clone-elsewhere')?.rules ?? {};
  expect(kindsFound('CL-15', 161, { rules })).toEqual(['finished without a report']);
  expect(kindsFound('CL-15', 161, {})).toEqual([]);
});

test.each<[string, Showing]>([
  ['it has no source', (seen) => ({ ...seen, ended: seen.ended.map((task) => ({ ...task, SrcBe: '-1' })) })],
  [
    'its report was witnessed',
    (seen) => ({
      ...seen,
      witnessed: seen.ended.map((task) => ({ saw: 'cloned', tabletId: task.TabletId, backendId: task.DestBe })),
    }),
  ],
])('a task may finish on a backend that stalls if %s', (_, showing) => {
  const rules = mutantNamed('late-report-finishes-clone-elsewhere')?.rules ?? {};
  expect(kindsFound('CL-15', 161, { rules, shows: () => showing })).toEqual([]);
});

test('moves that yield to repairs are found although they show no ends', { tags: 'long' }, () => {
  const rules = mutantNamed('moves-yield-to-repairs')?.rules ?? {};
  expect(kindsFound('SL-9', 166, { rules, shows: showingEndsLate })).toEqual(['move blocked by repairs']);
  expect(kindsFound('SL-9', 166, { shows: showingEndsLate })).toEqual([]);
});

test.each([200, 1_000, 3_000])('data that a running job loses is found if its steps take %i ms', (snapshotStepMs) => {
  const snapshotRules = mutantNamed('running-job-protects-nothing')?.snapshotRules ?? {};
  expect(kindsFound('SN-19', 22, { snapshotRules, profile: { snapshotStepMs } })).toContain('needed data deleted');
  expect(kindsFound('SN-19', 22, { profile: { snapshotStepMs } })).toEqual([]);
});

test.each([200, 1_000, 3_000])('objects of a forgotten job are found if its steps take %i ms', (snapshotStepMs) => {
  const snapshotRules = mutantNamed('history-gives-up-undeleted-jobs')?.snapshotRules ?? {};
  expect(kindsFound('SN-10', 23, { snapshotRules, profile: { snapshotStepMs } })).not.toEqual([]);
  expect(kindsFound('SN-10', 23, { profile: { snapshotStepMs } })).toEqual([]);
});

test('the drill about shared data needs a restore, but only one way to collect garbage', () => {
  expect(walkSharedDataDrill(garbageDuringJob(0), without('vacuum'), seeded(1))?.commands).toContainEqual({
    do: 'eraseRecycleBin',
  });
  expect(walkSharedDataDrill(garbageDuringJob(0), without('restore'), seeded(1))).toBeUndefined();
});
