import { expect, onTestFinished, test, vi } from 'vitest';
import type { AsyncAdapter, AsyncSession } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { drifting } from '../../adapters/testing/drifting.ts';
import { profiles } from '../../model/profile.ts';
import type { Outcome } from '../../model/scenario.ts';
import { implied, type Property, type Say, type Step } from '../../properties/questions/index.ts';
import type { CampaignContext } from '../campaign/context.ts';
import { newContext } from '../campaign/context.ts';
import type { CampaignOptions } from '../campaign/options.ts';
import { scenarioTester } from '../campaign/tester.ts';
import type { ScenarioTrial } from '../campaign/trial.ts';
import { runCampaign } from '../runCampaign.ts';
import { isUnconfirmed } from '../running/findings.ts';
import { testAll } from '../search/search.ts';
import { testScenario } from '../testing/index.ts';
import { judgedWithList } from '../verdict/deviations.ts';
import type { CampaignResult } from '../verdict/types.ts';
import { unconfirmedIn } from './doubts.ts';

const profile = profiles['documented-3.4'];
const still = drifting(memoryAdapter(profile), { looks: Number.MAX_SAFE_INTEGER, commands: Number.MAX_SAFE_INTEGER });

const odd: Outcome = { kind: 'refused', message: 'odd' };
const mute: Outcome = { kind: 'refused', message: 'mute' };

/** Objects to the outcome `odd`, and has nothing to judge where it is `mute`. */
const objecting = {
  ...{ id: 'X-1', title: 'nothing is odd', clauses: ['R01'], level: 'should', suite: 'replication', needs: [] },
  basis: implied('Overview', 'it is so'),
  form: 'outcome',
  on: ['createTable'],
  judge: ({ outcome }: Step, say: Say) => {
    if (outcome !== mute) say.exercised();
    if (outcome === odd) say.violated('odd', 'it was odd');
  },
} as const satisfies Property;

/** Passes in every run, so that a certificate depends on the other property alone. */
const content: Property = { ...objecting, id: 'X-2', level: 'must', judge: (_: Step, say: Say) => say.exercised() };

/** What a target answers in place of the truth, in its nth session and to the nth command of that; both count from 1. */
type Lie = (session: number, command: number) => Outcome | undefined;

function lying(lie: Lie): AsyncAdapter {
  let sessions = 0;
  const open: AsyncAdapter['open'] = async (topology) => {
    sessions += 1;
    const number = sessions;
    const session = await still.open(topology);
    let commands = 0;
    const apply: AsyncSession['apply'] = async (command, choices) => {
      commands += 1;
      const outcome = await session.apply(command, choices);
      return lie(number, commands) ?? outcome;
    };
    return { ...session, apply };
  };
  return { ...still, capabilities: new Set(['createTable']), open };
}

function oddIn(...sessions: readonly number[]): Lie {
  return (session) => (sessions.includes(session) ? odd : undefined);
}

function campaignOn(lie: Lie, more: Partial<CampaignOptions> = {}): CampaignOptions {
  const drawing = { seed: 1, runs: 3, length: 3, timeLimitMs: undefined, shrinkExecutions: 0, coverageFirst: false };
  const properties = [objecting, content];
  return { adapter: lying(lie), profile, suites: ['replication'], properties, ...drawing, ...more };
}

function contextOn(lie: Lie): CampaignContext {
  return newContext(campaignOn(lie));
}

function judgeScenario(context: CampaignContext, origin: ScenarioTrial['origin']): Promise<void> {
  return testAll(scenarioTester(context), [[{ origin }]]);
}

const twentyTables = testScenario(
  Array.from({ length: 20 }, (_, nth) => ({
    do: 'createTable',
    ...{ table: `t${nth + 1}`, partitions: ['p1'], buckets: 1, replicationNum: 1 },
  })),
);

const today = { today: '2026-01-01', capabilities: still.capabilities, complete: true };
const nothingKnown = { profile: profile.name, deviations: [], unable: [] };

test.each([false, true])('what does not come again is told, and the run conforms; bail: %s', async (bail) => {
  const onCounterexample = vi.fn();
  const result = await runCampaign(campaignOn(oddIn(1), { bail, onCounterexample, runs: 3 + 5 }));
  expect(result).toMatchObject({ verdict: 'conforms', counterexamples: [], runs: 3 + 5 });
  expect(unconfirmedIn(result)).toMatchObject([{ kind: 'odd', repetition: { runs: 5, failures: 0 } }]);
  expect(result.properties.map(({ unconfirmed }) => unconfirmed)).toEqual([true, undefined]);
  expect(judgedWithList(result, nothingKnown, today).verdict).toBe('conforms');
  expect(onCounterexample).not.toHaveBeenCalled();
});

