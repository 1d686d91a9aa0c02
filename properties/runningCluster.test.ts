import { describe, expect, test } from 'vitest';
import type { Observation } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { properties } from './catalog.ts';
import { type Judge, newJudge } from './judging/index.ts';

/** False alarms that a real frontend has raised, each beside the nearest case that must still fail. */

const profile = profiles['documented-3.4'];
const table: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 8 };

function seenAfter(...commands: readonly Command[]): Observation {
  const session = memoryAdapter(profile).open(plainCluster(3));
  for (const command of commands) session.apply(command, []);
  return session.observe();
}

function failuresOf(id: string, play: (judge: Judge) => void): string[] {
  const judge = newJudge(
    properties.filter((each) => each.id === id),
    profile,
  );
  play(judge);
  return judge.failures.map(({ kind }) => kind);
}

describe.each([
  ['SL-6', 'blocked by another path'],
  ['SL-12', 'gave up at a busy source'],
])('%s: a repair waits although its slots are free at two looks', (id, kind) => {
  const lagging = seenAfter(
    table,
    { do: 'failWrites', backend: 'b3', on: true },
    { do: 'stallClones', backend: 'b3', on: true },
    { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
    { do: 'advance', seconds: 30 },
  );
  const before = { ...lagging, slots: lagging.slots.map((path, nth) => ({ ...path, AvailSlots: nth === 0 ? 0 : 2 })) };
  const pending = before.pending.map((task) => ({ ...task, FailedSched: task.FailedSched + 1 }));
  const later = { ...before, nowMs: before.nowMs + profile.schedulerIntervalMs };

  test.each([
    ['it was tried in between', { ...later, pending }, [kind]],
    ['the round is late', later, []],
    ['a clone came and went in between', { ...later, pending, ended: before.running }, []],
  ])('%s', (_, after, expected) => {
    expect(failuresOf(id, (judge) => judge.pass(before, after))).toEqual(expected);
  });
});

test.each([
  [1_000, []],
  [-60_000, ['outlives its time']],
])('CK-6: a hint from a slow statement is still listed with %i ms left', (leftMs, expected) => {
  const hint: Command = { do: 'repairTable', table: 't1' };
  const [before, given] = [seenAfter(table), seenAfter(table, hint)];
  const statementMs = 50_000;
  const nowMs = statementMs + profile.hintLifetimeMs - leftMs;
  const failures = failuresOf('CK-6', (judge) => {
    judge.pass(before, before);
    judge.feed(hint, { kind: 'done' }, before, given);
    judge.pass(given, { ...given, nowMs, hints: given.hints.map((row) => ({ ...row, RemainingTimeMs: leftMs })) });
  });
  expect(failures).toEqual(expected);
});
