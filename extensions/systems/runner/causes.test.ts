/** A loss counts whichever scenario shows it, and is blamed on no harsher a fault than it needs. */
import os from 'node:os';
import { expect, test } from 'vitest';
import { WRITES_LOST } from '../../../reports/cases/incidents.ts';
import { memoryCluster } from '../testing/memoryCluster.ts';
import { forgetting } from '../testing/singleNode.ts';
import { check, withVerdict } from '../testing/verdicts.ts';

/** One write in the time of a slow disk, so that a load stays small. */
function slowed<Driver extends ReturnType<typeof forgetting>>(driver: Driver): Driver {
  const pause = () => new Promise((go) => setTimeout(go, 100));
  return { ...driver, write: (id: string) => pause().then(() => driver.write(id)) };
}

/** From some crash on, its reads have an id that nobody wrote. */
function inventing(firstCrash: number, loses: (crashes: number) => boolean) {
  let isInventing = false;
  const store = forgetting((crashes) => {
    isInventing = crashes >= firstCrash;
    return loses(crashes);
  });
  const read = async () => [...(await store.read()), ...(isInventing ? ['ghost'] : [])];
  return slowed({ ...store, read, readNode: read });
}

test('a scenario that is about another promise still shows a loss', async () => {
  const options = { scenarios: ['too many nodes crash'], shrinkExecutions: 0 };
  const lossy = await check(() => slowed(forgetting(() => true)), options);
  expect([lossy.verdict, withVerdict('fail', lossy)]).toEqual(['violates', ['DU-1']]);
  const sound = await check(() => slowed(forgetting(() => false)), options);
  expect(sound.verdict).toBe('conforms');
  expect(withVerdict('pass', sound)).not.toContain('DU-1');
});

test.each([{ properties: ['WQ-12'] }, { suites: ['quorum'], properties: ['WQ-6'] }])(
  'a loss counts although the user has selected only %j',
  async (selection) => {
    const { verdict, findings } = await check(() => slowed(forgetting(() => true)), { ...selection, bail: true });
    expect([verdict, findings[0]?.failure.property, findings[0]?.replay]).toEqual(['violates', 'DU-1', 'reproduced']);
  },
);

test('a lesser finding does not hide the loss that its scenario would have shown later', async () => {
  const open = () => inventing(1, (crashes) => crashes === 3);
  const result = await check(open, { scenarios: ['all nodes crash three times'], shrinkExecutions: 0 });
  expect(withVerdict('fail', result).toSorted()).toEqual(['DU-1', 'WQ-6']);
});

test('what such a further run has overlooked is not blamed on the next scenario', async () => {
  const open = () => inventing(2, () => false);
  const { summaries = [] } = await check(open, { scenarios: ['nodes crash'], shrinkExecutions: 0 });
  const runs = summaries.filter(({ purpose }) => purpose === 'search');
  const systemChanges = runs.flatMap(({ isFixed, file }, nth) => {
    const next = runs[nth + 1];
    return !isFixed && next?.isFixed ? next.file !== file : [];
  });
  expect(new Set(systemChanges)).toEqual(new Set([true]));
});

test.each([true, false])('a store that does not promise its writes may lose them (readNode: %s)', async (hasCopy) => {
  const open = () => {
    const { readNode, ...store } = slowed(forgetting(() => true));
    return { ...store, ...(hasCopy && { readNode }), notPromised: { 'DU-1': 'it is a cache' } };
  };
  const result = await check(open, { scenarios: ['all nodes crash three times'] });
  expect([result.verdict, result.findings]).toEqual(['conforms', []]);
});

test('with bail, a plain loss is told long before a write could be given up for late', async () => {
  const open = () => {
    const { readNode: _, ...store } = slowed(forgetting(() => true));
    return { ...store, settleMs: 15_000 };
  };
  const options = { scenarios: ['all nodes crash three times'], bail: true, shrinkExecutions: 0 };
  const { findings } = await check(open, options);
  expect(findings).toMatchObject([{ failure: { kind: 'acknowledged write lost' } }]);
  const [, waited] = /waited ([\d.]+) s/.exec(findings[0]?.failure.message ?? '') ?? [];
  expect(Number(waited)).toBeLessThan(3);
});

test('with bail, a node that was not given its time is not said to have lost writes', async () => {
  const open = () => {
    const store = memoryCluster();
    const completeFromMs = new Map<string, number>();
    let staleReads = 0;
    return {
      ...store,
      async start(node: string) {
        completeFromMs.set(node, performance.now() + 6000);
        await store.start(node);
      },
      read: async () => [...(await store.read())].slice(completeFromMs.size > 0 && ++staleReads === 1 ? 1 : 0),
      async readNode(node: string) {
        const ids = [...((await store.readNode?.(node)) ?? [])];
        return performance.now() < (completeFromMs.get(node) ?? 0) ? ids.slice(1) : ids;
      },
    };
  };
  const { findings } = await check(open, { scenarios: ['crash-followers-in-turn'], bail: true, shrinkExecutions: 0 });
  expect(findings.map(({ failure }) => failure.kind)).toEqual(['stale read']);
});

