import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { testCampaign } from '../../engine/testing/index.ts';
import { profiles } from '../../model/profile.ts';
import { planted } from '../../reports/testing/planted.ts';
import { UNLIMITED_RUNS } from '../options.ts';
import { SearchProgress } from '../progress.ts';
import { watchCampaign } from './campaign.ts';
import { followFindings } from './liveFindings.ts';

const result = await planted('lagging-replica-read');
const [found = expect.unreachable()] = result.counterexamples;

/** Watches a search without a limit of runs, which meets nine failures of which one counts. */
function watch(isInterrupted: boolean) {
  const progress = new SearchProgress({ write: () => undefined });
  const [show, onFinding, onEnd] = [vi.spyOn(progress, 'show'), vi.fn(), vi.fn()];
  const options = testCampaign({ adapter: memoryAdapter(profiles['documented-3.4']), runs: UNLIMITED_RUNS, length: 1 });
  const signal = isInterrupted ? AbortSignal.abort() : new AbortController().signal;
  void watchCampaign(options, {
    follower: { progress, signal, track: vi.fn(), save: onFinding },
    findings: followFindings({}, progress),
    judge: async ({ onCounterexample, onProgress }) => {
      onCounterexample?.(found);
      onProgress?.({ phase: 'scenarios', done: 0, of: UNLIMITED_RUNS, commands: 0, failures: 9 });
      return result;
    },
  }).then(onEnd);
  return nextTurn({ show, onFinding, onEnd });
}

test('progress counts only violations, and names no total for unlimited runs', async () => {
  expect((await watch(false)).show.mock.calls).toEqual([['runs 0, 1 finding']]);
});

test.each([
  [false, 1],
  [true, 0],
])('with an interrupt %s, findings and the result are passed on %i times', async (isInterrupted, times) => {
  const { onFinding, onEnd } = await watch(isInterrupted);
  expect([onFinding.mock.calls.length, onEnd.mock.calls.length]).toEqual([times, times]);
});
