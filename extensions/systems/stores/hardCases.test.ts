/** Flaws that show only in a long outage, in values, expiring keys or transactions, or in the order of lagging reads. */
import { describe, expect, test } from 'vitest';
import type { SystemOptions } from '../runner/checkSystem.ts';
import type { Design } from '../testing/generated/design.ts';
import { Replicas } from '../testing/generated/replicas.ts';
import { replicatedStore } from '../testing/generated/soundStore.ts';
import { type Flaw, openStore } from '../testing/generated/store.ts';
import { memoryCluster, pause } from '../testing/memoryCluster.ts';
import { check } from '../testing/verdicts.ts';
import type { Replicated } from './driver/store.ts';

const design: Design = {
  layout: 'failover',
  size: 3,
  repair: 'at once',
  hasLocalRead: true,
  hasKeys: false,
  hasValues: false,
  withoutQuorum: 'fails',
  client: 'in turn',
  callMs: 100,
  recoveryMs: 500,
};

/** The kinds of the violations of the sound store with these changes. */
async function kindsWith(
  change: (sound: Replicated, replicas: Replicas) => Partial<Replicated>,
  options: SystemOptions,
  hasValues = false,
) {
  const open = (): Replicated => {
    const replicas = new Replicas(design);
    const sound = replicatedStore({ ...design, hasValues }, replicas);
    return { ...sound, ...change(sound, replicas) };
  };
  const { findings } = await check(open, { ...options, bail: true, shrinkExecutions: 0 });
  return findings.flatMap(({ status, failure }) => (status === 'violation' ? failure.kind : []));
}

/** A returning node never shows the ids that `drops` chooses among those which it has missed. */
function catchingUp(drops: (missed: readonly string[], downMs: number) => readonly string[]) {
  return (sound: Replicated, { ids }: Replicas): Partial<Replicated> => {
    const stopped = new Map<string, { readonly atMs: number; readonly ids: number }>();
    const dropped = new Set<string>();
    return {
      stop(node) {
        stopped.set(node, { atMs: performance.now(), ids: ids.size });
        return sound.stop(node);
      },
      start(node) {
        const { atMs = 0, ids: before = 0 } = stopped.get(node) ?? {};
        for (const id of drops([...ids.keys()].slice(before), performance.now() - atMs)) dropped.add(`${node} ${id}`);
        return sound.start(node);
      },
      readNode: async (node) => ((await sound.readNode?.(node)) ?? []).filter((id) => !dropped.has(`${node} ${id}`)),
    };
  };
}

test.for([
  ['forgets what a node has missed after 15 s', catchingUp((missed, downMs) => (downMs > 15_000 ? missed : []))],
  ['fetches only the first 1,000 missed writes', catchingUp((missed) => missed.slice(1000))],
] as const)('a store that %s is caught only by the long outage', { tags: 'long' }, async ([, flaw]) => {
  expect(await kindsWith(flaw, { scenarios: ['followers crash in turn'] })).toEqual([]);
  expect(await kindsWith(flaw, { scenarios: ['a follower is down for long'] })).toEqual(['replica lost writes']);
});

test('a store that lists its ids in an outage must also serve their values', { tags: 'long' }, async () => {
  const refusing = (sound: Replicated, { all }: Replicas): Partial<Replicated> => ({
    readValue: async (id) =>
      all.some(({ isStopped }) => isStopped) ? Promise.reject(new Error('503')) : sound.readValue?.(id),
  });
  const scenarios = ['followers crash in turn'];
  expect(await kindsWith(() => ({}), { scenarios }, true)).toEqual([]);
  expect(await kindsWith(refusing, { scenarios }, true)).toEqual(['no value with a quorum']);
});

