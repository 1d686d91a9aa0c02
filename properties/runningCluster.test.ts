import { describe, expect, test } from 'vitest';
import type { Observation } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { withFault } from '../adapters/mutants/mutant.ts';
import type { Judge } from '../engine/index.ts';
import { judgeFor, seenAfter } from '../engine/testing/index.ts';
import { plainCluster, plainDisk } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { at, set } from '../model/util/vector.ts';
import type { ReplicaStatusRow, SlotsRow, TaskRow } from '../model/views/replication.ts';
import { Cluster, Tablets, Tasks } from './questions/index.ts';

/** False alarms that a real frontend has raised, each beside the nearest case that must still fail. */

const profile = profiles['documented-3.4'];
const table: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 8 };

function withFirstReplica(seen: Observation, change: Partial<ReplicaStatusRow>, index = 0): Observation {
  const tablet = at(seen.tablets, index) ?? expect.unreachable();
  const replicas = tablet.replicas.map((row, nth) => (nth === 0 ? { ...row, ...change } : row));
  return { ...seen, tablets: set(seen.tablets, index, { ...tablet, replicas }) };
}

function firstTaskOf(seen: Observation): TaskRow {
  return Tasks.allIn(seen)[0] ?? expect.fail('no task');
}

function failuresOf(id: string, play: (judge: Judge) => void): string[] {
  const judge = judgeFor(id, profile);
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
  const room = { AvailSlots: 2, TotalSlots: lagging.running.length + 2 };
  const slots = lagging.slots.map((path, nth) => ({ ...path, ...(nth === 0 ? { AvailSlots: 0 } : room) }));
  const before = { ...lagging, slots };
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

test.each([
  ['VERY_HIGH', []],
  ['NORMAL', ['born without urgency']],
] as const)('CK-5: a task that shows the second of its hint as its birth is judged, with %s', (priority, expected) => {
  const more: Command = { do: 'alterReplicationNum', table: 't1', replicationNum: 3 };
  const hint: Command = { do: 'repairTable', table: 't1' };
  const start = [{ ...table, replicationNum: 2, buckets: 1 }, more];
  const [before, given] = [seenAfter(...start), { ...seenAfter(...start, hint), nowMs: 600 }];
  const later = seenAfter(...start, hint, { do: 'advance', seconds: 25 });
  const born = { ...firstTaskOf(later), Create: 0, OrigPrio: priority, DynmPrio: priority };
  const failures = failuresOf('CK-5', (judge) => {
    judge.pass(before, before);
    judge.feed(hint, { kind: 'done' }, before, given);
    judge.pass(given, { ...given, nowMs: 2_600, running: [born] });
  });
  expect(failures).toEqual(expected);
});

test.each([
  ['one backend, which may have been late', [0, 0, 0], []],
  ['every backend, of which one was in time', [0, 1, 2], ['leaving replica left out']],
])('SC-19: a load is missed by replicas that are about to go on %s', (_, leavingOn, expected) => {
  const load: Command = { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] };
  const small: Command = { ...table, buckets: 3, writeQuorum: 'ONE' };
  const marked = (seen: Observation, missed: object): Observation => {
    let { tablets } = seen;
    leavingOn.forEach((backend, nth) => {
      const tablet = at(tablets, nth) ?? expect.fail('no tablet');
      const replicas = tablet.replicas.map((row) =>
        row.BackendId === seen.backends[backend]?.id ? { ...row, State: 'DECOMMISSION' as const, ...missed } : row,
      );
      tablets = set(tablets, nth, { ...tablet, replicas });
    });
    return { ...seen, tablets };
  };
  const before = marked(seenAfter(small), {});
  const after = marked(seenAfter(small, load), { Version: 1, LastFailedVersion: 2, Status: 'VERSION_ERROR' });
  const failures = failuresOf('SC-19', (judge) => {
    judge.pass(before, before);
    judge.feed(load, { kind: 'loaded', status: 'VISIBLE' }, before, after);
  });
  expect(failures).toEqual(expected);
});

