import { expect, test } from 'vitest';
import type { Observation } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { judgeFor } from '../engine/testing/index.ts';
import { createTable } from '../model/commands/script.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { set } from '../model/util/vector.ts';
import { Cluster } from './questions/index.ts';

const profile = profiles['documented-3.4'];

/** What a frontend with played backends shows in place of the reference's latest look, which is the last of `looks`. */
type Show = (seen: Observation, looks: readonly Observation[], command: Command) => Observation;

/** The kinds of failure that a property finds in real time. */
function kindsFound(
  id: string,
  commands: readonly Command[],
  show: Show = (seen) => seen,
  unknownToKit: readonly Command[] = [],
): readonly string[] {
  const session = memoryAdapter(profile).open(plainCluster(3));
  for (const command of unknownToKit) session.apply(command, []);
  const judge = judgeFor(id, profile);
  const looks = [session.observe()];
  let before = session.observe();
  judge.pass(before, before);
  for (const command of commands) {
    const outcome = session.apply(command, []);
    const seen = session.observe();
    looks.push(seen);
    const after = show({ ...seen, witnessed: [] }, looks, command);
    judge.feed(command, outcome, before, after);
    before = after;
  }
  return judge.failures.map(({ kind }) => kind);
}

const table = (name: string): Command => createTable({ table: name });

test('CK-13 objects to a removed replica that the next leader has again', () => {
  const commands: readonly Command[] = [
    table('t1'),
    table('t2'),
    { do: 'alterReplicationNum', table: 't1', replicationNum: 2 },
    { do: 'advance', seconds: 100 },
    { do: 'changeLeader' },
  ];
  const reviving: Show = (seen, [, , { tablets } = seen], command) =>
    command.do === 'changeLeader' ? { ...seen, tablets, touched: [0] } : seen;
  expect(kindsFound('CK-13', commands)).toEqual([]);
  expect(kindsFound('CK-13', commands, reviving)).toEqual(['replica changed']);
});

test('CK-13 lets a new backend report its disks while the leader changes, but lets none lose them', () => {
  const disklessAt =
    (kind: Command['do']): Show =>
    (seen, _, command) =>
      command.do === kind ? { ...seen, backends: seen.backends.map((backend) => ({ ...backend, disks: [] })) } : seen;
  const commands: readonly Command[] = [table('t1'), { do: 'changeLeader' }];
  expect(kindsFound('CK-13', commands, disklessAt('createTable'))).toEqual([]);
  expect(kindsFound('CK-13', commands, disklessAt('changeLeader'))).toEqual(['backend changed']);
});

test('DU-3 objects to a disk that stays offline once it was replaced', () => {
  const commands: readonly Command[] = [
    { do: 'failDisk', backend: 'b1', disk: 0 },
    { do: 'replaceDisk', backend: 'b1', disk: 0 },
    { do: 'advance', seconds: 5 },
    { do: 'advance', seconds: 5 },
  ];
  const stuck: Show = (seen, [, { backends } = seen]) => ({ ...seen, backends });
  expect(kindsFound('DU-3', commands)).toEqual([]);
  expect(kindsFound('DU-3', commands.slice(0, -1), stuck)).toEqual([]);
  expect(kindsFound('DU-3', commands, stuck)).toEqual(['disk stays offline']);
});

test('DU-1 objects to a query that reads a bad replica', () => {
  const commands: readonly Command[] = [
    table('t1'),
    { do: 'setReplicaStatus', table: 't1', partition: 'p1', bucket: 0, backend: 'b1', status: 'bad' },
    { do: 'query', table: 't1' },
  ];
  const readingOn =
    (name: string): Show =>
    (seen) => {
      const [{ tabletId } = expect.unreachable()] = Cluster.allTablets(seen);
      const place = { tabletId, backendId: Cluster.backendNamed(seen, name)?.id ?? '', version: 1 };
      return { ...seen, witnessed: (['holds', 'read'] as const).map((saw) => ({ ...place, saw })) };
    };
  expect(kindsFound('DU-1', commands, readingOn('b2'))).toEqual([]);
  expect(kindsFound('DU-1', commands, readingOn('b1'))).toEqual(['bad replica read']);
});

