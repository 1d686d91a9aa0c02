import { expect, test, vi } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { asAsync, steppingLike } from '../../adapters/testing/doubles.ts';
import { profiles } from '../../model/profile.ts';
import { runCampaign } from '../runCampaign.ts';
import { noCrash } from '../testing/index.ts';
import type { CampaignOptions, Pool } from './options.ts';
import { runJob } from './work.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);

function crashing(crashes: boolean): AsyncAdapter {
  return asAsync({ ...reference, target: 'stepped' }, (session) => ({
    apply: async (command) =>
      crashes && command.do === 'query' ? { kind: 'refused', message: 'crash' } : session.apply(command, []),
  }));
}

/** A campaign on a stepped target whose queries crash, perhaps only once it has been reset. */
function campaign(jobs: number, crashesAfresh: boolean, onJobElsewhere?: () => void) {
  const adapter = { ...crashing(true), stepping: { ...steppingLike(crashing(crashesAfresh), ['its own']), jobs } };
  const size = { seed: 1, runs: 30, length: 12, shrinkExecutions: 50, timeLimitMs: undefined };
  const options: CampaignOptions = { adapter, profile, suites: ['replication'], properties: [noCrash], ...size };
  const runElsewhere: Pool['run'] = (job) => runJob(options, job).finally(onJobElsewhere);
  return runCampaign({ ...options, ...(onJobElsewhere && { runElsewhere }) });
}

test('a finding that a fresh process shows counts, has the exceptions of that run, and is the same for any jobs', {
  tags: 'long',
}, async () => {
  const result = await campaign(1, true);
  expect(result).toMatchObject({ verdict: 'violates', counterexamples: [{ kind: 'crash', exceptions: ['its own'] }] });
  expect(await campaign(3, true)).toEqual(result);
});

test('a finding is shrunk until no step can go, even where the reference would refuse what is left', async () => {
  expect((await campaign(1, true)).counterexamples).toMatchObject([
    { evidence: { scenario: { commands: [{ do: 'query' }] } } },
  ]);
});

test('a finding that only a reset process shows accuses nobody, and leaves no verdict', async () => {
  expect(await campaign(2, false)).toMatchObject({
    verdict: 'unknown',
    counterexamples: [],
    interrupted: { message: expect.stringContaining('does not show on a fresh process') },
  });
});

test('jobs that another thread takes give the same result', { tags: 'long' }, async () => {
  const onJobElsewhere = vi.fn();
  expect(await campaign(2, true, onJobElsewhere)).toEqual(await campaign(1, true));
  expect(onJobElsewhere).toHaveBeenCalled();
});

test('the count of runs does not fall when one job ends while others are under way', async () => {
  const adapter = { ...crashing(false), stepping: { ...steppingLike(crashing(false), []), jobs: 3 } };
  const counts: number[] = [];
  const { runs } = await runCampaign({
    ...{ adapter, profile, suites: ['replication'], properties: [noCrash] },
    ...{ seed: 1, runs: 30, length: 12, shrinkExecutions: 0, timeLimitMs: undefined },
    onProgress: ({ phase, done }) => {
      if (phase === 'scenarios') counts.push(done);
    },
  });
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect(counts.at(-1)).toBe(runs);
});