describe('after a replica has lost its data', () => {
  const small: Command = { ...table, buckets: 1 };
  const sound = seenAfter(small);
  const loss: Command = { do: 'loseReplica', table: 't1', partition: 'p1', bucket: 0, backend: 'b1' };
  const refused = { kind: 'refused', message: 'failed to get tablet' } as const;
  const query: Command = { do: 'query', table: 't1' };
  const failuresAfter = (commands: readonly Command[], id: string, play: (judge: Judge) => void): string[] =>
    failuresOf(id, (judge) => {
      judge.pass(sound, sound);
      for (const command of commands) judge.feed(command, { kind: 'done' }, sound, sound);
      play(judge);
    });

  test.each<[string, Command]>([
    ['DU-1', query],
    ['WQ-12', { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] }],
  ])('%s allows a refusal until the loss is noticed, and none without a loss', (id, command) => {
    const noticed = seenAfter(small, loss, { do: 'advance', seconds: 6 });
    const refusedAt = (seen: Observation) => (judge: Judge) => judge.feed(command, refused, seen, seen);
    expect(failuresAfter([loss], id, refusedAt(sound))).toEqual([]);
    expect(failuresAfter([loss], id, refusedAt(noticed))).toHaveLength(1);
    expect(failuresAfter([], id, refusedAt(sound))).toHaveLength(1);
  });

  test('SC-16 lets that replica leave the catalog without a task, and no other', () => {
    const tablet = at(sound.tablets, 0) ?? expect.unreachable();
    const struckOff = {
      ...sound,
      touched: [0],
      tablets: set(sound.tablets, 0, { ...tablet, replicas: tablet.replicas.slice(1) }),
    };
    const passing = (judge: Judge): void => judge.pass(sound, struckOff);
    expect(failuresAfter([loss], 'SC-16', passing)).toEqual([]);
    expect(failuresAfter([{ ...loss, backend: 'b2' }], 'SC-16', passing)).toContain('removed without a task');
  });
});

test.each([
  ['0', []],
  ['77', ['backend changed']],
])('CK-13: a new leader shows the hash %s for every path', (pathHash, expected) => {
  const before = seenAfter(table);
  const backends = before.backends.map((each) => ({
    ...each,
    disks: each.disks.map((disk) => ({ ...disk, pathHash })),
  }));
  expect(
    failuresOf('CK-13', (judge) =>
      judge.feed({ do: 'changeLeader' }, { kind: 'done' }, before, { ...before, backends }),
    ),
  ).toEqual(expected);
});

test.each<[string, readonly Command[], readonly string[]]>([
  ['while a fault is in force', [{ do: 'failWrites', backend: 'b1', on: true }], ['abortLoad refused']],
  ['after other commands', [{ do: 'repairTable', table: 't1' }], ['abortLoad refused']],
  ['under a new leader', [{ do: 'changeLeader' }], []],
  ['when its table is gone', [{ do: 'dropTable', table: 't1' }], []],
])('RF-3: the abort of an open load is refused %s', (_, between, expected) => {
  const begin: Command = { do: 'beginLoad', load: 'l1', table: 't1', partitions: ['p1'] };
  const seen = seenAfter(table);
  const failures = failuresOf('RF-3', (judge) => {
    for (const command of [begin, ...between]) judge.feed(command, { kind: 'done' }, seen, seen);
    judge.feed({ do: 'abortLoad', load: 'l1' }, { kind: 'refused', message: 'no' }, seen, seen);
  });
  expect(failures).toEqual(expected);
});

test.each([
  ['is silent', 'DEAD', []],
  ['lags', 'VERSION_ERROR', ['born without urgency']],
] as const)('CK-5: a hint is gone, and a repair is not urgent, where a backend %s', (_, Status, expected) => {
  const hint: Command = { do: 'repairTable', table: 't1' };
  const small = { ...table, buckets: 1 };
  const hurt = (seen: Observation): Observation => {
    const tablet = at(seen.tablets, 0) ?? expect.fail('no tablet');
    const replicas = tablet.replicas.map((row, nth) => (nth === 0 ? { ...row, Status } : row));
    return { ...seen, tablets: set(seen.tablets, 0, { ...tablet, replicas }) };
  };
  const [before, given] = [hurt(seenAfter(small)), hurt(seenAfter(small, hint))];
  const more: Command = { do: 'alterReplicationNum', table: 't1', replicationNum: 3 };
  const later = seenAfter({ ...small, replicationNum: 2 }, more, { do: 'advance', seconds: 200 });
  const born = { ...firstTaskOf(later), Create: 1_000, OrigPrio: 'NORMAL', DynmPrio: 'NORMAL' } as const;
  const failures = failuresOf('CK-5', (judge) => {
    judge.pass(before, before);
    judge.feed(hint, { kind: 'done' }, before, given);
    judge.pass(given, { ...given, nowMs: 2_600, hints: [], running: [born] });
  });
  expect(failures).toEqual(expected);
});

