/** Flaws that show only in a long outage, in the values, or in the order of lagging reads. */
import { expect, test } from 'vitest';
import type { SystemOptions } from '../runner/checkSystem.ts';
import type { Design } from '../testing/generated/design.ts';
import { Replicas } from '../testing/generated/replicas.ts';
import { replicatedStore } from '../testing/generated/soundStore.ts';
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
  expect(await kindsWith(flaw, { scenarios: ['down for long'] })).toEqual(['replica lost writes']);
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
