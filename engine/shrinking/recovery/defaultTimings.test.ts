import { expect, test } from 'vitest';
import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { asAsync, steppingLike } from '../../../adapters/testing/doubles.ts';
import { createTable, query, wait } from '../../../model/commands/script.ts';
import { plainDisk } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { runCampaign } from '../../runCampaign.ts';
import { noCrash, testScenario } from '../../testing/index.ts';
import { triedWithDefaultTimings } from './defaultTimings.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);

/** A system whose queries crash once it has run for so many seconds. */
function crashingAfter(seconds: number): AsyncAdapter {
  return asAsync({ ...reference, target: 'stepped' }, (session) => ({
    apply: async (command) =>
      command.do === 'query' && session.observe().nowMs >= 1000 * seconds
        ? { kind: 'refused', message: 'crash' }
        : session.apply(command, []),
  }));
}

function stepped(seconds: number, secondsByDefault: number): AsyncAdapter {
  const adapter = crashingAfter(seconds);
  return {
    ...adapter,
    stepping: { ...steppingLike(adapter), withDefaultTimings: (use) => use(crashingAfter(secondsByDefault)) },
  };
}

const scenario = testScenario([createTable({ replicationNum: 1 }), wait(2_000), wait(10_000), query], {
  topology: { backends: [{ name: 'b1', disks: [plainDisk] }] },
});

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