describe('WQ-10: a load in two steps', () => {
  const begin: Command = { do: 'beginLoad', load: 'l1', table: 't1', partitions: ['p1'] };
  const commit: Command = { do: 'commitLoad', load: 'l1' };
  const all: Command = { ...table, writeQuorum: 'ALL' };
  const [written, visible] = [seenAfter(all, begin), seenAfter(all, begin, commit)];
  const failuresAt = (begun: Observation, before: Observation, after: Observation) =>
    failuresOf('WQ-10', (judge) => {
      judge.pass(begun, begun);
      judge.feed(begin, { kind: 'done' }, begun, begun);
      judge.feed(commit, { kind: 'loaded', status: 'VISIBLE' }, before, after);
    });

  test.each([
    ['a report closes a gap between the look and the commit', {}, []],
    ['the gap stays', { Version: 0, LastFailedVersion: 1 }, ['gap counted']],
  ])('%s', (_, later, expected) => {
    const before = withFirstReplica(written, { Version: 0, LastFailedVersion: 1 });
    const after = withFirstReplica(visible, later);
    expect(failuresAt(written, before, after)).toEqual(expected);
  });

  test.each([
    ['it was shown as DEAD during a decommission', { Status: 'DEAD' }, {}, []],
    ['it has replaced the one that was written to', { ReplicaId: '1' }, {}, []],
    ['it has a gap', {}, { Version: 0, LastFailedVersion: 1 }, ['gap counted']],
  ] as const)('a replica is marked bad before the commit: %s', (_, earlier, later, expected) => {
    const bad = (seen: Observation): Observation => withFirstReplica(seen, { IsBad: 'true', ...later });
    expect(failuresAt(withFirstReplica(written, earlier), bad(written), bad(visible))).toEqual(expected);
  });
});

test.each([
  ['is left behind by a load that becomes visible', {}, []],
  ['is gone while a load becomes visible', { ReplicaId: '1' }, ['last copy removed']],
])('SC-15: the only complete replica %s', (_, change, expected) => {
  const single: Command = { ...table, replicationNum: 1 };
  const before = seenAfter(single);
  const loaded = seenAfter(single, { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] });
  const after = { ...withFirstReplica(loaded, { Version: 1, LastFailedVersion: 2, ...change }), touched: [0] };
  expect(failuresOf('SC-15', (judge) => judge.pass(before, after))).toEqual(expected);
});

test.each([
  ['while a crash is unnoticed', true, []],
  ['without any fault', false, ['taken in one place only']],
])('WQ-15: a table with a quorum in small letters is refused %s', (_, isCrashed, expected) => {
  const seen = seenAfter(table);
  const create: Command = { ...table, table: 't2', replicationNum: 2, writeQuorum: 'all' };
  const found = failuresOf('WQ-15', (judge) => {
    judge.pass(seen, seen);
    if (isCrashed) judge.feed({ do: 'crashBackend', backend: 'b1' }, { kind: 'done' }, seen, seen);
    judge.feed(create, { kind: 'refused', message: 'Connection refused' }, seen, seen);
    judge.feed({ do: 'alterWriteQuorum', table: 't1', writeQuorum: 'majority' }, { kind: 'done' }, seen, seen);
  });
  expect(found).toEqual(expected);
});

test.each([
  ['has waited, and its tablet has a replica too many', 2, 1, 'true', []],
  ['has not waited', 2, 0, 'true', ['born without urgency']],
  ['has waited, and its tablet has none too many', 3, 1, 'true', ['born without urgency']],
  ['may have begun as a move of its healthy tablet', 3, 1, 'false', []],
])('CK-5: a hinted repair is NORMAL and %s', (_, replicationNum, FailedSched, value, expected) => {
  const hint: Command = { do: 'repairTable', table: 't1' };
  const small = { ...table, buckets: 1 };
  const start: Command[] = [small, { do: 'alterReplicationNum', table: 't1', replicationNum }];
  const [before, given] = [seenAfter(...start), seenAfter(...start, hint)];
  const more: Command = { do: 'alterReplicationNum', table: 't1', replicationNum: 3 };
  const task = firstTaskOf(seenAfter({ ...small, replicationNum: 2 }, more, { do: 'advance', seconds: 200 }));
  const born = { ...task, Create: 1_000, OrigPrio: 'NORMAL', DynmPrio: 'NORMAL', FailedSched } as const;
  const failures = failuresOf('CK-5', (judge) => {
    judge.pass(before, before);
    judge.feed({ do: 'setConfig', name: 'tablet_sched_disable_balance', value }, { kind: 'done' }, before, before);
    judge.feed(hint, { kind: 'done' }, before, given);
    judge.pass(given, { ...given, nowMs: 2_600, running: [born] });
  });
  expect(failures).toEqual(expected);
});

