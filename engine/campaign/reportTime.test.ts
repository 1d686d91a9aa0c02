import { expect, onTestFinished, test, vi } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { profiles } from '../../model/profile.ts';
import type { Property } from '../../properties/questions/index.ts';
import { runCampaign } from '../runCampaign.ts';

test('scenarios and shrinking leave the time that the report of their findings needs', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const slow: Property = {
    id: 'X-1',
    title: 'takes a millisecond a step, and fails in two ways',
    clauses: [],
    level: 'must',
    suite: 'replication',
    needs: [],
    form: 'step',
    of: 'all',
    judge: ({ index }, say) => {
      nowMs += 1;
      if (index === 7) for (const kind of ['one', 'other']) say.violated(kind, 'planted');
    },
  };
  const profile = profiles['documented-3.4'];
  const { counterexamples } = await runCampaign({
    adapter: memoryAdapter(profile),
    profile,
    suites: ['replication'],
    properties: [slow],
    seed: 1,
    runs: 10_000,
    length: 12,
    shrinkExecutions: 10_000,
    coverageFirst: false,
    timeLimitMs: 600,
    reportMs: (findings) => 150 * findings,
  });
  expect(counterexamples.map(({ shrinkExecutions }) => shrinkExecutions > 0)).toEqual([true, true]);
  // Two reports take 300 of the 600 ms. The search ends between two scenarios, so it may miss that moment a little.
  expect(Math.abs(nowMs - 300)).toBeLessThan(30);
});
