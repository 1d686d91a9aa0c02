import * as fc from 'fast-check';
import { tabletsOfTable } from '../../../model/operations/lookup.ts';
import { profiles } from '../../../model/profile.ts';
import { backendById } from '../../../model/replication/draft.ts';
import { diagnosisOf, homeOf } from '../../../model/replication/facts.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import { type Backend, isAvailable, type State, type Tablet } from '../../../model/replication/state.ts';
import { initialState } from '../../../model/replication/step.ts';
import { roomOf } from '../../../model/replication/usage.ts';
import type { Command } from '../../../model/scenario.ts';
import type { Cause } from '../problem.ts';
import { minutes, played } from './reference.ts';

const totalBytes = 2 ** 40;
const partitions = ['p1', 'p2'];

/** Something that goes wrong, with the commands that let it tell. */
function misfortunes(backends: number): fc.Arbitrary<readonly Command[]> {
  const drawn = {
    nth: fc.integer({ min: 1, max: backends }),
    table: fc.constantFrom('t1', 't2'),
    bucket: fc.nat(1),
    label: fc.nat(),
  };
  return fc.record(drawn).chain(({ nth, table, bucket, label }) => {
    const [backend, other] = [`b${nth}`, `b${(nth % backends) + 1}`];
    const load: Command = { do: 'load', load: `l${label}`, table, partitions };
    const replica = { table, partition: 'p1', bucket, backend };
    const disks = [0, 1];
    return fc.constantFrom<readonly Command[]>(
      [{ do: 'crashBackend', backend }],
      [{ do: 'crashBackend', backend }, minutes(1), load],
      [{ do: 'dropBackend', backend }],
      [{ do: 'decommissionBackend', backend }],
      [
        { do: 'decommissionBackend', backend },
        { do: 'dropBackend', backend: other },
      ],
      [{ do: 'loseReplica', ...replica }],
      [{ do: 'setReplicaStatus', ...replica, status: 'bad' }],
      [{ do: 'failWrites', backend, on: true }, load, { do: 'failWrites', backend, on: false }],
      [
        { do: 'failClones', backend, on: true },
        { do: 'setReplicaStatus', ...replica, backend: other, status: 'bad' },
      ],
      [
        { do: 'stallClones', backend, on: true },
        { do: 'decommissionBackend', backend: other },
      ],
      [{ do: 'stallPublish', backend, on: true }, load],
      [
        { do: 'beginSchemaChange', table },
        { do: 'dropBackend', backend },
      ],
      [
        ...disks.map((disk): Command => ({ do: 'fillDisk', backend, disk, usedBytes: totalBytes })),
        { do: 'dropBackend', backend: other },
      ],
      disks.map((disk) => ({ do: 'failDisk', backend, disk })),
      [load, minutes(2)],
      [{ do: 'changeLeader' }],
    );
  });
}

const tables = fc.record({
  replicationNum: fc.constantFrom(1, 2, 3, 3, 3),
  writeQuorum: fc.constantFrom('MAJORITY', 'MAJORITY', 'ONE', 'ALL'),
  buckets: fc.integer({ min: 2, max: 4 }),
});

const clusters = fc.record({
  profile: fc.constantFrom('documented-3.4', 'starrocks-3.4', 'starrocks-main'),
  backends: fc.integer({ min: 3, max: 5 }),
  disks: fc.integer({ min: 1, max: 2 }),
  tables: fc.tuple(tables, tables),
});

/** A cluster with two tables, and up to three things that go wrong with it. */
export const scenarios = clusters.chain((cluster) =>
  fc
    .array(misfortunes(cluster.backends), { minLength: 1, maxLength: 3 })
    .map((drawn) => ({ ...cluster, commands: drawn.flat() })),
);
export type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never;

/** Longer than any delay of a repair. */
export const settling = minutes(45);

/** The reference when it has done what it can about the scenario. */
export function settled({ profile, backends, disks, tables: defined, commands }: Scenario): State {
  const own = Array.from({ length: disks }, () => ({ medium: 'HDD', totalBytes }) as const);
  const topology = { backends: Array.from({ length: backends }, (_, nth) => ({ name: `b${nth + 1}`, disks: own })) };
  const filling = defined.flatMap((table, nth): readonly Command[] => [
    { do: 'createTable', table: `t${nth + 1}`, partitions, ...table },
    { do: 'load', load: `first${nth}`, table: `t${nth + 1}`, partitions },
  ]);
  return played(initialState(profiles[profile], topology), [...filling, minutes(5), ...commands, settling]);
}

export function tabletsOf(state: State): readonly Tablet[] {
  return state.tables.flatMap((table) => tabletsOfTable(state, table));
}

/** The tablets that are unhealthy, or hold up a committed load. One that is only being moved is neither. */
export function unwellIn(state: State): readonly Tablet[] {
  return tabletsOf(state).filter((tablet) => {
    const status = diagnosisOf({ rules: referenceRules, state }, tablet)?.status ?? 'HEALTHY';
    return referenceRules.countsAsUnhealthy(status) || holdsUpLoad(state, tablet);
  });
}

function holdsUpLoad(state: State, tablet: Tablet): boolean {
  const { table, partition } = homeOf(state, tablet) ?? {};
  if (table === undefined || partition === undefined || partition.committedVersion === partition.visibleVersion)
    return false;
  const holders = tablet.replicas.filter(
    ({ version, bad, backendId }) =>
      version > partition.visibleVersion && !bad && backendById(state, backendId) !== undefined,
  );
  return holders.length < referenceRules.quorumSize(partition.replicationNum, table.writeQuorum);
}

/** Whether a cause is true of a tablet, by what the reference really holds and not by what it shows. */
export function isTrueOf(state: State, tablet: Tablet, cause: Cause): boolean {
  const { table, partition } = homeOf(state, tablet) ?? {};
  const some = (test: (backend: Backend) => boolean): boolean => state.backends.some(test);
  const complete = tablet.replicas
    .filter(
      ({ bad, version, lastFailedVersion }) =>
        !bad && lastFailedVersion < 0 && version >= (partition?.visibleVersion ?? 0),
    )
    .flatMap(({ backendId }) => backendById(state, backendId) ?? []);
  const truths: Partial<Record<Cause, boolean>> = {
    'no-complete-replica': complete.length === 0,
    'source-on-dead-backend': complete.length > 0 && !complete.some(({ running }) => running),
    'too-few-backends': state.backends.filter(isAvailable).length < (partition?.replicationNum ?? 0),
    'no-room': some((backend) => isAvailable(backend) && backend.disks.every((disk) => roomOf(state, disk) <= 0)),
    'no-free-backend': !some(
      (backend) =>
        isAvailable(backend) &&
        !tablet.replicas.some(({ backendId, state: use }) => backendId === backend.id && use !== 'CLONE') &&
        backend.disks.some((disk) => roomOf(state, disk) > 0),
    ),
    'waits-for-loads': state.loads.length > 0,
    'schema-change': table?.altering === true,
    'clones-fail': some(({ faults }) => faults.clonesFail),
    'clones-time-out': some(({ faults }) => faults.clonesStall),
    'load-not-published': partition?.committedVersion !== partition?.visibleVersion,
    'backend-dead': some(({ running }) => !running),
    'disk-full': some(({ disks }) => disks.some((disk) => disk.online && roomOf(state, disk) <= 0)),
    'disk-offline': some(({ disks }) => disks.some(({ online }) => !online)),
    'decommission-under-way': some(({ decommissioned }) => decommissioned),
  };
  return truths[cause] === true;
}
