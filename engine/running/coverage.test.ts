import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { AsyncAdapter, Code } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { asAsync, stubStepping } from '../../adapters/testing/doubles.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import type { CampaignOptions, Checkpoint } from '../campaign/options.ts';
import { runCampaign } from '../runCampaign.ts';
import { mergeShards } from '../verdict/merging.ts';
import { emptyTotals } from '../verdict/result.ts';
import { tallyOf } from '../verdict/tally.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const { capabilities } = reference;
const kinds = [...capabilities];
const line = { number: 1, digest: 0, targets: [], probe: kinds.length, branches: [...kinds.keys()] };
const code: Code = { methods: [{ file: 'A.java', name: 'A.a', digest: 0, lines: [line] }], others: {} };

/** A campaign on a target that has a branch for each kind of command. The first scenario is slow, so that others overtake it. */
async function campaign(jobs: number, more: Partial<CampaignOptions> = {}, hasProbes = true) {
  const [played, checkpoints]: [(readonly Command[])[], Checkpoint[]] = [[], []];
  const open: AsyncAdapter['open'] = async (topology, commands = []) => {
    for (let left = played.push(commands) === 1 ? 200 : 1; left > 0; left -= 1) await turn();
    return {
      ...(await asAsync(reference).open(topology)),
      hits: async () => new Map(commands.map((each, nth) => [kinds.indexOf(each.do), nth + 1] as const).reverse()),
    };
  };
  const stepping = { ...stubStepping, jobs, ...(hasProbes && { code: async () => code }) };
  const adapter = { ...asAsync(reference), target: 'stepped', capabilities, open, stepping };
  const result = await runCampaign({
    ...{ adapter, profile, suites: ['replication'], properties: [], seed: 1, runs: 110, length: 8 },
    ...{ shrinkExecutions: 0, timeLimitMs: undefined, ...more },
    onCheckpoint: (checkpoint) => checkpoints.push(JSON.parse(JSON.stringify(checkpoint))),
  });
  const reached = new Set(played.flat().map((each) => each.do));
  return { result, checkpoints, reached, played: played.map((each) => JSON.stringify(each)).sort() };
}

test('coverage is counted and changes no scenario, and both are the same for any jobs and after a checkpoint', {
  tags: 'long',
}, async () => {
  const [alone, together, unmeasured] = [await campaign(1), await campaign(3), await campaign(1, {}, false)];
  expect(alone.result.branches).toEqual({ reached: alone.reached.size, total: kinds.length });
  expect(unmeasured.result.branches).toBeUndefined();
  expect(unmeasured.played).toEqual(alone.played);
  expect([together.result, together.played]).toEqual([alone.result, alone.played]);
  for (const resumed of together.checkpoints.filter((_, nth) => nth === 4 || nth === 12)) {
    const rest = await campaign(2, { resumed });
    expect(resumed.open).not.toEqual([]);
    expect(rest.result).toEqual(alone.result);
    expect(alone.played).toEqual(expect.arrayContaining(rest.played));
  }
});

test('merged shards have the branches that any of them has reached', async () => {
  const shards = await Promise.all([1, 2].map((index) => campaign(2, { runs: 35, shard: { index, count: 2 } })));
  const { coverage } = mergeShards(shards.flatMap(({ checkpoints }) => checkpoints.at(-1)?.tally ?? []));
  expect(coverage?.reached.size).toBe(new Set(shards.flatMap(({ reached }) => [...reached])).size);
});

test('the branches of a shard of an earlier version count too', () => {
  const empty = tallyOf(emptyTotals());
  const earlier = { ...empty, coverage: { branches: 9, corpus: [{ probes: [1, 2] }, { probes: [2, 5] }] } };
  const { coverage } = mergeShards([earlier, { ...empty, coverage: { branches: 9, reached: [5, 7] } }]);
  expect(coverage).toEqual({ branches: 9, reached: new Set([1, 2, 5, 7]) });
});
