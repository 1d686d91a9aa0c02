import { copyFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Incident } from '../../../adapters/adapter.ts';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { inspectedAdapter, nullPointer, type Reporting } from '../../../adapters/testing/inspected.ts';
import { fits, isTolerated, judgeOf } from '../../../engine/index.ts';
import { testScenario } from '../../../engine/testing/index.ts';
import { knownBugs } from '../../../fixtures/bugs.ts';
import { withoutFixed } from '../../../fixtures/deviations/fixed.ts';
import { deviationsOf, habits } from '../../../fixtures/deviations/habits/catalog.ts';
import { readFixture } from '../../../fixtures/read.ts';
import { type ProfileName, profiles } from '../../../model/profile.ts';
import { incidentProperties } from '../../../properties/incidents.ts';
import { sharedDataAbilities } from '../sharedData/stepped/abilities.ts';
import { capabilities } from '../virtualTime/adapter.ts';
import { unlistedBugs } from './replayed.ts';

const profile = profiles['documented-3.4'];
const root = tempFolder();

async function replayed(name: ProfileName, report: Reporting, items: string[] = [], folder?: string) {
  const [release, configItems, plain] = [profiles[name], new Set(items), inspectedAdapter(report)];
  const listed = withoutFixed(
    { profile: profile.name, deviations: deviationsOf(release), unable: [] },
    configItems,
  ).deviations;
  const adapter = { ...plain, capabilities: new Set([...plain.capabilities, 'unmodelled' as const]) };
  return unlistedBugs({ adapter, profile, release, configItems, listed }, folder);
}

/** A folder with the shipped fixtures of these known deviations. */
function foundOnly(...names: readonly string[]): string {
  const folder = mkdtempSync(join(root, 'found-'));
  for (const { counterexample } of habits.filter(({ name }) => names.includes(name)))
    copyFileSync(
      new URL(`../../../examples/found/${counterexample}.json`, import.meta.url),
      join(folder, `${counterexample}.json`),
    );
  return folder;
}

const ofMain: Incident = {
  ...nullPointer,
  kind: 'IndexOutOfBoundsException in PublishVersionTask.updateReplicaVersions',
};
const of35: Incident = { check: 'follower', kind: 'ComputeNode.heartbeatRetryTimes higher', message: 'it differs' };

test.each<[string, ProfileName, Reporting, string[]]>([
  ['a bug that was ported back from main', 'starrocks-3.5', () => [ofMain], ['publish-answer-lost']],
  [
    'the same under another schedule',
    'starrocks-3.5',
    ({ schedule }) => (schedule === 2 ? [ofMain] : []),
    ['publish-answer-lost'],
  ],
  ['an unknown bug', 'starrocks-3.5', () => [nullPointer], []],
  ['a bug that its line has fixed', 'starrocks-4.0', () => [of35], []],
])('the entries that a replay adds for a build with %s', async (_, release, report, expected) => {
  const folder = foundOnly('publish-answer-lost', 'missed-heartbeats-add-up');
  expect((await replayed(release, report, [], folder)).map(({ habit }) => habit)).toEqual(expected);
});

test('a frontend with shared data can replay each fixture with shared data, however small its cluster', {
  tags: 'long',
}, () => {
  const adapter = { ...inspectedAdapter(() => []), ...sharedDataAbilities };
  const fixtures = knownBugs()
    .flatMap((bug) => bug.fixtures)
    .map(({ name }) => readFixture(fileURLToPath(new URL(`../../../examples/found/${name}.json`, import.meta.url))))
    .filter(({ scenario }) => scenario.topology.sharedData !== undefined);
  expect(fixtures.map(({ scenario }) => scenario.topology.sharedData?.computeNodes.length)).toContain(1);
  expect(fixtures.filter(({ scenario }) => !fits(scenario, adapter)).map(({ id }) => id)).toEqual([]);
});

