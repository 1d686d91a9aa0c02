import { expect, test, vi } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { profiles } from '../../model/profile.ts';
import type { Property } from '../../properties/questions/index.ts';
import { runCampaign } from '../runCampaign.ts';
import type { CampaignOptions, Pool } from './options.ts';
import { runJob } from './work.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);

const noCrash: Property = {
  ...{ id: 'XX-1', title: 'no query crashes', clauses: ['R01'], level: 'must', suite: 'replication', needs: [] },
  form: 'step',
  of: 'all',
  judge: ({ outcome }, say) => {
    say.exercised();
    if (outcome.kind === 'refused' && outcome.message === 'crash') say.violated('crash', 'a query has crashed');
  },
};

function opening(crashes: boolean): AsyncAdapter['open'] {
  return async (topology) => {
    const session = reference.open(topology);
    return {
      apply: async (command) =>
        crashes && command.do === 'query' ? { kind: 'refused', message: 'crash' } : session.apply(command, []),
      observe: async () => session.observe(),
      close: async () => undefined,
    };
  };
}

/** A campaign on a stepped target whose queries crash, perhaps only once it has been reset. */
function campaign(jobs: number, crashesAfresh: boolean, onJobElsewhere?: () => void) {
  const adapter: AsyncAdapter = {
    ...{ mode: 'async', target: 'stepped', profile: profile.name, capabilities: reference.capabilities },
    open: opening(true),
    law: async (call) => reference.law(call),
    close: async () => undefined,
    stepping: {
      ...{ jobs, startMs: 0, repeated: () => 0 },
      afresh: async (use) => ({ result: await use(opening(crashesAfresh)), exceptions: ['its own'] }),
    },
  };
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