describe('a move by numbers of replicas', () => {
  const single: Command = { ...table, replicationNum: 1, buckets: 4 };
  const before = seenAfter(single);
  const tablets = Cluster.allTablets(before);
  const placeOf = (nth: number): string => tablets[nth]?.replicas[0]?.BackendId ?? expect.fail('no replica');
  const alone = tablets.findIndex((_, nth) => Tablets.countOn(tablets, placeOf(nth)) === 1);
  const paired = tablets.findIndex((_, nth) => Tablets.countOn(tablets, placeOf(nth)) === 2);
  const more: Command = { do: 'alterReplicationNum', table: 't1', replicationNum: 2 };
  const move: TaskRow = {
    ...firstTaskOf(seenAfter(single, more, { do: 'advance', seconds: 200 })),
    TabletId: tablets[paired]?.tabletId ?? '',
    Type: 'BALANCE',
    Status: 'INTER_NODE_TABLET_DISTRIBUTION',
    State: 'PENDING',
    SrcBe: placeOf(paired),
    DestBe: placeOf(alone),
    Create: 1_000,
  };

  test.each([
    ['is bad, as on a disk that has failed', { IsBad: 'true' }, []],
    ['is sound', {}, ['too few replicas to move one']],
  ] as const)('LB-11: goes from two replicas to one that %s', (_, change, expected) => {
    const seen = withFirstReplica(before, change, alone);
    const judge = judgeFor('LB-11', profiles['starrocks-main']);
    judge.pass(seen, { ...seen, nowMs: 2_000, pending: [move] });
    expect(judge.failures.map(({ kind }) => kind)).toEqual(expected);
  });
});

test.each([
  ['has been tried again, which resets its count of attempts', 'set watermark txn 2', []],
  ['has not been touched', 'set watermark txn 1', ['not raised']],
])('CK-4: a removal waits as NORMAL after a hint, and %s', (_, ErrMsg, expected) => {
  const fewer: Command = { do: 'alterReplicationNum', table: 't1', replicationNum: 2 };
  const task = firstTaskOf(seenAfter(table, fewer, { do: 'advance', seconds: 200 }));
  const waiting = { ...task, State: 'PENDING', OrigPrio: 'NORMAL', DynmPrio: 'NORMAL', FailedSched: 1 } as const;
  const before = { ...seenAfter(table, fewer), pending: [{ ...waiting, ErrMsg: 'set watermark txn 1' }] };
  const after = { ...before, pending: [{ ...waiting, ErrMsg }] };
  const hint: Command = { do: 'repairTable', table: 't1' };
  const judge = judgeFor('CK-4', profile);
  judge.feed(hint, { kind: 'done' }, before, after);
  expect(judge.failures.map(({ kind }) => kind)).toEqual(expected);
  // A task that is excused does not count.
  expect([...judge.exercised]).toEqual([expected.length]);
});

describe('SC-12: a new replica goes to SSD, while no clone uses a disk of HDD that has room', () => {
  const topology = plainCluster(3, () => [{ ...plainDisk, medium: 'SSD' }, plainDisk]);
  const commands: Command[] = [
    { do: 'createTable', table: 't1', replicationNum: 1, partitions: ['p1'], buckets: 1 },
    { do: 'advance', seconds: 60 },
    { do: 'alterReplicationNum', table: 't1', replicationNum: 2 },
    ...Array.from({ length: 60 }, (): Command => ({ do: 'advance', seconds: 1 })),
  ];

  test.each<[string, Partial<SlotsRow>, string[]]>([
    ['all its slots are free', {}, ['wrong medium']],
    ['one of its slots is lost, and another is free', { AvailSlots: 1, TotalSlots: 2 }, ['wrong medium']],
    ['its only slot is lost', { AvailSlots: 0, TotalSlots: 1 }, []],
  ])('%s', (_, counts, expected) => {
    const session = memoryAdapter(profile, { rules: withFault({ suitsMedium: () => true }) }).open(topology);
    const look = (): Observation => {
      const seen = session.observe();
      return { ...seen, slots: seen.slots.map((path) => ({ ...path, ...counts })) };
    };
    const play = (judge: Judge): void => {
      let before = look();
      for (const command of commands) {
        const outcome = session.apply(command, []);
        const after = look();
        judge.feed(command, outcome, before, after);
        before = after;
      }
    };
    expect(failuresOf('SC-12', play)).toEqual(expected);
  });
});
