import { expect, test } from 'vitest';
import { allCapabilities, type Capability, ownTableKinds } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import type { Mutant } from '../../../adapters/mutants/mutant.ts';
import { wait } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { type Profile, profiles } from '../../../model/profile.ts';
import { propertiesOf } from '../../../properties/catalog.ts';
import { missingFor } from '../../../properties/questions/index.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { runSync } from '../../running/execute.ts';
import { backlogsFor, episodeOf, planFor } from '../../scenarios/scripts/goals/episodes.ts';
import { compactedVersions } from '../../scenarios/scripts/goals/tablets/clones.ts';
import { hangingClones } from '../../scenarios/scripts/goals/tablets/timeouts.ts';
import { chanceOf, seeded } from '../../scenarios/seeded.ts';
import { failsOnSoundSystem } from '../../tolerating/accusations.ts';
import { Plan } from './plan.ts';

const tuned: Profile = {
  ...profiles['documented-3.4'],
  checkerIntervalMs: 1_000,
  heartbeatIntervalMs: 1_000,
  repairDelayMs: 1_000,
  backendDownToleranceMs: 12_000,
  cloneTimeoutMinMs: 20_000,
  priorityAgingMs: 10_000,
};
const suites = ['replication', 'operations', 'balancing'] as const;
const chosen = propertiesOf(suites);

interface Setting {
  readonly profile?: Profile;
  readonly without?: readonly Capability[];
  readonly backends?: number;
  readonly mutant?: Mutant;
}

function optionsOf({ profile = tuned, without = [], backends = 4 }: Setting) {
  const capabilities = new Set(allCapabilities.filter((each) => ![...without, 'virtualTime', 'laws'].includes(each)));
  return { profile, suite: suites.join(), length: 150, capabilities, topology: plainCluster(backends) };
}

/** One pass through the plan on the model. */
function played(setting: Setting = {}) {
  const options = optionsOf(setting);
  const judged = chosen.filter((each) => missingFor(each, options).length === 0);
  const plan = new Plan(options, chanceOf(1), chosen, judged);
  const failed: string[] = [];

  for (const { scenario, follow } of [...plan.pass(() => true)].flat()) {
    const judge = newJudge(judged, options.profile);
    runSync(memoryAdapter(options.profile, setting.mutant), scenario, judge, (command, _outcome, before, after) => {
      follow?.(judge, before, after, command);
      return undefined;
    });
    failed.push(...judge.failures.map(({ property }) => property));
  }
  const missed = plan.results().filter(({ reason }) => reason !== undefined);
  return { plan, failed, missed };
}

test('the plan accuses the reference of nothing, and brings about each of its situations', { tags: 'long' }, () => {
  const { failed, missed } = played();
  expect(failed).toEqual([]);
  // By the documentation a surplus replica may go at once.
  expect(missed.map(({ situation }) => situation).filter((name) => !name.includes('about to go'))).toEqual([]);
});

test.each([3, 6])('the plan accuses a cluster of %i backends of nothing', { tags: 'long' }, (backends) => {
  expect(played({ backends }).failed).toEqual([]);
});

test.each([
  ['lagging-replica-read', 'DU-1'],
  ['tolerance-ignored', 'CK-15'],
  ['slot-kept-on-timeout', 'SL-2'],
])('the plan alone catches %s by %s', { tags: 'long' }, (name, property) => {
  expect(played({ mutant: mutantNamed(name) ?? expect.unreachable() }).failed).toContain(property);
});

test('an episode whose situations have all come about is not played again', { tags: 'long' }, () => {
  const { plan, missed } = played();
  expect([...plan.pass(() => true)].flat()).toHaveLength(missed.length);
});

