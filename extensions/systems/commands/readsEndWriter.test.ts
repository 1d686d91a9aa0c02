/** A read that closes a library's writer makes it save, which must not hide what a crash takes under a steady load. */
import { expect, test } from 'vitest';
import type { Store } from '../stores/driver/store.ts';
import { pause } from '../testing/memoryCluster.ts';
import { check } from '../testing/verdicts.ts';

/** It saves when it is closed, and otherwise at this interval. */
function library(saveEveryMs: number): Store {
  let ids: string[] = [];
  let saved: readonly string[] = [];
  let savedMs = performance.now();
  let isUp = true;
  function save(): readonly string[] {
    savedMs = performance.now();
    saved = [...ids];
    return saved;
  }
  /** Makes up for the save that a timer would have made since the last call. */
  function runTimer(): void {
    if (isUp && performance.now() - savedMs > saveEveryMs) save();
  }
  return {
    nodes: ['store'],
    settleMs: 15_000,
    budget: { lostMs: 2000 },
    readsEndWriter: true,
    async write(id) {
      await pause(20);
      if (!isUp) return 'failed';
      runTimer();
      ids.push(id);
      return 'ok';
    },
    read: () => pause(500).then(() => (isUp ? save() : Promise.reject(new Error('down')))),
    async stop() {
      runTimer();
      isUp = false;
    },
    async start() {
      ids = [...saved];
      isUp = true;
    },
    close: async () => {},
  };
}

test.each([
  [1000, 'conforms'],
  [Number.POSITIVE_INFINITY, 'violates'],
])('a library that saves every %d ms with a budget of 2 s %s', { tags: 'long' }, async (saveEveryMs, expected) => {
  const { verdict } = await check(() => library(saveEveryMs), { bail: true, shrinkExecutions: 0 });
  expect(verdict).toBe(expected);
});
