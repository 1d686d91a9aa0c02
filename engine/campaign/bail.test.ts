import { expect, onTestFinished, test, vi } from 'vitest';
import type { AsyncAdapter, AsyncSession } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { drifting } from '../../adapters/testing/drifting.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';
import { judgedWithList } from '../verdict/deviations.ts';
import { emptyTotals, resultOf } from '../verdict/result.ts';
import type { CampaignOptions, Pool } from './options.ts';
import { runJob } from './work.ts';

const profile = profiles['documented-3.4'];
const faulty = memoryAdapter(profile, mutantNamed('unknown-quorum-becomes-majority') ?? expect.unreachable());
const suites = ['replication'] as const;
const campaign: CampaignOptions = {
  ...{ adapter: faulty, profile, suites, seed: 1, runs: 40, length: 40, timeLimitMs: undefined, shrinkExecutions: 0 },
  properties: propertiesOf(suites).filter(({ id }) => id === 'WQ-14'),
  bail: true,
};

test('the first finding is the last run', { tags: 'long' }, async () => {
  const { runs, verdict, bailed, counterexamples } = await runCampaign(campaign);
  expect({ verdict, bailed }).toEqual({ verdict: 'violates', bailed: true });
  expect(counterexamples[0]?.foundRun).toBe(runs);
  expect(counterexamples[0]?.foundSource).toBe('opening');
  expect(runs).toBeLessThan(campaign.runs);
});

test('a known deviation does not end the search', { tags: 'long' }, async () => {
  const known = [{ property: 'WQ-14', kinds: ['quorum changed', 'unknown quorum accepted'], reason: 'so it is' }];
  const result = await runCampaign({ ...campaign, known });
  expect(result.counterexamples).not.toEqual([]);
  expect([result.runs, result.bailed]).toEqual([campaign.runs, undefined]);
});

test('in real time the scenario ends at the failure, and shrinking after half a minute', { tags: 'long' }, async () => {
  // Each command takes two seconds of a clock that nothing else moves.
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const still = drifting(faulty, { looks: Number.MAX_SAFE_INTEGER, commands: Number.MAX_SAFE_INTEGER });
  const adapter: AsyncAdapter = {
    ...still,
    topology: plainCluster(3),
    open: async (topology) => {
      const session = await still.open(topology);
      const apply: AsyncSession['apply'] = (command, choices) => {
        nowMs += 2_000;
        return session.apply(command, choices);
      };
      return { ...session, apply };
    },
  };
  const shownAtMs: number[] = [];
  const toldAtMs: number[] = [];
  const result = await runCampaign({
    ...{ ...campaign, adapter, reference: memoryAdapter(profile), timeLimitMs: 3_600_000, shrinkExecutions: 5_000 },
    onFailure: () => shownAtMs.push(nowMs),
    onCounterexample: () => toldAtMs.push(nowMs),
  });
  expect(result).toMatchObject({ verdict: 'violates', bailed: true, runs: 1 });
  expect(result.counterexamples[0]?.repetition?.failures).toBeGreaterThan(0);
  expect(toldAtMs[0]).toBe(shownAtMs[0]);
  expect(nowMs - (shownAtMs[0] ?? 0)).toBeLessThanOrEqual(32_000);
});

test('a search that was cut short never conforms, and refutes no known deviation', () => {
  const totals = { ...emptyTotals(), runs: 5, exercised: new Map([['WQ-14', 1]]) };
  expect(resultOf(campaign, totals).verdict).toBe('conforms');
  const cut = resultOf(campaign, { ...totals, bailed: true });
  expect(cut.verdict).toBe('unknown');
  const deviations = [{ property: 'WQ-14', kinds: ['quorum changed'], reason: 'so it is' }];
  const today = { today: '2026-01-01', capabilities: faulty.capabilities, complete: true };
  expect(judgedWithList(cut, { profile: profile.name, deviations, unable: [] }, today)).toMatchObject({
    verdict: 'unknown',
    deviations: { outdated: [] },
  });
});

test.each(['here', 'in a thread'])(
  'a bug that one command shows is shrunk to one %s',
  { tags: 'long' },
  async (place) => {
    const quorum = { suites: ['quorum'], properties: propertiesOf(['quorum']), length: 120 } as const;
    const options = { ...campaign, ...quorum, runs: 5, shrinkExecutions: undefined };
    // A thread makes its campaign from a manifest, which does not say whether the search ends early.
    const pool: Pool = { size: 1, run: (job) => runJob({ ...options, bail: undefined }, job) };
    const { counterexamples } = await runCampaign(place === 'here' ? options : { ...options, pool });
    const shrunk = counterexamples.filter(({ shrinkExecutions }) => shrinkExecutions > 0);
    expect(shrunk).toMatchObject([{ evidence: { scenario: { commands: [{ do: 'createTable' }] } } }]);
  },
);
