import { describe, expect, test } from 'vitest';
import { type Adapter, type Incident, TargetError } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { inspectedAdapter, nullPointer, type Reporting, upon } from '../../../adapters/testing/inspected.ts';
import { runCampaign } from '../../../cli/runCampaign.ts';
import type { CampaignOptions, StoredBug } from '../../../engine/campaign/options.ts';
import { testScenario } from '../../../engine/testing/index.ts';
import type { CampaignResult } from '../../../engine/verdict/types.ts';
import { profiles } from '../../../model/profile.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import type { Command } from '../../../model/scenario.ts';
import { properties } from '../../../properties/catalog.ts';
import { incidentProperties } from '../../../properties/incidents.ts';

const profile = profiles['documented-3.4'];
const wait: Command = { do: 'advance', seconds: 1 };
const election: Command = { do: 'changeLeader' };
const heal: Command = { do: 'heal' };
const sound: Reporting = () => [];
const throwing = upon('changeLeader', nullPointer);
const renamed = { ...nullPointer, kind: 'NullPointerException in Reports.compare' };

function under(wanted: number, report: Reporting): Reporting {
  return (moment) => (moment.schedule === wanted ? report(moment) : []);
}

/** A campaign of these scenarios alone. */
function campaign(baseline: Adapter, adapter: Adapter, scenarios: Command[][], more: Partial<CampaignOptions> = {}) {
  return runCampaign({
    ...{
      adapter,
      baseline,
      profile,
      properties: incidentProperties,
      suites: ['replication'],
      seed: 1,
      runs: 0,
      length: 5,
    },
    earlier: scenarios.map((commands) => ({ property: 'EX-1', scenario: testScenario(commands) })),
    ...{ timeLimitMs: undefined, shrinkExecutions: 20, ...more },
  });
}

function ages({ counterexamples }: CampaignResult): string[] {
  return counterexamples.map(({ toleratedBy }) => (toleratedBy?.rule === 'baseline' ? 'old' : 'new'));
}

test.each<[string, string[], Reporting, Reporting]>([
  ['only the target', ['new'], sound, throwing],
  ['only the baseline', [], throwing, sound],
  ['both', ['old'], throwing, throwing],
  ['both, in a renamed method', ['old'], upon('changeLeader', renamed), throwing],
  ['the target, beside one of both', ['new', 'old'], throwing, upon('changeLeader', renamed, nullPointer)],
  ['the baseline under one other schedule', ['old'], under(19, throwing), throwing],
  [
    'the baseline a moment later',
    ['old'],
    ({ earlier }) => (earlier.includes(election) ? [nullPointer] : []),
    throwing,
  ],
  ['the target, and the baseline in another scenario', ['new'], upon('heal', nullPointer), throwing],
  ['the target by chance', ['new'], sound, under(0, throwing)],
  [
    'the target by chance, and both in a later scenario',
    ['old'],
    upon('heal', nullPointer),
    (now) => [upon('heal', nullPointer), under(0, throwing)].flatMap((report) => report(now)),
  ],
])('a failure of %s is %j', async (_, expected, base, target) => {
  const result = await campaign(inspectedAdapter(base), inspectedAdapter(target), [[wait, election], [heal]]);
  expect(ages(result)).toEqual(expected);
  expect(result.verdict === 'violates').toBe(expected.includes('new'));
});

test.each<[string, Command[][], Incident]>([
  ['in an earlier scenario', [[heal], [wait, election]], nullPointer],
  ['later in the scenario', [[wait, election, heal]], nullPointer],
  ['on another table', [[heal, election]], { ...nullPointer, table: 't2' }],
  ['with other facts', [[heal, election]], { ...nullPointer, facts: { thread: 'other' } }],
])('an old failure of the same kind %s hides no new one', async (_, scenarios, incident) => {
  const old = upon('heal', incident);
  const both: Reporting = (moment) => [...old(moment), ...throwing(moment)];
  const result = await campaign(inspectedAdapter(old), inspectedAdapter(both), scenarios);
  expect(result).toMatchObject({
    verdict: 'violates',
    counterexamples: [{ evidence: { scenario: { commands: [election] } } }],
  });
});

test.each([
  ['heal', 'old'],
  ['changeLeader', 'new'],
])('where the baseline lacks %s, a failure at an election is %s', async (lacking, age) => {
  const whole = inspectedAdapter(throwing);
  const baseline = { ...whole, capabilities: new Set([...whole.capabilities].filter((each) => each !== lacking)) };
  expect(ages(await campaign(baseline, whole, [[heal, election]]))).toEqual([age]);
});

const throwingUnlessHealed: Reporting = (moment) =>
  moment.earlier.some((each) => each.do === 'heal') ? [] : throwing(moment);

test.each([
  ['has too without that command', 'old', throwingUnlessHealed],
  ['never has', 'new', sound],
])('after a command that only the target refuses, a failure that the baseline %s is %s', async (_, age, base) => {
  const whole = inspectedAdapter(throwingUnlessHealed);
  const open: typeof whole.open = async (...given) => {
    const session = await whole.open(...given);
    const apply: typeof session.apply = async (command, choices) =>
      command.do === 'heal' ? { kind: 'refused', message: 'no' } : session.apply(command, choices);
    return { ...session, apply };
  };
  expect(ages(await campaign(inspectedAdapter(base), { ...whole, open }, [[wait, heal, election]]))).toEqual([age]);
});

