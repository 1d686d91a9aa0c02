/** The table of what faults cost, and the budget. */

import { describe, expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../adapters/testing/effort.ts';
import { faultsInHelp } from '../../../cli/commands/certifyHelp.ts';
import { sample } from '../../../properties/fastCheck.ts';
import { budgetRemarks } from '../changes/budget.ts';
import { validated } from '../drivers/validate.ts';
import { checkSystem, type SystemResult } from '../runner/checkSystem.ts';
import { planFor } from '../runner/plan.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { type AsynchronousDesign, asynchronousStore, budgetedStores } from '../testing/generated/asynchronous.ts';
import { memoryCluster, pause } from '../testing/memoryCluster.ts';
import { withKeys } from '../testing/memoryKeys.ts';
import { forgetting } from '../testing/singleNode.ts';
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
    expect(row(result, 'the leader crashed')?.[1]).toMatch(/^about 5(.[12])? s$/);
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

describe('a row', () => {
  const saving: AsynchronousDesign = { syncMs: 5000, lagMs: 0, startMs: 500 };
  const crash = { scenarios: ['all nodes crash under load'], shrinkExecutions: 0 };

  test('gives the interval between two saves, and with --bail only a lower bound', async () => {
    const lostWith = async (bail: boolean) =>
      row(await check(() => asynchronousStore(saving), { ...crash, bail }), 'all nodes crashed')?.[0];
    expect([await lostWith(false), await lostWith(true)]).toEqual([
      expect.stringMatching(/^\d+, the last (4\.[6-9]|5) s$/),
      expect.stringMatching(/^at least \d+, the last/),
    ]);
  });

  test('proposes a budget for such a store, which it then keeps', long, async () => {
    const { totals } = await check(() => asynchronousStore(saving), crash);
    const [remark = ''] = budgetRemarks(totals?.incidents?.filter(({ fault }) => fault === 'crash') ?? []);
    const lostMs = Number(/crash: \{ lostMs: (\d+) \}/.exec(remark)?.[1]);
    const { findings } = await check(() => asynchronousStore({ ...saving, budget: { crash: { lostMs } } }), crash);
    expect([lostMs, findings]).toEqual([9000, []]);
  });

  test.for([
    [undefined, 'after a restart,'],
    [[], 'after a restart by hand,'],
    [['a', 'b'], 'by itself,'],
  ] as const)('with a supervisor for %j says "%s"', async ([supervised, words]) => {
    const restarts = supervised && { afterCrash: supervised, afterExit: [], afterPowerLoss: [] };
    const result = await check(() => ({ ...asynchronousStore(pair), ...(restarts && { restarts }) }), crash);
    expect(row(result, 'all nodes crashed')?.[2]?.split(' within')[0]).toBe(words);
  });

  test('does not put the losses of a kill down to a full disk', async () => {
    const open = () => {
      const store = asynchronousStore(saving);
      let isFull = false;
      const fillDisk = async (_: string, on: boolean): Promise<string> => {
        isFull = on;
        return 'it took effect';
      };
      return {
        ...store,
        fillDisk,
        write: async (id: string) => (isFull ? pause(100).then(() => 'failed' as const) : store.write(id)),
      };
    };
    const lostIn = async (scenario: string) => {
      const { totals } = await check(open, { scenarios: [scenario], shrinkExecutions: 0 });
      return totals?.incidents?.map(({ happened, costs }) => `${happened}: ${costs[0]?.text}`);
    };
    expect(await lostIn("the leader's disk is full")).toContain('the leader ran out of disk space: none');
    expect(await lostIn('disks are full')).toEqual([expect.stringMatching(/space, and then got killed: at least/)]);
  });

  test('counts it as a stall when a full disk takes only updates, and does not wait for more', async () => {
    const fullMs: number[] = [];
    const open = () => {
      const store = withKeys(asynchronousStore(pair));
      let filledMs: number | undefined;
      const fillDisk = async (_: string, on: boolean): Promise<string> => {
        if (!on && filledMs !== undefined) fullMs.push(performance.now() - filledMs);
        filledMs = on ? performance.now() : undefined;
        return 'it took effect';
      };
      const write = (id: string) =>
        filledMs === undefined ? store.write(id) : pause(100).then(() => 'failed' as const);
      return { ...store, fillDisk, write };
    };
    const result = await check(open, { scenarios: ["the leader's disk is full"], runs: 0 });
    expect(row(result, 'the leader ran out of disk space')?.[1]).toMatch(/after the fault ended$/);
    expect(Math.max(...fullMs)).toBeLessThan(2000);
  });

  test('keeps the loss that it has seen when the run ends first', async () => {
    const open = () => asynchronousStore({ ...withVoters, lagMs: 1000, startMs: 15_000 });
    const result = await check(open, { scenarios: ['the leader crashes under load'], timeLimitMs: 11_000 });
    expect(row(result, 'the leader crashed')?.[0]).toMatch(/^at least \d+, the last/);
  });

  test('does not say that nothing is lost if only the nodes can be read', async () => {
    const open = () => {
      const store = asynchronousStore(pair);
      let hasCrashed = false;
      const stop = (node: string) => {
        hasCrashed = true;
        return store.stop(node);
      };
      return { ...store, stop, read: () => (hasCrashed ? Promise.reject(new Error('no route')) : store.read()) };
    };
    const result = await check(open, { ...crash, bail: true });
    expect(row(result, 'all nodes crashed')?.[0]).toBe('unknown: nothing can be read');
  });

  test('does not blame one fault for a node that has not rejoined after the one before', async () => {
    const open = (): Store => {
      const ids: string[] = [];
      const readyMs = new Map([
        ['a', 0],
        ['b', 0],
      ]);
      let leader = 'a';
      let failoverAtMs: number | undefined;
      const otherThan = (node: string): string => (node === 'a' ? 'b' : 'a');
      const serves = async (): Promise<boolean> => {
        await pause(100);
        if (failoverAtMs === undefined || performance.now() < failoverAtMs) return failoverAtMs === undefined;
        leader = otherThan(leader);
        failoverAtMs = undefined;
        return true;
      };
      return {
        nodes: ['a', 'b'],
        settleMs: 30_000,
        write: async (id) => ((await serves()) && ids.push(id) ? 'ok' : 'failed'),
        read: async () => ((await serves()) ? [...ids] : Promise.reject(new Error('no leader'))),
        async stop(node) {
          // A node can take over only once it has had its copy for a while.
          const hasSuccessor = (readyMs.get(otherThan(node)) ?? 0) <= performance.now();
          if (node === leader) failoverAtMs = hasSuccessor ? performance.now() + 6000 : Number.POSITIVE_INFINITY;
        },
        async start(node) {
          readyMs.set(node, performance.now() + 5000);
          if (node === leader) failoverAtMs = undefined;
        },
        close: async () => {},
      };
    };
    const result = await check(open, { scenarios: ['each node crashes'] });
    expect(row(result, 'one node crashed')?.[1]).toMatch(/^about 6(\.\d)? s$/);
  });

  test('gives only a lower bound if the end of a fault has moved a leader that the kit cannot see', async () => {
    const open = (): Store => {
      const ids: string[] = [];
      let electedAtMs = 0;
      return {
        nodes: ['a', 'b'],
        settleMs: 20_000,
        write: (id) => pause(100).then(() => (performance.now() >= electedAtMs && ids.push(id) ? 'ok' : 'failed')),
        read: () => pause(100).then(() => [...ids]),
        stop: async () => {},
        start: async () => {},
        close: async () => {},
        // A node that is resumed forces an election, so the next freeze may again miss the leader.
        async freeze(_, isFrozen) {
          if (!isFrozen) electedAtMs = performance.now() + 2000;
        },
      };
    };
    const result = await check(open, { scenarios: ['each node freezes'] });
    expect(row(result, 'one node froze')?.[1]).toMatch(/^at least [12]/);
  });

  test('says that one node loses everything with its disk, which only a budget for that makes a violation', async () => {
    const resultWith = (budget: NonNullable<Store['budget']>) =>
      check(() => ({ ...forgetting(() => false), budget }), crash);
    const usual = await resultWith({ lostMs: 1000 });
    expect([usual.verdict, row(usual, 'the disk was lost')?.[0]]).toEqual(['conforms', 'everything']);
    expect(kindsIn(await resultWith({ 'machine-loss': { lostMs: 1000 } }))).toEqual(['machine loss beyond the budget']);
  });
});

describe('the scenarios of the table', () => {
  const lossy = { ...withVoters, lagMs: 1000 };
  const namesIn = ({ summaries = [] }: SystemResult) => summaries.map(({ name }) => name);

  test('all exist, and the help names all faults', () => {
    const goalsOf = (store: Store) => planFor(validated(store).kind, store, {}).goals;
    const [three, two] = [memoryCluster('machine faults'), memoryCluster('quorum of all')];
    const { quorum: _, leader: _leader, restoreQuorum: _restore, fullCopies: _copies, ...plain } = three;
    const library = { ...plain, runSecondProcess: async () => {} };
    const inContainers = { ...plain, recreate: async () => ({ proof: 'new containers' }), bringUp: async () => {} };
    const measured = [three, two, plain, library, inContainers]
      .flatMap(goalsOf)
      .filter(({ measureRank }) => measureRank !== undefined);
    expect(new Set(measured.map(({ cases }) => cases[0]?.id))).toEqual(new Set(tableScenarios));
    expect(new Set(['crash', 'freeze', ...Object.keys(faultsInHelp)])).toEqual(new Set(faults.map(({ name }) => name)));
  });

  test('run first, and may use the time that shrinking would get', long, async () => {
    const result = await check(() => asynchronousStore(lossy), { timeLimitMs: 600_000 });
    // They are listed by their dates, and the second shares the cluster of the first, whose simulated clock has run ahead.
    expect(namesIn(result).slice(0, 2)).toEqual(['ordinary use, without any fault', "the leader's machine is lost"]);
    expect(row(result, 'a follower crashed')?.[0]).toBe('none');
  });

  const firstTwo = ['crash-leader', 'lost-leader-machine'];

  test('share a cluster that is slow to start, and each counts only its own loss', long, async () => {
    const runWith = async (openMs: number) => {
      const open = () => pause(openMs).then(() => asynchronousStore(lossy));
      const result = await check(open, { scenarios: firstTwo, shrinkExecutions: 0 });
      const files = new Set(result.summaries?.flatMap(({ purpose, file }) => (purpose === 'search' ? file : [])));
      const lost = Number.parseInt(row(result, "the leader's machine")?.[0] ?? '', 10);
      return { kinds: kindsIn(result), clusters: files.size, lost };
    };
    const [quick, slow] = [await runWith(0), await runWith(6000)];
    expect([quick.clusters, slow.clusters, slow.kinds]).toEqual([2, 1, ['acknowledged write lost']]);
    expect(Math.abs(slow.lost - quick.lost)).toBeLessThan(quick.lost / 5);
  });

  test('do not share a cluster whose former leader has not rejoined', long, async () => {
    const open = () => pause(6000).then(() => asynchronousStore({ ...lossy, startMs: 15_000 }));
    const result = await check(open, { scenarios: firstTwo, shrinkExecutions: 0 });
    expect(new Set(result.summaries?.flatMap(({ purpose, file }) => (purpose === 'search' ? file : []))).size).toBe(2);
  });

  test('keep a leader cut off until a slow election has replaced it, also one beyond settleMs', long, async () => {
    const lostWith = async (settleMs: number) => {
      const open = () => ({ ...asynchronousStore({ ...withVoters, failoverMs: 30_000 }), settleMs });
      return row(await check(open, { scenarios: ['in the minority'], shrinkExecutions: 0 }), 'the leader got cut')?.[0];
    };
    expect([await lostWith(50_000), await lostWith(15_000)]).toEqual(
      Array(2).fill(expect.stringMatching(/^\d+, the last/)),
    );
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

test('a follower that has missed writes, and promotes itself after a long lease, loses them', long, async () => {
  const openWith = (leaseMs: number) => () => {
    const store = asynchronousStore({ ...withVoters, failoverMs: 1e9 });
    const downSinceMs = new Map<string, number>();
    const isPromoted = (): boolean =>
      !downSinceMs.has('b') && performance.now() - (downSinceMs.get('a') ?? 1e12) > leaseMs;
    return {
      ...store,
      stop: (node: string) => store.stop(node).then(() => downSinceMs.set(node, performance.now())),
      start: (node: string) => store.start(node).then(() => downSinceMs.delete(node)),
      read: () => (isPromoted() && store.readNode ? store.readNode('b') : store.read()),
    };
  };
  const verdictWith = async (leaseMs: number) =>
    (await check(openWith(leaseMs), { scenarios: ['is left alone'], bail: true, shrinkExecutions: 0 })).verdict;
  expect([await verdictWith(18_000), await verdictWith(1e9)]).toEqual(['violates', 'conforms']);
});

describe('a budget', () => {
  const stores = sample(budgetedStores, { seed: testSeed, numRuns: isWhole ? 60 : 6, unbiased: true });

  test.for(stores)('is judged rightly (%#, exceeds: $exceeds)', long, async (store) => {
    const result = await check(() => asynchronousStore(store), { runs: 2, bail: true, shrinkExecutions: 0 });
    const story = JSON.stringify({ store, complaints: complaints(result) });
    if (store.exceeds === undefined) expect(complaints(result), story).toEqual([]);
    else expect(kindsIn(result).join(), story).toMatch(store.exceeds === 'lostMs' ? /lost|loss/ : /stall/);
  });

  test('that is generous makes a run no longer', async () => {
    const lengthWith = (lostMs: number) =>
      inFakeTime(async () => {
        const open = () => asynchronousStore({ ...pair, syncMs: 1000, budget: { lostMs } });
        const { verdict } = await checkSystem(open, { scenarios: ['all nodes crash under load'], runs: 0 });
        return { verdict, ms: performance.now() };
      });
    const tight = await lengthWith(2000);
    const generous = await lengthWith(120_000);
    expect([tight.verdict, generous.verdict]).toEqual(['conforms', 'conforms']);
    expect(generous.ms).toBeLessThan(1.1 * tight.ms);
  });

  test('is not kept where the loss has no upper bound', long, async () => {
    const open = () => {
      const store = asynchronousStore({ ...pair, budget: { lostMs: 120_000 } });
      const lost = new Set<string>();
      let crashes = 0;
      // Each crash takes more writes than the one before, whenever it comes.
      const stop = async (node: string): Promise<void> => {
        if (node === 'a') for (const id of (await store.read()).slice(-10 * ++crashes)) lost.add(id);
        await store.stop(node);
      };
      const read = async () => (await store.read()).filter((id) => !lost.has(id));
      const { readNode: _, ...withoutNodes } = store;
      return { ...withoutNodes, stop, read };
    };
    const result = await check(open, { scenarios: ['all nodes crash under load'], properties: ['DU-1'] });
    expect([result.verdict, complaints(result)]).toEqual([
      'unknown',
      [expect.stringContaining('the loss stopped growing')],
    ]);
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