test('reads that may lag must not go back, if they are declared monotonic', { tags: 'long' }, async () => {
  const lagging = (monotonicReads: boolean) => (): Partial<Replicated> => ({ staleReads: true, monotonicReads });
  const alternating = (monotonicReads: boolean) => (sound: Replicated) => {
    let reads = 0;
    const read = async () => (await sound.read()).slice(0, ++reads % 2 === 0 && reads > 4 ? -20 : undefined);
    return { ...lagging(monotonicReads)(), read };
  };
  const scenarios = ['the leader crashes under load'];
  expect(await kindsWith(lagging(true), { scenarios })).toEqual([]);
  expect(await kindsWith(alternating(false), { scenarios })).toEqual([]);
  expect(await kindsWith(alternating(true), { scenarios })).toEqual(['read goes back']);
});

test('the kit empties no second disk while the first node has not rejoined', { tags: 'long' }, async () => {
  const emptied = new Set<number>();
  const open = (): Replicated => {
    const replicas = new Replicas(design);
    let count = 0;
    const replace = async (node: string): Promise<void> => {
      // The node waits for an operator to take it back.
      Object.assign(replicas.named(node), { isDamaged: true, isStopped: false }).changes.clear();
      count += 1;
      emptied.add(count);
    };
    return { ...replicatedStore({ ...design, hasLocalRead: false }, replicas), replace };
  };
  const { findings } = await check(open, {
    scenarios: ['disks are replaced in turn'],
    bail: true,
    shrinkExecutions: 0,
  });
  expect([...emptied]).toEqual([1]);
  expect(findings.map(({ failure }) => failure.message)).toEqual([expect.stringContaining('may not have rejoined')]);
});