test('a situation that never comes about is tried three times, and then only for a MUST that has had nothing to judge', () => {
  const plan = new Plan(optionsOf({}), chanceOf(1), chosen, chosen);
  const counts = [1, 2, 3, 4].map(() => [...plan.pass(() => true)].flat().length);
  expect(counts.map((count) => count > 0)).toEqual([true, true, true, false]);
  expect([...plan.pass((id) => id !== 'WQ-20')].flat()).toHaveLength(2);
});

test.each<[string, Setting, RegExp]>([
  ['a fault that nobody makes', { without: ['stallClones'] }, /^the target cannot do stallClones$/],
  ['a statement that is left out', { without: ['query'] }, /^the target cannot be asked for them$/],
  ['too few backends', { backends: 2 }, /^they take 3 backends$/],
  ['waits of minutes', { profile: profiles['starrocks-main'] }, /see --tune/],
])('%s is the reason for what was not put to the test', { tags: 'long' }, (_, setting, reason) => {
  expect(played(setting).missed.map((each) => each.reason)).toContainEqual(expect.stringMatching(reason));
});

test('the quorum is put to the test from both sides without any fault', { tags: 'long' }, () => {
  const { plan } = played({ without: allCapabilities.filter((each) => !ownTableKinds.some((own) => own === each)) });
  const tested = plan.results().filter(({ reason }) => reason === undefined);
  for (const quorum of ['ONE', 'MAJORITY', 'ALL']) {
    const sides = tested.filter(({ situation }) => situation.startsWith(quorum)).flatMap((each) => each.properties);
    expect(sides).toEqual(expect.arrayContaining(['WQ-12', 'WQ-13']));
  }
});

test('tasks compete where replicas lag by an outage that lasts longer than is tolerated', { tags: 'long' }, () => {
  const { failed, missed } = played({ profile: { ...tuned, heartbeatIntervalMs: 5_000 }, without: ['stallPublish'] });
  expect(failed).toEqual([]);
  const unjudged = missed.flatMap(({ properties }) => properties);
  expect(unjudged.filter((id) => id === 'SC-2' || id === 'SC-3')).toEqual([]);
});

test('a replica still lags after the compactions, although they are slower than a repair', () => {
  const options = optionsOf({});
  const { scenario } = episodeOf(compactedVersions, options, options.topology, seeded(1));
  const commands = scenario.commands.flatMap((each) => (each.do === 'compact' ? [wait(10_000), each] : [each]));
  const judge = newJudge(
    chosen.filter(({ id }) => id === 'CL-5'),
    tuned,
  );
  runSync(memoryAdapter(tuned), { ...scenario, commands, choices: commands.map(() => []) }, judge);
  expect(judge.exercised[0]).toBeGreaterThan(0);
});

test('the slow episodes accuse the reference of nothing', { tags: 'long' }, () => {
  const options = optionsOf({});
  for (const author of backlogsFor(options.topology, suites)) {
    const judge = newJudge(chosen, tuned);
    runSync(memoryAdapter(tuned), episodeOf(author, options, options.topology, seeded(1)).scenario, judge);
    expect(judge.failures).toEqual([]);
  }
});

test('scenarios that share a cluster touch nothing but their own tables', () => {
  const options = optionsOf({});
  const random = seeded(1);
  const together = planFor(options.topology).first.filter((group) => group.length > 1);
  const commands = together
    .flat()
    .flatMap((author) => episodeOf(author, options, options.topology, random).scenario.commands);
  const others = new Set(commands.filter((command) => !('table' in command)).map((command) => command.do));
  expect([...others].sort()).toEqual(['advance']);
});

test('a slow scheduler does not excuse a clone that never times out where the checker is tuned to be faster', {
  tags: 'long',
}, () => {
  const options = optionsOf({});
  const { scenario } = episodeOf(hangingClones, options, options.topology, seeded(1));
  const checking = { adapter: { ...memoryAdapter(tuned), isSound: false }, profile: tuned, properties: chosen };
  expect(failsOnSoundSystem(checking, { property: 'SC-9', kind: 'never times out' }, scenario)).toBe(false);
});
