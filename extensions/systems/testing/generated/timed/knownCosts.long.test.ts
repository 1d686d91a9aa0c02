/** Stores whose loss or stall is known, and easy to get wrong. Each must get its verdict and its row. */
import { describe, expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../../../adapters/testing/effort.ts';
import type { Cost } from '../../../../../engine/search/index.ts';
import type { SystemResult } from '../../../runner/checkSystem.ts';
import type { Budget } from '../../../stores/driver/budget.ts';
import { asReplicated } from '../../../stores/driver/design.ts';
import { procedures } from '../../../stores/driver/procedures.ts';
import type { Store } from '../../../stores/driver/store.ts';
import { pause } from '../../memoryCluster.ts';
import { check } from '../../verdicts.ts';
import { isNear } from '../cells.ts';
import { type TimedDesign, worstOf } from './design.ts';
import { timedStore } from './store.ts';

const seeds = Array.from({ length: isWhole ? 5 : 1 }, (_, nth) => testSeed + nth);

const sound: TimedDesign = {
  size: 3,
  shards: 1,
  isReplicated: true,
  showsRoles: true,
  firstLeader: 0,
  electionMs: 3000,
  saveMs: 0,
  shipMs: 0,
  handoverMs: 0,
  startMs: 100,
  phase: 0,
  rejoin: 'discards',
  hangs: false,
  hasDiskFaults: false,
};
const unreplicated = { isReplicated: false, showsRoles: false, electionMs: undefined } as const;

function storeWith(differences: Partial<TimedDesign>): Store {
  return { ...timedStore({ ...sound, ...differences }).driver, settleMs: 20_000 };
}

/** A sound store, and a function that makes all its nodes forget the newest writes. */
function forgetful(budget: Budget) {
  const store = storeWith({ electionMs: 100, budget });
  const acknowledged: string[] = [];
  const forgotten = new Set<string>();
  const kept = (ids: readonly string[] = []) => ids.filter((id) => !forgotten.has(id));
  const driver: Store = {
    ...store,
    async write(id) {
      const answer = await store.write(id);
      if (answer === 'ok') acknowledged.push(id);
      return answer;
    },
    read: async () => kept(await store.read()),
    readNode: async (node) => kept(await store.readNode?.(node)),
  };
  const forget = (count: number): string => {
    for (const id of acknowledged.splice(-count)) forgotten.add(id);
    return 'it took effect';
  };
  return { driver, forget };
}

function losesInShutdown(): Store {
  const { driver, forget } = forgetful({ lostMs: 2000, 'rolling-restart': { lostMs: 0 } });
  return {
    ...driver,
    async stopGracefully(node) {
      if (node === (await asReplicated(driver)?.leader?.())) forget(3);
      return driver.stopGracefully?.(node);
    },
  };
}

function losesInProcedure(): Store {
  const { driver, forget } = forgetful({ lostMs: 2000 });
  return { ...driver, ...procedures({ drop: { steps: [{ run: async () => forget(7) }] } }) };
}

function stallsInProcedure(): Store {
  const store = storeWith({ electionMs: 100, budget: { stalledMs: 2000 } });
  let untilMs = 0;
  const isOver = (): boolean => performance.now() >= untilMs;
  const run = async (): Promise<void> => {
    untilMs = performance.now() + 5000;
  };
  return {
    ...store,
    write: (id) => (isOver() ? store.write(id) : pause(50).then(() => 'failed')),
    ...procedures({ pause: { steps: [{ run }, { until: async () => isOver() }] } }),
  };
}

/** One node whose other members are given. Each of their calls first awaits `reach`. */
function singleNode(members: (reach: (ms: number) => Promise<void>) => Partial<Store>, onCrash = () => {}): Store {
  const ids: string[] = [];
  let isUp = true;
  const reach = async (ms: number): Promise<void> => {
    await pause(ms);
    if (!isUp) throw new Error('connection refused');
  };
  return {
    nodes: ['a'],
    settleMs: 5000,
    async write(id) {
      await reach(50);
      ids.push(id);
      return 'ok';
    },
    read: () => reach(20).then(() => [...ids]),
    async stop() {
      isUp = false;
      onCrash();
    },
    async start() {
      isUp = true;
    },
    close: async () => {},
    ...members(reach),
  };
}

/** A crash keeps the names of the last 300 ms, but not their values. */
function keepsOnlyNames(): Store {
  const files = new Map<string, { value: string | undefined; readonly atMs: number }>();
  const loseValues = (): void => {
    for (const file of files.values()) if (performance.now() - file.atMs < 300) file.value = undefined;
  };
  return singleNode(
    (reach) => ({
      budget: { lostMs: 2000 },
      valueBytes: 16,
      async write(id, value) {
        await reach(50);
        files.set(id, { value, atMs: performance.now() });
        return 'ok';
      },
      read: () => reach(20).then(() => [...files.keys()]),
      readValue: (id) => reach(2).then(() => files.get(id)?.value),
    }),
    loseValues,
  );
}

type Row = readonly string[];

/** @param commit gives a row after a transaction, from the row as it is now and as the transaction has read it. */
function withRows(commit: (id: string, now: Row, read: Row) => Row): Store {
  const rows: Record<string, Row> = {};
  return singleNode((reach) => ({
    isolation: 'serializable',
    async transact(id, names) {
      const read = names.map((name) => rows[name] ?? []);
      await reach(50);
      for (const [nth, name] of names.entries()) rows[name] = commit(id, rows[name] ?? [], read[nth] ?? []);
      return 'ok';
    },
    readRows: () => reach(20).then(() => ({ ...rows })),
  }));
}

function costsIn({ totals }: SystemResult, happened: RegExp): readonly Cost[] {
  const row = totals?.incidents?.find((each) => happened.test(each.happened));
  expect(row, `a row like ${happened}`).toBeDefined();
  return row?.costs ?? [];
}

const lost = (result: SystemResult, happened: RegExp) => costsIn(result, happened)[0];
const stalled = (result: SystemResult, happened: RegExp) => costsIn(result, happened)[1];

function expectAbout(cost: Cost | undefined, ms: number): void {
  expect(isNear(cost?.ms?.atMost ?? Number.NaN, ms), `${cost?.text} is about ${ms} ms`).toBe(true);
}

/** The cell shows harm, and either states no upper bound or one that reaches this time. */
function expectRoomFor(cost: Cost | undefined, ms: number): void {
  expect(cost?.ms?.atLeast, cost?.text).toBeGreaterThan(0);
  expect(cost?.ms?.atMost ?? Number.POSITIVE_INFINITY, cost?.text).toBeGreaterThanOrEqual(0.9 * ms);
}

describe.for(seeds)('with the seed %i', (seed) => {
  /** @param broken the properties that must fail. Without any, the store must conform. */
  async function judged(open: () => Store, ...broken: readonly string[]): Promise<SystemResult> {
    const result = await check(open, { seed, runs: 2, shrinkExecutions: 0 });
    const violations = result.findings.filter(({ status }) => status === 'violation').map(({ failure }) => failure);
    const story = violations.map(({ message }) => message).join('\n');
    expect(result.verdict, story).toBe(broken.length > 0 ? 'violates' : 'conforms');
    expect(violations.map(({ property }) => property)).toEqual(expect.arrayContaining([...broken]));
    return result;
  }

  test('a failover of 3 s keeps a budget of 3.5 s', async () => {
    const result = await judged(() => storeWith({ budget: { stalledMs: 3500 } }));
    expectAbout(stalled(result, /^the leader crashed$/), 3000);
  });

  test('a failover of 1.1 s keeps a budget of 1.5 s, although writes hang on the frozen leader', async () => {
    const result = await judged(() => storeWith({ electionMs: 1100, hangs: true, budget: { stalledMs: 1500 } }));
    expectAbout(stalled(result, /^the leader froze$/), 1100);
  });

  test('a leader that ships its log every 15 s exceeds a budget of 3 s', async () => {
    const open = () => storeWith({ electionMs: undefined, shipMs: 15_000, budget: { lostMs: 3000 } });
    expectRoomFor(lost(await judged(open, 'DU-1'), /machine was lost/), 15_000);
  });

  test('a node that saves once a minute can lose a minute', async () => {
    const result = await judged(() => storeWith({ ...unreplicated, size: 1, saveMs: 60_000 }), 'DU-1');
    expectRoomFor(lost(result, /^the node crashed$/), 60_000);
  });

  const single = { ...unreplicated, size: 1, budget: { lostMs: 2000 } } as const;
  const crashWith = async (differences: Partial<TimedDesign>) => {
    const options = { seed, scenarios: ['all nodes crash under load'], runs: 0, shrinkExecutions: 0 };
    const result = await check(() => storeWith({ ...single, ...differences }), options);
    return { verdict: result.verdict, cell: lost(result, /^the node crashed$/) };
  };

  test('a node that saves every 20 writes keeps no budget, and its loss is given in writes', async () => {
    const { verdict, cell } = await crashWith({ saveMs: 1, savesBy: 'count', saveWrites: 20 });
    expect([verdict, cell?.text]).toEqual(['violates', expect.stringMatching(/^at least 1[4-9], however long ago/)]);
  });

  test.for<[Partial<TimedDesign>, string]>([
    [{ saveMs: 500, savesBy: 'next write' }, 'violates'],
    [{ saveMs: 500, savesBy: 'age' }, 'violates'],
    [{ saveMs: 3000, savesBy: 'count or timer', saveWrites: 15 }, 'violates'],
    [{ saveMs: 1500, savesBy: 'count or timer', saveWrites: 15 }, 'conforms'],
    [{ saveMs: 2100 }, 'violates'],
    [{ saveMs: 1950 }, 'conforms'],
  ])('with a budget of 2 s, a node with %j %s', async ([differences, expected]) => {
    const { verdict, cell } = await crashWith(differences);
    expect(verdict, cell?.text).toBe(expected);
    expectRoomFor(cell, worstOf({ ...sound, ...single, ...differences }, 'crash', 'the node').lostMs);
  });

  test('a failover that takes from 3 to 9 s exceeds a budget of 7 s, although the first is quick', async () => {
    const open = () => storeWith({ electionSpreadMs: 6000, budget: { stalledMs: 7000 } });
    const result = await check(open, { seed, scenarios: ['the leader crashes under load'], shrinkExecutions: 0 });
    const cell = stalled(result, /^the leader crashed$/);
    expect([result.verdict, cell?.text]).toEqual(['violates', expect.stringMatching(/^about [78]/)]);
  });

  test('a lost machine exceeds its budget, although a leader that returns would merge its writes', async () => {
    const open = () => storeWith({ shipMs: 20, rejoin: 'merges', budget: { 'machine-loss': { lostMs: 100 } } });
    expectRoomFor(lost(await judged(open, 'DU-1'), /machine was lost/), 500);
  });

  test('writes that only a diverged former leader holds are lost', async () => {
    const result = await judged(() => storeWith({ shipMs: 20, rejoin: 'diverges' }), 'DU-1');
    expectRoomFor(lost(result, /^the leader got cut off$/), 3000);
    expect(result.findings.map(({ failure }) => failure.kind)).toContain('acknowledged write lost');
  });

  test.for([
    [5000, { stalledMs: 1000 }],
    [3000, { stalledMs: 15_000, 'rolling-restart': { stalledMs: 500 } }],
  ] as const)('a handover of %i ms exceeds the budget %j', async ([handoverMs, budget]) => {
    const result = await judged(() => storeWith({ electionMs: 100, handoverMs, budget }), 'WQ-12');
    expectAbout(stalled(result, /^the leader shut down/), handoverMs);
  });

  test('shards without replicas stall for as long as a node is down', async () => {
    const open = () => storeWith({ ...unreplicated, shards: 3, budget: { stalledMs: 2000 } });
    const result = await check(open, { seed, shrinkExecutions: 0 });
    expectRoomFor(stalled(result, /^one node crashed$/), Number.POSITIVE_INFINITY);
  });

  test('values that are lost within the budget break no promise, although their names stay', async () => {
    expectAbout(lost(await judged(keepsOnlyNames), /^the node crashed$/), 300);
  });

  test('a shutdown that loses three writes exceeds a budget of its own', async () => {
    expect(lost(await judged(losesInShutdown, 'DU-1'), /^the leader shut down/)?.writes?.atLeast).toBe(3);
  });

  test('a procedure that stalls writes for 5 s exceeds a budget of 2 s', async () => {
    expectAbout(stalled(await judged(stallsInProcedure, 'WQ-12'), /^the procedure pause ran$/), 5000);
  });

  test('a procedure may lose no write, whatever faults may lose', async () => {
    expect(lost(await judged(losesInProcedure, 'DU-1'), /^the procedure drop ran$/)?.writes?.atLeast).toBe(7);
  });

  test('only a store that adds each update to the rows as they are keeps TX-2', async () => {
    await judged(() => withRows((id, now) => [...now, id]));
    await judged(() => withRows((id, _, read) => [...read, id]), 'TX-2');
    await judged(() => withRows((id, now) => (now.length > 0 ? now : [id])), 'TX-2');
  });
});