describe('richer data', { tags: 'long' }, () => {
  const rich: Design = {
    ...design,
    hasKeys: true,
    hasValues: true,
    hasFewValues: true,
    hasExpiry: true,
    transactions: 'isolated',
  };
  const crash = { fault: 'crash', role: 'a follower', load: 'always', nth: 1, count: 2 } as const;
  const scenarios = [
    'contend for rows',
    'the leader crashes amid',
    'followers crash in turn',
    'freeze of a follower, under',
  ];

  async function found(flaw: Flaw | undefined, selected = scenarios): Promise<readonly string[]> {
    const open = () => openStore({ design: rich, ...(flaw && { flaw }) });
    const { findings, verdict } = await check(open, { scenarios: selected, bail: true, shrinkExecutions: 0 });
    expect(verdict).not.toBe('unknown');
    return [...new Set(findings.map(({ failure }) => `${failure.property}: ${failure.kind}`))];
  }

  test('a sound store conforms', async () => {
    expect(await found(undefined)).toEqual([]);
  });

  test.for<[Partial<Flaw> & Pick<Flaw, 'effect'>, string]>([
    [{ effect: 'tears transactions' }, 'TX-1: transaction torn'],
    [{ effect: 'tears transactions on a node' }, 'TX-1: transaction torn'],
    [{ effect: 'loses updates' }, 'TX-2: update lost'],
    [{ effect: 'drops every update of a row' }, 'TX-2: update lost'],
    [{ effect: 'drops the updates of a long row' }, 'TX-2: update lost'],
    [{ effect: 'loses the rows that it updates' }, 'TX-2: update lost'],
    [{ effect: 'expires keys early', count: 100 }, 'DU-1: acknowledged write lost'],
    [{ effect: 'brings expired keys back', fault: 'freeze', nth: 3 }, 'DU-1: expired key is back'],
    [{ effect: 'keeps expired keys on a node', fault: 'freeze', nth: 3 }, 'CL-4: copies differ'],
    [{ effect: 'gives a node names without their bytes' }, 'SC-24: replica lacks a value'],
  ])('a store that $0.effect violates', async ([flaw, finding]) => {
    expect(await found({ ...crash, ...flaw })).toEqual([finding]);
  });

  test.for([
    [5000, 'conforms'],
    [Number.POSITIVE_INFINITY, 'violates'],
  ] as const)('a store with stale reads whose updates show after %d ms %s', async ([lagMs, verdict]) => {
    const open = () => {
      const store = openStore({ design: rich });
      const seenMs = new Map<string, number>();
      const isShown = (id: string, place: number): boolean => {
        if (!seenMs.has(id)) seenMs.set(id, performance.now());
        return place === 0 || performance.now() >= (seenMs.get(id) ?? 0) + lagMs;
      };
      const readRows = async (node?: string) => {
        const rows = Object.entries((await store.readRows?.(node)) ?? {});
        return Object.fromEntries(rows.map(([row, ids]) => [row, node === undefined ? ids.filter(isShown) : ids]));
      };
      return { ...store, readRows, staleReads: true };
    };
    expect((await check(open, { scenarios: ['contend for rows'], shrinkExecutions: 0 })).verdict).toBe(verdict);
  });

  test.for<[string, Partial<Flaw> & Pick<Flaw, 'effect'>]>([
    ['a follower is frozen for long', { effect: 'leaves a node behind', fault: 'freeze', afterMs: 15_000 }],
    ['a follower is cut off for long', { effect: 'leaves a node behind', fault: 'partition', afterWrites: 10_000 }],
    [
      'the leader is frozen for long',
      { effect: 'loses its newest writes', fault: 'freeze', role: 'the leader', afterMs: 15_000 },
    ],
    [
      'too many nodes are down for long',
      { effect: 'acknowledges ahead of its replicas', role: 'a majority', afterMs: 15_000 },
    ],
  ])('"%s" shows a flaw that needs a timeout or a full buffer', async ([scenario, flaw]) => {
    // Plain ids are enough, and reading keys and rows as well would take three times as long.
    const open = () => openStore({ design, flaw: { ...crash, ...flaw } });
    expect((await check(open, { scenarios: [scenario], bail: true, shrinkExecutions: 0 })).verdict).toBe('violates');
  });

  test.for<[string, Partial<Design>, Partial<Flaw> & Pick<Flaw, 'effect'>]>([
    [
      'a node is cut off for long',
      { layout: 'leaderless', callMs: 200, withoutQuorum: 'hangs' },
      { effect: 'loses its newest writes', fault: 'partition', role: 'one node', afterWrites: 1500 },
    ],
    [
      'a node is frozen for long',
      { layout: 'leaderless', callMs: 1000 },
      { effect: 'refuses writes', fault: 'freeze', role: 'one node', afterMs: 15_000 },
    ],
    [
      'a node is down for long',
      { layout: 'sharded' },
      { effect: 'loses its oldest writes', role: 'one node', afterMs: 15_000 },
    ],
    [
      'the leader is cut off for long',
      { hasLocalRead: false },
      { effect: 'acknowledges ahead of its replicas', fault: 'partition', role: 'the leader', afterMs: 15_000 },
    ],
    [
      'power of all nodes, idle',
      { recoveryMs: 3000 },
      { effect: 'syncs only on the leader', fault: 'power', role: 'all nodes', load: 'idle' },
    ],
  ])(
    '"%s" shows a flaw although the store is slow, has shards or shows no copies',
    async ([scenario, changes, flaw]) => {
      const open = () => openStore({ design: { ...design, ...changes }, flaw: { ...crash, ...flaw } });
      expect((await check(open, { scenarios: [scenario], bail: true, shrinkExecutions: 0 })).verdict).toBe('violates');
    },
  );
});

test('a store whose read takes half of settleMs gets its verdict', { tags: 'long' }, async () => {
  const open = (): Replicated => {
    const sound = replicatedStore(design);
    return { ...sound, read: () => pause(sound.settleMs / 2).then(sound.read) };
  };
  expect(await check(open, { scenarios: ['followers crash in turn', 'all nodes crash under'] })).toMatchObject({
    verdict: 'conforms',
    findings: [],
  });
});

test('the value of a write that was only seen, and never acknowledged, gets time to reach a node', {
  tags: 'long',
}, async () => {
  const lagging = (sound: Replicated): Partial<Replicated> => {
    const asked = new Set<string>();
    const isUnanswered = (id: string): boolean => id === 'w9';
    return {
      monotonicReads: true,
      valueEvery: 8,
      write: async (id, value) => sound.write(id, value).then((answer) => (isUnanswered(id) ? 'unknown' : answer)),
      async readNodeValue(node, id) {
        const isFirst = !asked.has(node + id);
        asked.add(node + id);
        return isFirst && isUnanswered(id) ? undefined : sound.readNodeValue?.(node, id);
      },
    };
  };
  expect(await kindsWith(lagging, { scenarios: ['followers crash in turn'] }, true)).toEqual([]);
});

