import { describe, expect, test } from 'vitest';
import type { Observation } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { withFault } from '../../adapters/mutants/mutant.ts';
import { type Judge, runSync } from '../../engine/index.ts';
import { judgeFor } from '../../engine/testing/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { type Profile, profiles } from '../../model/profile.ts';
import type { Rules } from '../../model/replication/rules.ts';
import type { Command } from '../../model/scenario.ts';
import type { TaskRow } from '../../model/views/replication.ts';

const documented = profiles['documented-3.4'];
const main = profiles['starrocks-main'];
const prompt = { ...main, repairDelayMs: 0 };

const advance = (seconds: number): Command => ({ do: 'advance', seconds });
const hint = (table: string): Command => ({ do: 'repairTable', table });

function create(table: string): Command {
  return { do: 'createTable', table, replicationNum: 2, partitions: ['p1', 'p2'], buckets: 1 };
}

function thirdReplica(table: string): Command {
  return { do: 'alterReplicationNum', table, partition: 'p1', replicationNum: 3 };
}

function setBad(table: string): readonly Command[] {
  return ['b1', 'b2', 'b3'].flatMap((backend) =>
    ['bad', 'ok'].map((status) => ({ do: 'setReplicaStatus', table, partition: 'p1', bucket: 0, backend, status })),
  );
}

function kindsOf({ failures }: Judge): readonly string[] {
  return failures.map(({ kind }) => kind);
}

function judged(id: string, profile: Profile, commands: readonly Command[], fault: Partial<Rules> = {}): Judge {
  const judge = judgeFor(id, profile);
  const scenario = { profile: profile.name, suite: 'operations', topology: plainCluster(3), choices: [] };
  const adapter = memoryAdapter(profile, { rules: withFault(fault) });
  runSync(adapter, { ...scenario, commands: [create('t1'), create('t2'), ...commands] }, judge);
  return judge;
}

describe('an excuse ends with its cause', () => {
  const hintedRepair = [thirdReplica('t2'), hint('t2'), advance(12)];
  const notUrgent: Partial<Rules> = { hintedPriority: (priority) => priority };
  const neverNew: Partial<Rules> = { addHints: (hints, given) => (given.length === 2 ? hints : [...hints, ...given]) };
  const ofOne: Command = { do: 'repairTable', table: 't1', partitions: ['p1'] };

  test.each<[string, string, Profile, readonly Command[], Partial<Rules>]>([
    ['CK-5', 'another hint has expired', documented, [hint('t1'), advance(14_410), ...hintedRepair], notUrgent],
    ['CK-5', 'a replica elsewhere was set bad', prompt, [...setBad('t1'), advance(30), ...hintedRepair], notUrgent],
    ['CK-5', 'a wait of many rounds', documented, [thirdReplica('t2'), hint('t2'), advance(90)], notUrgent],
    [
      'CK-7',
      'a hint of the table has expired',
      documented,
      [hint('t1'), advance(14_410), ofOne, { do: 'cancelRepair', table: 't1' }],
      { withdraws: () => false },
    ],
    [
      'CK-9',
      'the hints of the table have expired',
      documented,
      [ofOne, { ...ofOne, partitions: ['p2'] }, advance(14_410), hint('t1')],
      neverNew,
    ],
  ])('%s finds a fault after %s', (id, _, profile, commands, fault) => {
    expect(kindsOf(judged(id, profile, commands))).toEqual([]);
    expect(kindsOf(judged(id, profile, commands, fault))).not.toEqual([]);
  });

  test('and is named while it lasts', () => {
    const judge = judged('CK-5', { ...documented, hintsEndIdle: true }, [
      hint('t2'),
      advance(21),
      thirdReplica('t2'),
      advance(20),
    ]);
    expect(kindsOf(judge)).toEqual([]);
    expect([...(judge.skipped.get('CK-5')?.keys() ?? [])]).toEqual(['the hint may have ended']);
  });
});

const session = memoryAdapter(documented).open(plainCluster(3));
for (const command of [create('t1'), create('t2'), thirdReplica('t1'), advance(21)]) session.apply(command, []);
const seen = session.observe();
const task: TaskRow = { ...(seen.running[0] ?? expect.fail('no task')), State: 'PENDING' };

function withTasks(pending: readonly TaskRow[], ended: readonly TaskRow[] = [], laterMs = 0): Observation {
  return { ...seen, nowMs: seen.nowMs + laterMs, touched: [], running: [], pending, ended };
}

describe('a tablet may have two tasks of one moment', () => {
  const low: TaskRow = { ...task, OrigPrio: 'LOW', DynmPrio: 'LOW' };
  const high: TaskRow = { ...task, OrigPrio: 'LOW', DynmPrio: 'HIGH' };
  const urgent: TaskRow = { ...low, DynmPrio: 'VERY_HIGH' };
  const over = { ...task, State: 'FINISHED' };
  const cancel: Command = { do: 'cancelRepair', table: 't1' };

  test.each<[string, Command, Observation, Observation, readonly string[]]>([
    ['SQL-15', advance(1), withTasks([task, task]), withTasks([task], [over]), []],
    ['SQL-15', advance(1), withTasks([task]), withTasks([task], [over]), ['ended and open']],
    ['CK-4', hint('t2'), withTasks([low, urgent]), withTasks([low, urgent]), []],
    ['CK-4', hint('t2'), withTasks([low, low]), withTasks([low, urgent]), ['others raised']],
    ['CK-7', cancel, withTasks([task, task]), withTasks([task]), ['task ended']],
    ['SC-5', advance(1), withTasks([low, high]), withTasks([low, high]), []],
    ['SC-5', advance(1), withTasks([low, low]), withTasks([low, high]), ['rises too far']],
  ])('%s, case %#', (id, command, before, after, expected) => {
    const judge = judgeFor(id, documented);
    judge.feed(advance(0), { kind: 'done' }, before, before);
    judge.feed(command, { kind: 'done' }, before, after);
    expect(kindsOf(judge)).toEqual(expected);
  });
});

test.each([
  [documented, 15, ['never rises']],
  [main, 15, []],
  [main, 75, ['never rises']],
])('SC-5 waits for the rare looks of a release only under its profile, case %#', (profile, seconds, expected) => {
  const judge = judgeFor('SC-5', { ...profile, priorityAgingMs: 10_000, checkerIntervalMs: 1_000 });
  const waiting: TaskRow[] = [{ ...task, OrigPrio: 'NORMAL', DynmPrio: 'NORMAL', LstAdjPrio: seen.nowMs }];
  judge.pass(seen, withTasks(waiting));
  judge.pass(withTasks(waiting), withTasks(waiting, [], seconds * 1000));
  expect(kindsOf(judge)).toEqual(expected);
});
