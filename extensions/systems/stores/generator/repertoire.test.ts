/** Flaws that need known steps in an order or overlap which no fixed scenario has. */
import { describe, expect, test } from 'vitest';
import { validated } from '../../drivers/validate.ts';
import { checkSystem, type SystemOptions, type SystemResult } from '../../runner/checkSystem.ts';
import { SystemScenarios } from '../../scenarios/arbitrary.ts';
import { inFakeTime } from '../../testing/fakeTime.ts';
import { memoryCluster, pause } from '../../testing/memoryCluster.ts';
import type { Store } from '../driver/store.ts';

/** What has happened to a store so far. */
interface Circumstances {
  isFull: boolean;
  isCompacting: boolean;
  hasWrites: boolean;
}

/** One node in memory. It loses all data at a start in the circumstances of its flaw, as they were at the crash. */
function storeWith(flaw: (now: Circumstances) => boolean, seen = new Set<string>()): Store {
  let ids: string[] = [];
  let isRunning = true;
  let isBroken = false;
  const now = { isFull: false, isCompacting: false, hasWrites: false };
  let atCrash = { ...now };
  return {
    nodes: ['a'],
    settleMs: 5000,
    async write(id) {
      await pause(20);
      now.hasWrites = true;
      if (!isRunning || now.isFull) return 'failed';
      if (!isBroken) ids.push(id);
      return 'ok';
    },
    async read() {
      await pause(20);
      if (!isRunning) throw new Error('it is down');
      return [...ids];
    },
    async stop() {
      isRunning = false;
      atCrash = { ...now };
      if (now.isCompacting) seen.add('compaction/crash');
      if (!now.hasWrites) seen.add('setup/crash');
    },
    async start() {
      isRunning = true;
      if (now.isFull) seen.add('start/disk-full');
      if (!flaw({ ...atCrash, isFull: now.isFull })) return;
      ids = [];
      isBroken = !atCrash.hasWrites;
    },
    async fillDisk(_, on) {
      now.isFull = on;
      return 'a test write was refused';
    },
    async compact() {
      now.isCompacting = true;
      await pause(400);
      now.isCompacting = false;
    },
    close: async () => {},
  };
}

const run = (open: () => Store, options: SystemOptions = {}) => inFakeTime(() => checkSystem(open, options));
const violationsIn = ({ findings }: SystemResult) => findings.filter(({ status }) => status === 'violation');

describe('a default run', { tags: 'long' }, () => {
  test.each<[string, (now: Circumstances) => boolean, readonly string[]]>([
    ['a start on a disk that is still full', ({ isFull }) => isFull, ['disk-full']],
    ['a crash amid a compaction', ({ isCompacting }) => isCompacting, ['compact']],
    ['a restart before the first write', ({ hasWrites }) => !hasWrites, ['restart-new']],
  ])('finds what needs %s, and shrinks it', async (_, flaw, needed) => {
    const lengths: number[] = [];
    for (const seed of [1, 2, 3]) {
      const [finding] = violationsIn(await run(() => storeWith(flaw), { seed }));
      const steps = finding?.scenario.steps.map((step) => step.do) ?? [];
      expect(steps, `seed ${seed}`).toEqual(expect.arrayContaining([...needed]));
      lengths.push(steps.length);
    }
    // A shrunk scenario that fails only on a used system gives way to the longer one, which replays.
    expect(lengths.filter((length) => length > 4).length, lengths.join()).toBeLessThanOrEqual(1);
  });
});

test('a sound store conforms, and its report counts the pairs that the store itself has seen', async () => {
  const seen = new Set<string>();
  const { verdict, totals, notTried } = await run(() => storeWith(() => false, seen));
  expect(verdict).toBe('conforms');
  expect([...seen].sort()).toEqual(['compaction/crash', 'setup/crash', 'start/disk-full']);
  expect(totals?.pairs).toEqual(expect.arrayContaining([...seen]));
  expect(notTried?.join()).not.toMatch(/compaction\/crash|setup\/crash/);
});

test('the fixed scenarios alone have none of those pairs, and the report says so', async () => {
  const seen = new Set<string>();
  const { totals, notTried } = await run(() => storeWith(() => false, seen), { runs: 0 });
  expect([...seen]).toEqual([]);
  for (const pair of ['compaction/crash', 'setup/crash']) expect(totals?.pairs).not.toContain(pair);
  expect(notTried).toContainEqual(expect.stringMatching(/^a crash, together with a compaction, .*the setup/));
});

test('a loss without any fault ends the search before any fault, unless the user has set a number of runs', async () => {
  const open = (): Store => {
    const sound = storeWith(() => false);
    return { ...sound, write: async (id) => (id === 'w40' ? 'ok' : sound.write(id)) };
  };
  const early = await run(open);
  expect(violationsIn(early)).toMatchObject([{ failure: { property: 'DU-1', harshness: 0 } }]);
  expect(early.totals?.faults).toEqual([]);
  expect((await run(open, { runs: 0 })).totals?.faults).not.toEqual([]);
});

test.each([1, 4])('a store that drops the writes beside its compaction %i shows that before any fault', async (nth) => {
  const open = (): Store => {
    const sound = storeWith(() => false);
    let isCompacting = false;
    let compactions = 0;
    return {
      ...sound,
      write: (id) => (isCompacting && compactions === nth ? pause(20).then(() => 'ok') : sound.write(id)),
      async compact() {
        isCompacting = true;
        compactions += 1;
        await pause(400);
        isCompacting = false;
      },
    };
  };
  const result = await run(open);
  expect(violationsIn(result)).toMatchObject([{ failure: { property: 'DU-1', harshness: 0 } }]);
  expect(result.totals?.faults).toEqual([]);
});

test('a lesser finding does not keep the random scenarios from running', async () => {
  const open = (): Store => {
    const store = storeWith(() => false);
    // The newest write is lost at each crash, which the first fixed scenarios show.
    const lost = new Set<string | undefined>();
    return {
      ...store,
      async start(node) {
        await store.start(node);
        lost.add((await store.read()).at(-1));
      },
      read: async () => (await store.read()).filter((id) => !lost.has(id)),
    };
  };
  const result = await run(open);
  expect([result.verdict, result.runs > 0]).toEqual(['violates', true]);
});

test('the scenario at a place of a run is the same whichever others were drawn, as in a shard', () => {
  const scenarios = () => new SystemScenarios(validated(memoryCluster()).kind, memoryCluster());
  const whole = scenarios();
  const all = Array.from({ length: 15 }, (_, nth) => whole.nthOfRun(7, nth));
  expect([scenarios().nthOfRun(7, 5), scenarios().nthOfRun(7, 14)]).toEqual([all[5], all[14]]);
});

test('a single node gets no partition, since it has no link to cut', () => {
  function stepsOn(nodes: readonly string[]): readonly string[] {
    const { kind, driver } = validated({ ...storeWith(() => false), nodes, cutLinks: async () => 'it took effect' });
    const scenarios = new SystemScenarios(kind, driver);
    return Array.from({ length: 12 }, (_, nth) => scenarios.nthOfRun(1, nth)).flatMap(({ steps }) =>
      steps.map((step) => step.do),
    );
  }
  expect(stepsOn(['a', 'b', 'c'])).toContain('partition');
  expect(stepsOn(['a'])).not.toContain('partition');
});