test.each([
  ['in the first repetition', 2, { runs: 1, failures: 1 }],
  ['in the last repetition', 6, { runs: 5, failures: 1 }],
  ['in another scenario', 7, { runs: 6, failures: 1 }],
])('what comes again %s counts, and only then ends a search with bail', async (_when, session, repetition) => {
  const result = await runCampaign(campaignOn(oddIn(1, session), { runs: 8, bail: true }));
  expect(result).toMatchObject({ verdict: 'violates', bailed: true, runs: session, counterexamples: [{ repetition }] });
  expect(unconfirmedIn(result)).toEqual([]);
});

test.each<[string, Property]>([
  ['whose kind is conclusive', { ...objecting, conclusive: ['odd'] }],
  ['of a conclusive property', { ...objecting, conclusive: true }],
])('a failure %s counts at once', async (_what, property) => {
  const result = await runCampaign(campaignOn(oddIn(1), { properties: [property], bail: true }));
  expect(result).toMatchObject({ verdict: 'violates', runs: 1 });
  expect(result.properties[0]?.reason).toBe('seen in 1 of 6 runs: it was odd');
});

test('repetitions in which the property has nothing to judge prove nothing, so the run is unknown', async () => {
  const result = await runCampaign(campaignOn((session) => (session === 1 ? odd : mute)));
  expect(result.properties[0]).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('seen once') });
  expect([result.verdict, judgedWithList(result, nothingKnown, today).verdict]).toEqual(['unknown', 'unknown']);
});

test('a known deviation is seen, also where another occurrence of its kind is unconfirmed', async () => {
  const deviations = [{ property: 'X-1', kinds: ['odd'], when: { isUsual: true }, reason: 'so it is' }];
  let times = 0;
  const judge: Property = {
    ...objecting,
    judge: ({ outcome }: Step, say: Say) => {
      say.exercised();
      if (outcome !== odd) return;
      times += 1;
      say.violated('odd', 'it was odd', { isUsual: times > 1 });
    },
  };
  const result = await runCampaign(campaignOn(oddIn(1, 2, 7), { properties: [judge, content], known: deviations }));
  expect(unconfirmedIn(result)).toHaveLength(1);
  expect(judgedWithList(result, { ...nothingKnown, deviations }, today).verdict).toBe('conforms');
});

test('a repetition plays the whole scenario, because time brings a failure at another step in each run', async () => {
  const context = contextOn((session, command) => (command === (session === 1 ? 1 : 20) ? odd : undefined));
  await judgeScenario(context, { scenario: twentyTables, run: 1 });
  expect([...context.totals.found.values()]).toMatchObject([{ repetition: { runs: 1, failures: 1 } }]);
});

test('scenarios that run side by side do not confirm each other', async () => {
  const context = contextOn((session, command) => (session <= 2 && command === 1 ? odd : undefined));
  await Promise.all([1, 2].map((run) => judgeScenario(context, { scenario: { ...twentyTables }, run })));
  expect([...context.totals.found.values()].map(isUnconfirmed)).toEqual([true]);
});

test('time is kept to repeat a failure of the last scenario', { tags: 'long' }, async () => {
  // Each command takes a second of a clock that nothing else moves.
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const limited = { runs: 10_000, timeLimitMs: 150_000 };
  const timed = (lie: Lie): Promise<CampaignResult> => {
    nowMs = 0;
    const slow: Lie = (session, command) => {
      nowMs += 1_000;
      return lie(session, command);
    };
    return runCampaign(campaignOn(slow, limited));
  };
  const { runs: last } = await timed(oddIn());
  const result = await timed(oddIn(last));
  expect([result.verdict, unconfirmedIn(result).length]).toEqual(['conforms', 1]);
  expect(nowMs).toBeLessThanOrEqual(limited.timeLimitMs);
});

test('an empty list of deviations does not change the verdict on a SHOULD alone', async () => {
  const result = await runCampaign(campaignOn(oddIn(), { properties: [objecting] }));
  expect([result.verdict, judgedWithList(result, nothingKnown, today).verdict]).toEqual(['conforms', 'conforms']);
});

test.each([
  [['odd'], []],
  [['another'], ['X-1 odd']],
])('where %j is known, a running cluster must vouch for %j', async (kinds, findings) => {
  const [target, confirm] = [lying(() => odd), vi.fn(async () => undefined)];
  const adapter: AsyncAdapter = {
    ...target,
    open: async (topology) => ({ ...(await target.open(topology)), confirm }),
  };
  await runCampaign(campaignOn(oddIn(), { adapter, runs: 1, known: [{ property: 'X-1', kinds, reason: 'it is so' }] }));
  expect(confirm).toHaveBeenNthCalledWith(1, findings);
});

test('a failure is first tried again without the waits in which nothing happened', async () => {
  const commands = [{ do: 'advance', seconds: 30 } as const, ...twentyTables.commands.slice(0, 1)];
  const context = contextOn((session, command) => (command === (session === 1 ? 2 : 1) ? odd : undefined));
  await judgeScenario(context, { scenario: { ...twentyTables, commands }, run: 1 });
  expect([...context.totals.found.values()].map(isUnconfirmed)).toEqual([false]);
  expect(context.totals.commands).toBe(3);
});
