import { expect, test } from 'vitest';
import type { Observation } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { properties } from '../../../properties/catalog.ts';
import { seenAfter } from '../../testing/index.ts';
import { newJudge } from '../checker/judge.ts';
import { hasIntervened, openIfLeft } from './interventions.ts';

const hint: Command = { do: 'repairTable', table: 't1' };

function create(table: string): Command {
  return { do: 'createTable', table, replicationNum: 2, partitions: ['p1'], buckets: 1 };
}

test('the checker may have dropped a new hint, but only if no unhealthy tablet waits for a task', () => {
  const waiting = seenAfter(create('t1'), { do: 'alterReplicationNum', table: 't1', replicationNum: 3 });
  const queued = { ...waiting, scheduled: [...waiting.indices.keys()] };
  expect(hasIntervened(hint, waiting, waiting)).toBe(false);
  expect(hasIntervened(hint, queued, queued)).toBe(true);
});

test('the checker may have dropped a new hint while it tolerates the silence of a backend', () => {
  const crash: Command = { do: 'crashBackend', backend: 'b1' };
  const everywhere: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 };
  const silent = { ...seenAfter(everywhere, crash, { do: 'advance', seconds: 30 }), ended: [], scheduled: [] };
  expect(silent.backends.map(({ alive }) => alive)).toContain(false);
  expect(hasIntervened(hint, silent, silent)).toBe(true);
});

test("a hint that goes during a cancellation may be the checker's doing, if it can be another table's", () => {
  const two = seenAfter(create('t1'), create('t2'), hint);
  const one = seenAfter(create('t1'), hint);
  expect(hasIntervened({ do: 'cancelRepair', table: 't2' }, two, { ...two, hints: [] })).toBe(true);
  expect(hasIntervened({ do: 'cancelRepair', table: 't1' }, one, { ...one, hints: [] })).toBe(false);
});

test('a hint whose time ends during a cancellation may have gone by itself', () => {
  const one = seenAfter(create('t1'), hint);
  const later = { ...one, hints: [], nowMs: one.nowMs + profiles['documented-3.4'].hintLifetimeMs };
  expect(hasIntervened({ do: 'cancelRepair', table: 't1' }, one, later)).toBe(true);
});

test('a property that cannot judge a command because more has happened says so', () => {
  const judge = newJudge(properties, profiles['documented-3.4']);
  const one = seenAfter(create('t1'), hint);
  judge.feedBlurred({ do: 'cancelRepair', table: 't1' }, { kind: 'done' }, one, { ...one, hints: [] });
  expect([...(judge.skipped.get('CK-7')?.keys() ?? [])]).toEqual([expect.stringContaining('more has changed')]);
});

test('a priority that changes with a failed attempt is the work of a round, and without one that of the command', () => {
  const lacking: Command = { do: 'alterReplicationNum', table: 't1', replicationNum: 3 };
  const wide: Command = { do: 'createTable', table: 't1', replicationNum: 2, partitions: ['p1'], buckets: 16 };
  const before = seenAfter(wide, lacking, { do: 'advance', seconds: 20 });
  const lowered = (attempts: number): Observation => ({
    ...before,
    ended: [],
    pending: before.pending.map((task) => ({ ...task, DynmPrio: 'LOW', FailedSched: task.FailedSched + attempts })),
  });
  expect([1, 0].map((attempts) => hasIntervened({ do: 'heal' }, before, lowered(attempts)))).toEqual([true, false]);
});

test('a read of a replica that has left meanwhile is open, and one of a replica that stays is not', () => {
  const before = seenAfter({ do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 });
  const read = (backend: string): Command => ({ do: 'readReplica', table: 't1', partition: 'p1', bucket: 0, backend });
  const kindsIn = (after: Observation) =>
    ['b1', 'b2', 'b3'].map((name) => openIfLeft(read(name), { kind: 'refused', message: '' }, after).kind).sort();
  expect(kindsIn(before)).toEqual(['refused', 'refused', 'refused']);
  expect(kindsIn(seenAfter(create('t1')))).toEqual(['indefinite', 'refused', 'refused']);
});

test('the rows of a failed load are found in an answer, whatever else has happened during the query', () => {
  const judge = newJudge(properties, profiles['documented-3.4']);
  const session = memoryAdapter(profiles['documented-3.4']).open(plainCluster(3));
  const load: Command = { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] };
  const query: Command = { do: 'query', table: 't1' };
  for (const command of [create('t1'), load]) session.apply(command, []);
  const seen = session.observe();

  judge.feedBlurred(load, { kind: 'refused', message: 'no quorum' }, seen, { ...seen, nowMs: 60_000 });
  judge.feedBlurred(query, session.apply(query, []), seen, seen);

  expect(judge.failures).toContainEqual(expect.objectContaining({ property: 'WQ-6', kind: 'failed load is read' }));
  expect([...(judge.skipped.get('WQ-6')?.values() ?? [])], 'only the load is skipped').toEqual([1]);
});
