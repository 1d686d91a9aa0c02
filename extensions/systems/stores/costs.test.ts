/** The table of what faults cost, and the budget. */
import { describe, expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../adapters/testing/effort.ts';
import { faultsInHelp } from '../../../cli/commands/certifyHelp.ts';
import { sample } from '../../../properties/fastCheck.ts';
import { validated } from '../drivers/validate.ts';
import type { SystemResult } from '../runner/checkSystem.ts';
import { planFor } from '../runner/plan.ts';
import { type AsynchronousDesign, asynchronousStore, budgetedStores } from '../testing/generated/asynchronous.ts';
import { memoryCluster, pause } from '../testing/memoryCluster.ts';
import { check, complaints } from '../testing/verdicts.ts';
import type { Store } from './driver/store.ts';
import { faults } from './faults/index.ts';
import { tableScenarios } from './tableRows.ts';

const long = { tags: 'long' };
const pair: AsynchronousDesign = { syncMs: 0, lagMs: 400, startMs: 2000 };
const withVoters: AsynchronousDesign = { ...pair, lagMs: 0, failoverMs: 5000 };

function row({ totals }: SystemResult, happened: string): readonly string[] | undefined {
  return totals?.incidents?.find((each) => each.happened.startsWith(happened))?.costs.map(({ text }) => text);
}

const kindsIn = ({ findings }: SystemResult) =>
  findings.flatMap(({ status, failure }) => (status === 'violation' ? failure.kind : []));

describe('the table', () => {
  test('counts what no other node holds when a fixed leader is lost, which breaks no promise', async () => {
    const result = await check(() => asynchronousStore(pair), { scenarios: ['machine'], runs: 0 });
    expect(result.verdict).toBe('conforms');
    // Four writers make ten writes a second each, for the lag and the second without a link.
    expect(row(result, "the leader's machine was lost for good, after 1 s without a link")).toEqual([
      expect.stringMatching(/^(5\d|60), the last 1.[34] s$/),
      'no failover',
      'needs an operator',
    ]);
  });

  test('gives the time that a failover takes', async () => {
    const result = await check(() => asynchronousStore(withVoters), {
      scenarios: ['the leader crashes under load'],
      runs: 0,
    });
    expect(row(result, 'the leader crashed')?.[1]).toMatch(/^up to 5(.[12])? s$/);
  });

  test('blames no operator for a failover that the end of the run has cut short', async () => {
    const open = () => asynchronousStore({ ...withVoters, failoverMs: 15_000 });
    const result = await check(open, { scenarios: ['machine'], timeLimitMs: 12_000 });
    expect(row(result, "the leader's machine")).toEqual([
      'unknown: the scenario ended first',
      expect.stringMatching(/^at least/),
      'unknown',
    ]);
  });

  test('is filled after a finding', long, async () => {
    const result = await check(() => asynchronousStore({ ...withVoters, lagMs: 1000 }), {
      runs: 0,
      shrinkExecutions: 0,
    });
    expect(result.verdict).toBe('violates');
    for (const happened of ['the leader crashed', 'the leader froze', 'the leader got cut off', "the leader's machine"])
      expect(row(result, happened)?.[0], happened).toMatch(/^\d+, the last/);
  });
});

describe('the scenarios of the table', () => {
  const lossy = { ...withVoters, lagMs: 1000 };
  const namesIn = ({ summaries = [] }: SystemResult) => summaries.map(({ name }) => name);

  test('all exist, and the help names all faults', () => {
    const goalsOf = (store: Store) => planFor(validated(store).kind, store, {}).goals;
    const [three, two] = [memoryCluster('machine faults'), memoryCluster('quorum of all')];
    const { quorum: _, leader: _leader, restoreQuorum: _restore, fullCopies: _copies, ...plain } = three;
    const measured = [three, two, plain].flatMap(goalsOf).filter(({ measureRank }) => measureRank !== undefined);
    expect(new Set(measured.map(({ cases }) => cases[0]?.name))).toEqual(new Set(tableScenarios));
    expect(new Set(['crash', 'freeze', ...Object.keys(faultsInHelp)])).toEqual(new Set(faults.map(({ name }) => name)));
  });

  test('run first, and may use the time that shrinking would get', long, async () => {
    const result = await check(() => asynchronousStore(lossy), { timeLimitMs: 600_000 });
    expect(namesIn(result).slice(0, 2)).toEqual(tableScenarios.slice(0, 2));
    expect(row(result, 'a follower crashed')?.[0]).toBe('none');
  });

  test('share a cluster that is slow to start, and each counts only its own loss', long, async () => {
    const runWith = async (openMs: number) => {
      const open = () => pause(openMs).then(() => asynchronousStore(lossy));
      const result = await check(open, { scenarios: tableScenarios.slice(0, 2), shrinkExecutions: 0 });
      const files = new Set(result.summaries?.flatMap(({ purpose, file }) => (purpose === 'search' ? file : [])));
      const lost = Number.parseInt(row(result, "the leader's machine")?.[0] ?? '', 10);
      return { kinds: kindsIn(result), clusters: files.size, lost };
    };
    const [quick, slow] = [await runWith(0), await runWith(6000)];
    expect([quick.clusters, slow.clusters, slow.kinds]).toEqual([2, 1, ['acknowledged write lost']]);
    expect(Math.abs(slow.lost - quick.lost)).toBeLessThan(quick.lost / 5);
  });

  test('keep a leader cut off until a slow election has replaced it', long, async () => {
    const lostWith = async (settleMs: number) => {
      const open = () => ({ ...asynchronousStore({ ...withVoters, failoverMs: 30_000 }), settleMs });
      return row(await check(open, { scenarios: ['in the minority'], shrinkExecutions: 0 }), 'the leader got cut')?.[0];
    };
    expect([await lostWith(50_000), await lostWith(15_000)]).toEqual([expect.stringMatching(/^\d+, the last/), 'none']);
  });
});

test('the owner of a file is told what has failed, and nothing of a driver', async () => {
  const stop = () => Promise.reject(new Error('the engine is gone'));
  const reasonFor = async (isFromFile: boolean) =>
    (await check(() => ({ ...asynchronousStore(pair), stop, isFromFile }))).interrupted?.message;
  expect(await reasonFor(true)).toBe('killing a node failed: the engine is gone');
  expect(await reasonFor(false)).toBe("the driver's stop() threw: the engine is gone");
});

test('a pair with outside voters that never fails over breaks WQ-12', long, async () => {
  const open = () => asynchronousStore({ ...withVoters, failoverMs: 1e9 });
  const options = { properties: ['WQ-12'], bail: true, runs: 0 };
  expect(kindsIn(await check(open, options))).toEqual(['no write with a quorum']);
  expect((await check(() => ({ ...open(), outsideVoters: false }), options)).verdict).toBe('conforms');
});

describe('a budget', () => {
  const stores = sample(budgetedStores, { seed: testSeed, numRuns: isWhole ? 60 : 6, unbiased: true });

  test.for(stores)('is judged rightly (%#, exceeds: $exceeds)', long, async (store) => {
    const result = await check(() => asynchronousStore(store), { runs: 2, bail: true, shrinkExecutions: 0 });
    const story = JSON.stringify({ store, complaints: complaints(result) });
    if (store.exceeds === undefined) expect(complaints(result), story).toEqual([]);
    else expect(kindsIn(result).join(), story).toMatch(store.exceeds === 'lostMs' ? /lost|loss/ : /stall/);
  });

  test('does not cover a loss without a fault', async () => {
    const open = () => {
      const store = asynchronousStore({ ...pair, budget: { lostMs: 60_000 } });
      return { ...store, read: async () => (await store.read()).filter((id) => id !== 'w20') };
    };
    expect((await check(open, { scenarios: ['all nodes crash under load'], runs: 0, bail: true })).verdict).toBe(
      'violates',
    );
  });

  test('of one fault does not cover another', long, async () => {
    const kindsWith = async (budget: NonNullable<AsynchronousDesign['budget']>) => {
      const open = () => asynchronousStore({ ...pair, syncMs: 1000, budget });
      return kindsIn(await check(open, { scenarios: ['all nodes crash three times'], runs: 0, bail: true }));
    };
    expect(await kindsWith({ crash: { lostMs: 2000 } })).toEqual([]);
    expect(await kindsWith({ partition: { lostMs: 2000 } })).toEqual(['acknowledged write lost']);
  });

  test('makes the loss of a machine a violation', async () => {
    const open = () => asynchronousStore({ ...pair, budget: { 'machine-loss': { lostMs: 1000 } } });
    const result = await check(open, { scenarios: ["the leader's machine"], runs: 0, bail: true });
    expect(kindsIn(result)).toEqual(['machine loss beyond the budget']);
  });

  test('that names no fault is refused', () => {
    const store = asynchronousStore({ ...pair, budget: { powr: { lostMs: 1 } } });
    void store.close();
    expect(() => validated(store)).toThrow('powr');
  });
});
