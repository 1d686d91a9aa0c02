import { expect, test } from 'vitest';
import type { Observation } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { properties } from '../../../properties/catalog.ts';
import { newJudge } from '../checker/judge.ts';
import { withTasksInHand } from './inHand.ts';

const profile = profiles['documented-3.4'];

/** Clones run and wait. */
function busy(): Observation {
  const commands: readonly Command[] = [
    { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 8 },
    { do: 'failWrites', backend: 'b3', on: true },
    { do: 'stallClones', backend: 'b3', on: true },
    { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
    { do: 'advance', seconds: 30 },
  ];
  const session = memoryAdapter(profile).open(plainCluster(3));
  for (const command of commands) session.apply(command, []);
  return { ...session.observe(), touched: [] };
}

const listed = busy();
const after = (seconds: number, seen: Observation): Observation => ({ ...seen, nowMs: listed.nowMs + seconds * 1000 });
const unlisted = { ...listed, pending: [] };

async function failuresIn(...looks: readonly Observation[]): Promise<readonly string[]> {
  const left = [listed, ...looks];
  const session = withTasksInHand({
    observe: async () => left.shift() ?? listed,
    apply: async () => ({ kind: 'done' }),
    close: async () => undefined,
  });
  const judge = newJudge(
    properties.filter(({ id }) => id === 'SC-1' || id === 'SC-7'),
    profile,
  );
  for (let before = await session.observe(); left.length > 0;) {
    const seen = await session.observe();
    judge.pass(before, seen);
    before = seen;
  }
  return judge.failures.map(({ kind }) => kind).sort();
}

test('tasks that the scheduler has in hand for a moment are not lost', async () => {
  expect(await failuresIn(after(1, unlisted), after(4, unlisted), after(5, listed))).toEqual([]);
});

test('nor when two looks far apart both meet such a moment', async () => {
  expect(await failuresIn(after(1, unlisted), after(30, unlisted), after(31, listed))).toEqual([]);
});

test('tasks that stay away are', async () => {
  expect(await failuresIn(after(1, unlisted), after(6, unlisted), after(12, unlisted))).toEqual([
    'id without a task',
    'not in the history',
  ]);
});

test('and so are those whose ids go without a row in the history', async () => {
  const gone = { ...unlisted, scheduled: listed.running.map(({ TabletId }) => TabletId) };
  expect(await failuresIn(after(1, unlisted), after(2, gone))).toEqual(['not in the history']);
});

test('unless the tasks of others have replaced the whole history in that very step', async () => {
  const gone = { ...unlisted, scheduled: listed.running.map(({ TabletId }) => TabletId), historyGaps: 1 };
  expect(await failuresIn(after(1, gone))).toEqual([]);
  expect(await failuresIn(after(1, { ...listed, historyGaps: 1 }), after(2, gone))).toEqual(['not in the history']);
});