test('a bug that the list lacks is looked for with each of its fixtures', async () => {
  const plain = inspectedAdapter(() => []);
  const opened: unknown[] = [];
  const open: typeof plain.open = (topology) => {
    opened.push(topology);
    return plain.open(topology);
  };
  const folder = foundOnly('erased-database-leaves-files');
  const further = 'SN-20-erased-table-leaves-files.json';
  copyFileSync(new URL(`../../../examples/found/${further}`, import.meta.url), join(folder, further));
  const build = { profile, release: profiles['starrocks-4.0'], configItems: new Set<string>(), listed: [] };
  await unlistedBugs({ ...build, adapter: { ...plain, ...sharedDataAbilities, open } }, folder);

  expect(opened).toContainEqual(readFixture(join(folder, further)).scenario.topology);
});

test('a frontend with replicas is given no fixture with shared data', async () => {
  const plain = inspectedAdapter(() => []);
  const areShared = new Set<boolean>();
  const open: typeof plain.open = (topology) => {
    areShared.add(topology.sharedData !== undefined);
    return plain.open(topology);
  };
  const build = { profile, release: profiles['starrocks-3.4'], configItems: new Set<string>() };
  await unlistedBugs(
    {
      ...build,
      adapter: { ...plain, capabilities, open },
      listed: [],
    },
    foundOnly('missed-heartbeats-add-up', 'no-load-statistics-to-show', 'refused-colocation-leaves-its-group'),
  );
  expect([...areShared]).toEqual([false]);
});

function folderWith(name: string, property: string, kind: string): string {
  const folder = mkdtempSync(join(root, 'found-'));
  const scenario = testScenario([{ do: 'heal' }]);
  const head = { kind: 'tabletproof-fixture', version: 1, id: name, title: name, clauses: [], expect: 'pass' };
  const story = `${kind}, found in run 3 on frontend:fe?clock=virtual: it goes wrong`;
  writeFileSync(join(folder, `${name}.json`), JSON.stringify({ ...head, properties: [property], story, scenario }));
  return folder;
}

test('a build of main is not excused for a bug that was fixed before it', async () => {
  const stale = { ...of35, kind: 'MaterializedView.maxMVRewriteStaleness lower' };
  const folder = folderWith('JR-1-staleness-of-view-lost', 'JR-1', stale.kind);
  expect(await replayed('starrocks-main', () => [stale], ['leader_demotion_drain_timeout_sec'], folder)).toEqual([]);
});

test('a fixture without a known deviation excuses its exception with the same facts, on a build that shows it', async () => {
  const folder = folderWith('EX-1-report-dies', 'EX-1', nullPointer.kind);
  const known = await replayed('starrocks-main', () => [nullPointer], [], folder);
  const isExcused = (thread: string) =>
    isTolerated(known, { property: 'EX-1', kind: nullPointer.kind, circumstances: [{ thread }] });
  expect([known[0]?.reason, isExcused('ReportHandler'), isExcused('another')]).toEqual(['it goes wrong', true, false]);
  expect(await replayed('starrocks-main', () => [], [], folder)).toEqual([]);
});

test('it excuses no kind that has many causes', async () => {
  const unhealthy: Incident = { check: 'recovery', kind: 'tablet stays unhealthy', message: 'it lags' };
  expect(
    await replayed('starrocks-main', () => [unhealthy], [], folderWith('CP-4-lags', 'CP-4', unhealthy.kind)),
  ).toEqual([]);
});

test.each<[string, Incident[], boolean]>([
  ['after the exception', [nullPointer, of35], true],
  ['by itself', [of35], false],
  ['after an exception with other facts', [{ ...nullPointer, facts: { thread: 'another' } }, of35], false],
  ['in another field', [nullPointer, { ...of35, kind: 'Replica.version lower' }], false],
])(
  'a difference that comes with the exception of a fixture is excused only so: %s',
  async (_, incidents, isExcused) => {
    const folder = folderWith('EX-1-report-dies', 'EX-1', nullPointer.kind);
    const known = await replayed('starrocks-main', () => [nullPointer, of35], [], folder);
    const judge = judgeOf({ adapter: { capabilities }, profile, known }, incidentProperties);
    for (const [nth, incident] of incidents.entries()) judge.inspect?.({ checked: [], incidents: [incident] }, nth);
    const differences = judge.failures.filter(({ property }) => property === 'JR-1');
    expect(differences.map((each) => isTolerated(known, each))).toEqual([isExcused]);
  },
);
