import { expect, test } from 'vitest';
import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { createTable, query, wait } from '../../../model/commands/script.ts';
import { plainDisk } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Property } from '../../../properties/questions/index.ts';
import { runCampaign } from '../../runCampaign.ts';
import { triedWithDefaultTimings } from './defaultTimings.ts';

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

/** A system whose queries crash once it has run for so many seconds. */
function crashingAfter(seconds: number): AsyncAdapter {
  const open: AsyncAdapter['open'] = async (topology) => {
    const session = reference.open(topology);
    const crashes = (): boolean => session.observe().nowMs >= 1000 * seconds;
    return {
      apply: async (command) =>
        command.do === 'query' && crashes() ? { kind: 'refused', message: 'crash' } : session.apply(command, []),
      observe: async () => session.observe(),
      close: async () => undefined,
    };
  };
  const law: AsyncAdapter['law'] = async (call) => reference.law(call);
  return { ...reference, mode: 'async', target: 'stepped', isSound: false, open, law, close: async () => undefined };
}

function stepped(seconds: number, secondsByDefault: number): AsyncAdapter {
  const adapter = crashingAfter(seconds);
  return {
    ...adapter,
    stepping: {
      ...{ jobs: 1, startMs: 0, repeated: () => 0 },
      afresh: async (use) => ({ result: await use(adapter.open), exceptions: [] }),
      withDefaultTimings: (use) => use(crashingAfter(secondsByDefault)),
    },
  };
}

const scenario: Scenario = {
  ...{ profile: profile.name, suite: 'replication', topology: { backends: [{ name: 'b1', disks: [plainDisk] }] } },
  commands: [createTable({ replicationNum: 1 }), wait(2_000), wait(10_000), query],
  choices: [],
};

function tried(secondsByDefault: number, mayGoOn?: () => boolean) {
  const finding = { property: 'XX-1', kind: 'crash', scenario };
  return triedWithDefaultTimings(
    stepped(10, secondsByDefault),
    { profile, properties: [noCrash] },
    [finding, finding],
    mayGoOn,
  );
}

test('a finding that needs longer waits with default timings comes with the scenario that has them', async () => {
  const [result] = await tried(900);
  expect(result?.scenario?.commands).toEqual([createTable({ replicationNum: 1 }), wait(180_000), wait(900_000), query]);
});

test('one that never shows there says how often it was tried, which is less when time is short', async () => {
  expect(await tried(Number.POSITIVE_INFINITY)).toEqual([{ tries: 5 }, { tries: 5 }]);
  expect(await tried(Number.POSITIVE_INFINITY, () => false)).toEqual([{ tries: 2 }]);
});

test('a confirmed finding of a campaign has its harm, and was tried with default timings', async () => {
  const size = { seed: 1, runs: 10, length: 12, shrinkExecutions: 50, timeLimitMs: undefined };
  const result = await runCampaign({
    adapter: stepped(0, 0),
    profile,
    suites: ['replication'],
    properties: [noCrash],
    ...size,
  });
  expect(result.counterexamples).toMatchObject([
    {
      harm: { level: expect.any(String) },
      withDefaultTimings: { tries: 1, scenario: { commands: [{ do: 'query' }] } },
    },
  ]);
});