test('a driver whose write drops the values is checked without them, and cannot pass', { tags: 'long' }, async () => {
  const open = (): Replicated => {
    const sound = replicatedStore({ ...design, hasValues: true, hasFewValues: true });
    return { ...sound, write: (id) => sound.write(id) };
  };
  const { verdict, notTried } = await check(open, { scenarios: ['followers crash in turn'] });
  expect(verdict).toBe('unknown');
  expect(notTried).toContainEqual(expect.stringContaining('does not return the value that write() got'));
});

describe('a full copy', { tags: 'long' }, () => {
  /** A node that returns after the log was discarded gets a copy, which takes three seconds. */
  function copying(resumesWrongly: boolean): Replicated {
    const replicas = new Replicas(design);
    const sound = replicatedStore(design, replicas);
    const [outrun, hollow, endsMs] = [new Set<string>(), new Set<string>(), new Map<string, number>()];
    const isReceiving = (node: string): boolean => performance.now() < (endsMs.get(node) ?? 0);
    let copies = 0;
    return {
      ...sound,
      notPromised: { 'CL-1': 'it is not the subject here' },
      async compact() {
        for (const { name, isStopped } of replicas.all) if (isStopped) outrun.add(name);
      },
      stop(node) {
        if (isReceiving(node)) (resumesWrongly ? hollow : outrun).add(node);
        endsMs.delete(node);
        return sound.stop(node);
      },
      start(node) {
        if (outrun.delete(node)) {
          copies += 1;
          endsMs.set(node, performance.now() + 3000);
        }
        return sound.start(node);
      },
      isReceivingCopy: async (node) => isReceiving(node),
      fullCopies: async () => copies,
      async readNode(node) {
        if (isReceiving(node)) throw new Error('loading');
        return ((await sound.readNode?.(node)) ?? []).slice(hollow.has(node) ? 100 : 0);
      },
    };
  }
  const receiver = { scenarios: ['the receiver of a copy'], bail: true, shrinkExecutions: 0 };

  test('is told from an incremental one in the table', async () => {
    const { totals } = await check(() => copying(false), {
      scenarios: ['a follower crashes under', 'log is discarded'],
    });
    expect(totals?.incidents?.map(({ happened, costs }) => [happened, costs[2]?.text.split(', ').at(-1)])).toEqual([
      ['a follower crashed', 'incrementally'],
      ['a follower crashed, and the log was discarded', 'by a full copy'],
    ]);
  });

  test('is not expected of a store that says that its log has stayed', async () => {
    const open = () => ({ ...copying(false), compact: async () => false });
    const { totals } = await check(open, { scenarios: ['log is discarded'] });
    expect(totals?.incidents).toMatchObject([{ happened: 'a follower crashed, and the log was kept for it' }]);
  });

  test('that a crash has interrupted must begin again', async () => {
    expect(await check(() => copying(false), receiver)).toMatchObject({ verdict: 'conforms', unproven: [] });
    const { findings } = await check(() => copying(true), receiver);
    expect(findings.map(({ failure }) => failure.kind)).toEqual(['replica lost writes']);
  });
});

test('a read that has hung since a fault may answer while the kit counts full copies', async () => {
  const open = (): Replicated => {
    const sound = memoryCluster();
    let hangsNext = false;
    let release = (): void => {};
    return {
      ...sound,
      async stop(node) {
        await sound.stop(node);
        hangsNext = true;
      },
      async read() {
        const hangs = hangsNext;
        hangsNext = false;
        if (hangs)
          await new Promise<void>((resolve) => {
            release = resolve;
          });
        return sound.read();
      },
      async fullCopies() {
        release();
        await pause(500);
        return 0;
      },
    };
  };
  expect((await check(open, { scenarios: ['crash-follower'] })).findings).toEqual([]);
});