test('WQ-16 objects to a load that waits for one silent backend of three, but not for two', () => {
  const stall = (backend: string): Command => ({ do: 'stallPublish', backend, on: true });
  const loading: readonly Command[] = [
    table('t1'),
    { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
    { do: 'advance', seconds: 20 },
  ];
  expect(kindsFound('WQ-16', [stall('b1'), ...loading])).toEqual([]);
  expect(kindsFound('WQ-16', [stall('b1'), stall('b2'), ...loading])).toEqual([]);
  expect(kindsFound('WQ-16', [stall('b1'), ...loading], undefined, [stall('b2')])).toEqual(['held up by a minority']);
});

test('DU-3 expects nothing of a replaced disk that fails again', () => {
  const fail: Command = { do: 'failDisk', backend: 'b1', disk: 0 };
  const replace: Command = { ...fail, do: 'replaceDisk' };
  expect(kindsFound('DU-3', [fail, replace, { do: 'advance', seconds: 900 }, fail])).toEqual([]);
});

test('WQ-10 objects to a commit that has counted a replica with a gap, though nothing becomes visible', () => {
  const failing = (backend: string, on: boolean): Command => ({ do: 'failWrites', backend, on });
  const load = (label: string): Command => ({ do: 'load', load: label, table: 't1', partitions: ['p1'] });
  const kindsAfter = (commands: readonly Command[]): readonly string[] => {
    const session = memoryAdapter(profile).open(plainCluster(3));
    const judge = judgeFor('WQ-10', profile);
    for (const command of commands) {
      const before = session.observe();
      judge.feed(command, session.apply(command, []), before, session.observe());
    }
    const seen = { ...session.observe(), witnessed: [] };
    judge.feedBlurred(load('l2'), { kind: 'loaded', status: 'COMMITTED' }, seen, seen);
    return judge.failures.map(({ kind }) => kind);
  };
  const lagging = [table('t1'), failing('b1', true), load('l1'), failing('b1', false)];
  expect(kindsAfter(lagging)).toEqual([]);
  expect(kindsAfter([...lagging, failing('b2', true)])).toEqual(['gap counted']);
});

test('CL-10 objects to a last successful version that was never published there', () => {
  const commands = [table('t1'), { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] } as const];
  const crediting =
    (newest: number): Show =>
    (seen) => {
      const [tablet = expect.unreachable()] = Cluster.allTablets(seen);
      const replicas = tablet.replicas.map((row) => ({ ...row, LastSuccessVersion: 4 }));
      const witnessed = replicas.map(
        ({ TabletId: tabletId, BackendId: backendId }) =>
          ({ tabletId, backendId, saw: 'holds', version: 2, newest }) as const,
      );
      return { ...seen, tablets: set(seen.tablets, 0, { ...tablet, replicas }), witnessed };
    };
  expect(kindsFound('CL-10', commands, crediting(4))).toEqual([]);
  expect(kindsFound('CL-10', commands, crediting(3))).toEqual(['version never held']);
});

test('WQ-21 objects to a version that a quorum has and that does not become visible, even during a fault', () => {
  const commands: readonly Command[] = [
    table('t1'),
    ...['b1', 'b2'].map((backend): Command => ({ do: 'stallPublish', backend, on: true })),
    { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
    { do: 'advance', seconds: 1 },
    { do: 'advance', seconds: 15 },
  ];
  const publishedOn =
    (count: number): Show =>
    (seen, _, command) => {
      const [tablet = expect.unreachable()] = Cluster.allTablets(seen);
      const replicas = tablet.replicas.map((row, nth) => ({ ...row, Version: nth < count ? 2 : 1 }));
      return command.do === 'advance' ? { ...seen, tablets: set(seen.tablets, 0, { ...tablet, replicas }) } : seen;
    };
  expect(kindsFound('WQ-21', commands, publishedOn(1))).toEqual([]);
  expect(kindsFound('WQ-21', commands, publishedOn(2))).toEqual(['published but not visible']);
});

test('DU-3 objects to a replica that stays bad although its backend has it whole again', () => {
  const commands: readonly Command[] = [
    table('t1'),
    { do: 'heal' },
    { do: 'advance', seconds: 2 },
    { do: 'advance', seconds: 9 },
  ];
  const badFor =
    (looks: number): Show =>
    (seen, { length }, command) => {
      const [tablet = expect.unreachable()] = Cluster.allTablets(seen);
      const [first = expect.unreachable(), ...others] = tablet.replicas;
      const replicas = [{ ...first, IsBad: String(length <= looks) }, ...others];
      const recovery = { tabletId: tablet.tabletId, backendId: first.BackendId, saw: 'recovered', version: 1 } as const;
      const witnessed = command.do === 'heal' ? [recovery] : [];
      return { ...seen, tablets: set(seen.tablets, 0, { ...tablet, replicas }), witnessed };
    };
  expect(kindsFound('DU-3', commands, badFor(4))).toEqual([]);
  expect(kindsFound('DU-3', commands, badFor(5))).toEqual(['replica stays bad']);
});

test('CK-13 objects to a bad mark that only the next leader has', () => {
  const marking: Show = (seen, _, command) => {
    const [tablet = expect.unreachable()] = Cluster.allTablets(seen);
    const replicas = tablet.replicas.map((row) => ({ ...row, IsBad: String(command.do === 'changeLeader') }));
    return { ...seen, tablets: set(seen.tablets, 0, { ...tablet, replicas }), touched: [0] };
  };
  expect(kindsFound('CK-13', [table('t1'), { do: 'changeLeader' }], marking)).toEqual(['replica changed']);
});