test('a baseline that breaks off gives no verdict', async () => {
  const open = () => Promise.reject(new TargetError('nonsense', 'it is gone'));
  const result = await campaign(
    { ...inspectedAdapter(sound), target: 'release', open },
    inspectedAdapter(throwing),
    [[election]],
    { runs: 1 },
  );
  expect(result).toMatchObject({ verdict: 'unknown', interrupted: { message: 'release: it is gone' } });
});

test('nor does a target that fails only once', async () => {
  const left = [nullPointer];
  const result = await campaign(
    inspectedAdapter(sound),
    inspectedAdapter(() => left.splice(0)),
    [],
    { runs: 1 },
  );
  expect(result).toMatchObject({
    verdict: 'unknown',
    interrupted: { message: expect.stringContaining('differs from itself') },
  });
});

test.each([
  [[3], 'old'],
  [[3, 4], 'new'],
])('where the baseline has a wrong quorum of 3 replicas, one of %j is %s', async (counts, age) => {
  const wrongFor = (wrong: number[]) => {
    const quorumSize: typeof referenceRules.quorumSize = (...asked) =>
      asked.some((each) => wrong.includes(Number(each))) ? 0 : referenceRules.quorumSize(...asked);
    return memoryAdapter(profile, { rules: { ...referenceRules, quorumSize } }, 'wrong');
  };
  const laws = { properties: properties.filter(({ id }) => id === 'WQ-1'), runs: 60, length: 1, coverageFirst: false };
  expect(new Set(ages(await campaign(wrongFor([3]), wrongFor(counts), [], laws)))).toEqual(new Set([age]));
});

describe('a stored bug', () => {
  const [then, today] = ['2026-01-01', '2026-02-02'];
  const bug: StoredBug = {
    property: 'EX-1',
    kind: nullPointer.kind,
    firstSeen: then,
    lastSeen: then,
    evidence: { scenario: testScenario([wait, election]) },
  };
  const pause: Command = { do: 'pause', method: 'Reports.compare', seconds: 1 };

  test.each<[string, Partial<StoredBug>, Reporting, object[]]>([
    [
      'that shows is seen, and shrunk',
      {},
      throwing,
      [{ status: 'seen', firstSeen: then, lastSeen: today, isShrunk: true }],
    ],
    ['that passes is gone', {}, sound, [{ status: 'gone', lastSeen: then, goneSince: today }]],
    ['that needs another schedule now is not gone', {}, under(4, throwing), [{ status: 'seen' }]],
    [
      'that cannot run is not gone',
      { evidence: { scenario: testScenario([pause]) } },
      sound,
      [{ status: 'not tried' }],
    ],
    ['is reported as gone only once', { goneSince: then }, sound, []],
    [
      'whose kind is reworded is still seen',
      { kind: 'ours' },
      throwing,
      [{ status: 'seen', kind: 'ours', failsAs: { kind: bug.kind } }],
    ],
    ['whose kind is reworded can go', { kind: 'ours' }, sound, [{ status: 'gone' }]],
    ['whose kind is reworded can come back', { kind: 'ours', goneSince: then }, throwing, [{ status: 'back' }]],
    ['can come back', { goneSince: then }, throwing, [{ status: 'back' }]],
  ])('%s', async (_, own, target, expected) => {
    const result = await campaign(inspectedAdapter(throwing), inspectedAdapter(target), [], {
      oldBugs: [{ ...bug, ...own }],
      today,
    });
    expect(result.baseline?.oldBugs).toMatchObject(expected);
  });

  test('is not gone while the fixture of another of its entries fails', async () => {
    const oldBugs = [bug, { ...bug, evidence: { scenario: testScenario([wait]) } }];
    const result = await campaign(inspectedAdapter(throwing), inspectedAdapter(under(4, throwing)), [], { oldBugs });
    expect(result.baseline?.oldBugs).toMatchObject([{ status: 'seen' }]);
  });

  test('excuses nothing once the baseline has its fix', async () => {
    expect(ages(await campaign(inspectedAdapter(sound), inspectedAdapter(throwing), [], { oldBugs: [bug] }))).toEqual([
      'new',
    ]);
  });
});

test('a search that has had no time still plays the script of a vacuous MUST', async () => {
  const timeLimitMs = 3_600_000;
  const result = await campaign(inspectedAdapter(sound), inspectedAdapter(sound), [], {
    properties: properties.filter(({ id }) => id === 'SL-6'),
    suites: ['balancing'],
    ...{ runs: 100, length: 150, timeLimitMs, reportMs: () => timeLimitMs },
  });
  expect(result).toMatchObject({ runs: 1, properties: [{ id: 'SL-6', verdict: 'pass' }] });
  expect(result).toMatchObject({ verdict: 'unknown', baseline: { verdict: 'no worse' } });
});

test('a missed goal is tolerated only if the baseline misses it too', { tags: 'long' }, async () => {
  const takers: typeof referenceRules.takers = (all) =>
    all.filter((one) => all.every(({ backend }) => backend.id <= one.backend.id));
  const fillingOne = memoryAdapter(profile, { rules: { ...referenceRules, takers } });
  const chosen = properties.filter(({ id }) => id === 'LB-10' || id === 'LB-13');
  const beside = (baseline: Adapter) =>
    campaign(baseline, fillingOne, [], { suites: ['balancing'], properties: chosen, runs: 1 });
  expect(await beside(fillingOne)).toMatchObject({
    baseline: { verdict: 'no worse' },
    properties: [{ id: 'LB-10', verdict: 'unknown', tolerated: true }, { verdict: 'pass' }],
  });
  expect((await beside(memoryAdapter(profile))).baseline?.verdict).toBe('unknown');
});