test('where reads may lag, writes count as lost only once they have had their time', async () => {
  const open = () => ({ ...slowed(forgetting(() => true)), staleReads: true, settleMs: 20_000 });
  const outcomeAfter = async (timeLimitMs: number) => {
    const options = { scenarios: ['all nodes crash three times'], shrinkExecutions: 0, timeLimitMs };
    const { verdict, totals } = await check(open, options);
    const row = totals?.incidents?.find(({ times }) => times > 0);
    return [verdict, row?.costs.find(({ column }) => column === WRITES_LOST)?.text];
  };
  expect(await outcomeAfter(15_000)).toEqual(['unknown', expect.stringMatching(/^unknown: \d+ could not be read yet/)]);
  expect(await outcomeAfter(60_000)).toEqual(['violates', expect.stringMatching(/^at least \d+/)]);
});

test.each([
  ['nothing', []],
  ['a kill', ['stop']],
  ['a power loss', ['power']],
])('a loss that needs %s is reported with just that', async (needs, faults) => {
  const open = () => {
    let hasLostPower = false;
    const store = slowed(forgetting(() => needs === 'a kill' || hasLostPower));
    const read = async () => (await store.read()).filter((id) => needs !== 'nothing' || id !== 'w12');
    const cutPower = async () => {
      hasLostPower = true;
      await store.stop('a');
    };
    return { ...store, read, readNode: read, cutPower };
  };
  const { findings } = await check(open, { scenarios: ['all nodes lose power under load'], bail: true });
  const steps = findings[0]?.scenario.steps.map((step) => step.do);
  expect([...new Set(steps?.filter((step) => step === 'stop' || step === 'power'))]).toEqual(faults);
});

test('a store whose calls time out on one cluster gets no verdict, and has lost nothing', async () => {
  let opened = 0;
  const open = () => {
    const store = slowed(forgetting(() => false));
    const isFirst = ++opened === 1;
    let isStarved = false;
    const unlessStarved = async () => {
      if (isStarved) await new Promise((_, fail) => setTimeout(() => fail(new Error('timeout')), 1000));
    };
    const read = () => unlessStarved().then(store.read);
    const start = (node: string) => {
      isStarved = isFirst;
      return store.start(node);
    };
    return {
      ...store,
      fixedLeader: 'a',
      start,
      read,
      readNode: read,
      write: (id: string) => unlessStarved().then(() => store.write(id)),
    };
  };
  const { verdict, properties, findings } = await check(open, { scenarios: ['all nodes crash under load'] });
  expect(verdict).toBe('unknown');
  expect(properties.map(({ reason }) => reason)).toContainEqual(expect.stringContaining('may have been too slow'));
  expect(findings.map(({ failure }) => failure.property)).not.toContain('DU-1');
});

test('a read that has lacked a write counts, although later reads hang on an overloaded machine', async () => {
  const open = () => {
    os.loadavg = () => [1000];
    const store = slowed(forgetting(() => true));
    let hasRestarted = false;
    let hasShownLoss = false;
    const start = (node: string) => {
      hasRestarted = true;
      return store.start(node);
    };
    const read = async () => {
      if (hasShownLoss) await new Promise(() => {});
      const ids = await store.read();
      hasShownLoss = hasRestarted;
      return ids;
    };
    return {
      nodes: store.nodes,
      settleMs: 1000,
      write: store.write,
      stop: store.stop,
      close: store.close,
      start,
      read,
    };
  };
  const result = await check(open, { scenarios: ['all nodes crash under load'], shrinkExecutions: 0, bail: true });
  expect([result.verdict, withVerdict('fail', result)]).toEqual(['violates', ['DU-1']]);
});

test('a driver whose calls block the process does not pass for a slow machine', async () => {
  let blockedMs = 0;
  let clock: (() => number) | undefined;
  const open = () => {
    clock ??= performance.now;
    const unblockedMs = clock;
    performance.now = () => unblockedMs() + blockedMs;
    const store = forgetting(() => false);
    const write = (id: string) => {
      blockedMs += 400;
      return store.write(id);
    };
    return { ...store, fixedLeader: 'a', write, start: async () => {} };
  };
  const result = await check(open, { scenarios: ['all nodes crash three times'], shrinkExecutions: 0 });
  expect([result.verdict, withVerdict('fail', result)]).toEqual(['violates', ['WQ-12']]);
});
