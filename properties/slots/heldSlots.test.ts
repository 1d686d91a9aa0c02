import { expect, test } from 'vitest';
import type { Observation } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newJudge } from '../../engine/index.ts';
import { createTable, fault, load, wait } from '../../model/commands/script.ts';
import { withDesign } from '../../model/design.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { slotProperties } from './slots.ts';

const documented = profiles['documented-3.4'];

/** What the reference shows while two clones hang between two backends, and one more repair waits. */
function backlog(): Observation {
  const session = memoryAdapter(documented).open(plainCluster(2));
  const table = createTable({ replicationNum: 2, buckets: 3, writeQuorum: 'ONE' });
  const missed = [fault('failWrites', 'b2'), load('l1'), fault('failWrites', 'b2', false)];
  for (const command of [table, fault('stallClones', 'b2'), ...missed, wait(30_000)]) session.apply(command, []);
  return session.observe();
}

/** The failures of a system that shows so many clones and so many further slots taken on each path, for so long. */
function failuresWith(clones: number, held: readonly number[], seconds: number): readonly string[] {
  const seen = backlog();
  const running = seen.running.slice(0, clones);
  const slots = seen.slots.map((path, nth) => ({ ...path, TotalSlots: 4, AvailSlots: 4 - clones - (held[nth] ?? 0) }));
  const first = { ...seen, running, slots, ended: [] };
  const judge = newJudge(slotProperties, withDesign(documented, { slots: 'in turn' }));
  judge.feed(wait(1000), { kind: 'done' }, seen, first);
  judge.feed(wait(1000 * seconds), { kind: 'done' }, first, { ...first, nowMs: first.nowMs + 1000 * seconds });
  return judge.failures.map(({ property, kind }) => `${property} ${kind}`);
}

test.each([
  ['one slot while clones run', 2, [1, 0], 100, []],
  ['both slots for a moment', 2, [1, 1], 1, []],
  ['both slots for good', 2, [1, 1], 100, ['SL-2 two slots held while waiting']],
  ['three slots', 2, [2, 1], 1, ['SL-2 slots do not add up']],
  ['one slot for a moment while no clone runs', 0, [1, 0], 1, []],
  ['one slot for good while no clone runs', 0, [1, 0], 100, ['SL-4 deadlock']],
])('a waiting task holds %s', (_, clones, held, seconds, failures) => {
  expect(failuresWith(clones, held, seconds)).toEqual(failures);
});
