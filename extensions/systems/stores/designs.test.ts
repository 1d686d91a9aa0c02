/** One kind of store: what a plain store is checked for, what a quorum or a placement adds, and nodes that join and leave. */
import { describe, expect, test } from 'vitest';
import { testSeed } from '../../../adapters/testing/effort.ts';
import { sample } from '../../../properties/fastCheck.ts';
import { validated } from '../drivers/validate.ts';
import { membersIn } from '../drivers/wrappers.ts';
import { SystemTarget } from '../runner/target.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { type Design, designs } from '../testing/generated/design.ts';
import { Replicas } from '../testing/generated/replicas.ts';
import { replicatedStore, soundStore } from '../testing/generated/soundStore.ts';
import { pause } from '../testing/memoryCluster.ts';
import { MemoryShards, type ShardFlaw } from '../testing/memoryShards.ts';
import { check, complaints, withVerdict } from '../testing/verdicts.ts';
import type { Replicated, Store } from './driver/store.ts';
import { plain } from './kind.ts';

const long = { tags: 'long' };

const failover: Design = {
  layout: 'failover',
  size: 3,
  repair: 'at once',
  hasLocalRead: true,
  hasKeys: false,
  hasValues: false,
  withoutQuorum: 'fails',
  client: 'in turn',
  callMs: 200,
  recoveryMs: 500,
};

/** The same store with a driver that declares neither its quorum nor its placement. */
function asPlain(driver: Store) {
  return validated(membersIn(plain, driver)).driver;
}

describe('a plain store', () => {
  test.for(sample(designs, { seed: testSeed, numRuns: 6, unbiased: true }))(
    'conforms if it is $layout and sound',
    long,
    async (design) => {
      const result = await check(() => asPlain({ ...soundStore(design), outageMs: 500 }), { runs: 2 });
      expect(complaints(result)).toEqual([]);
      expect(withVerdict('pass', result).filter((id) => !id.startsWith('TX-'))).toEqual(['WQ-6', 'DU-1', 'WQ-12']);
    },
  );

  test.for<[ShardFlaw, string, string]>([
    ['never syncs', 'DU-1', 'acknowledged write lost'],
    ['invents an id in a crash', 'WQ-6', 'invented data'],
    ['leaves a shard read-only', 'WQ-12', 'some writes stay refused'],
    ['never promotes a replica', 'WQ-12', 'never serves again'],
  ])('that %s breaks %s', long, async ([flaw, property, kind]) => {
    const open = () => asPlain(new MemoryShards(flaw).withMachines());
    const result = await check(open, { properties: [property], bail: true });
    expect(result.findings.map(({ failure }) => failure.kind)).toContain(kind);
    expect(result.verdict).toBe('violates');
  });

  test('that reads from a node which has missed writes breaks DU-1', long, async () => {
    const open = () => {
      const sound = replicatedStore(failover);
      const fromAny = () => Promise.any(sound.nodes.map(async (node) => (await sound.readNode?.(node)) ?? []));
      return asPlain({ ...sound, read: () => sound.read().catch(fromAny) });
    };
    expect((await check(open, { bail: true })).findings[0]?.failure.kind).toBe('stale read');
  });

  test.each([
    [{ qourum: 2 }, 'did you mean quorum?'],
    [{ fixedLeader: 'a' }, 'a driver with fixedLeader must have quorum too'],
    [{ replicas: 2 }, 'a driver with replicas must have placement too'],
  ])('is refused if its driver meant to declare more (%#)', (members, problem) => {
    expect(() => validated({ ...asPlain(replicatedStore(failover)), ...members })).toThrow(problem);
  });

  test('has scenarios that a store with a quorum or a placement can play', async () => {
    const steps = [{ do: 'write' }, { do: 'restart', nodes: ['node1'] }, { do: 'heal' }];
    for (const open of [() => replicatedStore(failover), () => new MemoryShards()]) {
      const played = await inFakeTime(async () => {
        const target = await SystemTarget.open(open);
        return target
          .run({ system: 'store', steps }, { purpose: 'search', isOver: () => false })
          .finally(() => target.close());
      });
      expect(played).toMatchObject({ violations: [], obstacle: undefined, steps: 3 });
    }
  });
});

describe('a quorum beside a placement', () => {
  const properties = ['WQ-13', 'DU-1'];

  test('is broken by a store that goes on with one node', long, async () => {
    const open = () => Object.assign(new MemoryShards('three replicas'), { quorum: 2 });
    expect(withVerdict('fail', await check(open, { properties, bail: true }))).toEqual(['WQ-13']);
  });

  test('is kept by a store that refuses those writes', long, async () => {
    const open = () => {
      const shards = new MemoryShards('three replicas');
      const { write, placement } = shards;
      const hasQuorum = async () => new Set((await placement()).map(({ node }) => node)).size >= 2;
      return Object.assign(shards, {
        quorum: 2,
        write: async (id: string) => ((await hasQuorum()) ? write(id) : 'failed'),
      });
    };
    expect(withVerdict('pass', await check(open, { properties }))).toEqual(['DU-1', 'WQ-13']);
  });
});

describe('a node joins, and another leaves', () => {
  const scenarios = ['joins'];

  function changing(change: (replicas: Replicas) => Partial<Replicated> = () => ({})): Replicated {
    const replicas = new Replicas(failover);
    return {
      ...replicatedStore(failover, replicas),
      async addNode() {
        replicas.add('new');
        replicas.repair();
        return 'new';
      },
      removeNode: (node) => pause(100).then(() => replicas.remove(node)),
      ...change(replicas),
    };
  }

  test('on a sound store with a quorum, whose new node is read and whose old one is not', async () => {
    const result = await check(() => changing(), { scenarios, runs: 0 });
    expect(complaints(result)).toEqual([]);
    expect(result.caught.join()).toContain('the application and every node had all');
  });

  test('on a sound plain store', async () => {
    expect(complaints(await check(() => asPlain(changing()), { scenarios, runs: 0 }))).toEqual([]);
  });

  test('and the new node never gets the old data', long, async () => {
    const addNode = (replicas: Replicas) => async () => {
      replicas.add('new');
      return 'new';
    };
    const result = await check(() => changing((replicas) => ({ addNode: addNode(replicas) })), {
      scenarios,
      runs: 0,
      bail: true,
    });
    expect(result.findings[0]?.failure).toMatchObject({
      property: 'SC-11',
      message: expect.stringContaining('new lacks'),
    });
  });

  test('and the node that leaves takes writes with it', long, async () => {
    const removeNode = (replicas: Replicas) => async (node: string) => {
      replicas.remove(node);
      for (const { changes } of replicas.all) for (const first of [...changes].slice(0, 1)) changes.delete(first);
    };
    const result = await check(() => changing((replicas) => ({ removeNode: removeNode(replicas) })), {
      scenarios,
      runs: 0,
      bail: true,
    });
    expect(result.findings[0]?.failure.kind).toBe('acknowledged write lost');
  });
});
