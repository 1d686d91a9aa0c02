import * as fc from 'fast-check';
import { tabletsOfTable } from '../../../../model/operations/lookup.ts';
import { profiles } from '../../../../model/profile.ts';
import { suffers } from '../../../../model/replication/backendFaults.ts';
import { backendById } from '../../../../model/replication/draft.ts';
import { diagnosisOf, homeOf } from '../../../../model/replication/facts.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import { type Backend, isAvailable, type State, type Tablet } from '../../../../model/replication/state.ts';
import { initialState } from '../../../../model/replication/step.ts';
import { roomOf } from '../../../../model/replication/usage.ts';
import type { Command, Load } from '../../../../model/scenario.ts';
import type { Cause } from '../problem.ts';
import { minutes, played } from './reference.ts';

const totalBytes = 2 ** 40;
const partitions = ['p1', 'p2'];

/** Where something goes wrong. */
interface Place {
  readonly backend: string;
  readonly other: string;
  readonly table: string;
  readonly replica: {
    readonly table: string;
    readonly partition: string;
    readonly bucket: number;
    readonly backend: string;
  };
  readonly load: Load;
}

/** Things that go wrong, each with the commands that let it tell. */
type Misfortunes = (place: Place) => readonly (readonly Command[])[];

const disks = [0, 1];
const filling = (backend: string): readonly Command[] =>
  disks.map((disk) => ({ do: 'fillDisk', backend, disk, usedBytes: totalBytes }));
const set = (name: string, value: string): Command => ({ do: 'setConfig', name, value });

/** All that the frontend knows of at once. */
const plain: Misfortunes = ({ backend, other, table, replica, load }) => [
  [{ do: 'crashBackend', backend }],
  [{ do: 'crashBackend', backend }, minutes(1), load],
  [{ do: 'dropBackend', backend }],
  [{ do: 'decommissionBackend', backend }],
  [
    { do: 'decommissionBackend', backend },
    { do: 'dropBackend', backend: other },
  ],
  [{ do: 'setReplicaStatus', ...replica, status: 'bad' }],
  [{ do: 'failWrites', backend, on: true }, load, { do: 'failWrites', backend, on: false }],
  [
    { do: 'beginSchemaChange', table },
    { do: 'dropBackend', backend },
  ],
  [...filling(backend), { do: 'dropBackend', backend: other }],
  [load, minutes(2)],
  [{ do: 'changeLeader' }],
];

const any: Misfortunes = (place) => {
  const { backend, other, replica, load } = place;
  return [
    ...plain(place),
    [{ do: 'loseReplica', ...replica }],
    [
      { do: 'failClones', backend, on: true },
      { do: 'setReplicaStatus', ...replica, backend: other, status: 'bad' },
    ],
    [
      { do: 'stallClones', backend, on: true },
      { do: 'decommissionBackend', backend: other },
    ],
    [{ do: 'stallPublish', backend, on: true }, load],
    disks.map((disk) => ({ do: 'failDisk', backend, disk })),
  ];
};

const ofLoads: Misfortunes = ({ backend, other, replica, load }) => [
  [{ do: 'crashBackend', backend }],
  [{ do: 'setReplicaStatus', ...replica, status: 'bad' }],
  ...[[backend], [backend, other]].flatMap((backends): (readonly Command[])[] => [
    backends.map((name) => ({ do: 'crashBackend', backend: name })),
    backends.map((name) => ({ do: 'failWrites', backend: name, on: true })),
    [...backends.map((name): Command => ({ do: 'stallPublish', backend: name, on: true })), load],
  ]),
  [{ do: 'stallPublish', backend, on: true }, load, { do: 'crashBackend', backend: other }],
];

const ofPublishing: Misfortunes = (place) =>
  any(place).map((more) => [
    { do: 'stallPublish', backend: place.other, on: true },
    { ...place.load, load: `${place.load.load}a` },
    ...more,
  ]);

const ofWaiting: Misfortunes = (place) => [
  ...plain(place),
  [set('tablet_sched_slot_num_per_path', '2'), { do: 'dropBackend', backend: place.backend }],
  [set('tablet_sched_repair_delay_factor_second', '300'), { do: 'decommissionBackend', backend: place.backend }],
];

const ofLeaving: Misfortunes = ({ backend, other, table, load }) => {
  const obstacles: readonly (readonly Command[])[] = [
    [{ do: 'crashBackend', backend: other }],
    [{ do: 'dropBackend', backend: other }],
    [{ do: 'crashBackend', backend }],
    [{ do: 'beginSchemaChange', table }],
    [{ do: 'failClones', backend: other, on: true }],
    [{ do: 'stallClones', backend: other, on: true }],
    [{ ...load, do: 'beginLoad' }],
    [set('drop_backend_after_decommission', 'false')],
    filling(other),
  ];
  return obstacles.map((obstacle) => [{ do: 'decommissionBackend', backend }, ...obstacle]);
};

function oneOf(misfortunes: Misfortunes, backends: number): fc.Arbitrary<readonly Command[]> {
  const drawn = {
    nth: fc.integer({ min: 1, max: backends }),
    table: fc.constantFrom('t1', 't2'),
    bucket: fc.nat(1),
    label: fc.nat(),
  };
  return fc.record(drawn).chain(({ nth, table, bucket, label }) => {
    const [backend, other] = [`b${nth}`, `b${(nth % backends) + 1}`];
    const load: Load = { do: 'load', load: `l${label}`, table, partitions };
    const replica = { table, partition: 'p1', bucket, backend };
    return fc.constantFrom(...misfortunes({ backend, other, table, replica, load }));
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

/** Longer than any delay of a repair. */
export const settling = minutes(45);

/** The reference with two tables while it is well, and some time after things have gone wrong with it. */
interface History {
  readonly before: State;
  readonly after: State;
}

function statesAfter(misfortunes: Misfortunes, most: number, waits = [settling]): fc.Arbitrary<State> {
  return historiesOf(misfortunes, most, waits).map(({ after }) => after);
}

function historiesOf(misfortunes: Misfortunes, most: number, waits = [settling]): fc.Arbitrary<History> {
  return clusters.chain(({ profile, backends, disks: length, tables: defined }) => {
    const own = Array.from({ length }, () => ({ medium: 'HDD', totalBytes }) as const);
    const topology = { backends: Array.from({ length: backends }, (_, nth) => ({ name: `b${nth + 1}`, disks: own })) };
    const loading = defined.flatMap((table, nth): readonly Command[] => [
      { do: 'createTable', table: `t${nth + 1}`, partitions, ...table },
      { do: 'load', load: `first${nth}`, table: `t${nth + 1}`, partitions },
    ]);
    return fc
      .tuple(fc.array(oneOf(misfortunes, backends), { minLength: 1, maxLength: most }), fc.constantFrom(...waits))
      .map(([drawn, wait]) => {
        const before = played(initialState(profiles[profile], topology), [...loading, minutes(5)]);
        return { before, after: played(before, [...drawn.flat(), wait]) };
      });
  });
}

export const withUnwellTablets = statesAfter(any, 3);
export const withFailingLoads = fc.oneof(statesAfter(ofLoads, 2), statesAfter(ofPublishing, 2));
export const withWaitingRepairs = statesAfter(ofWaiting, 2, [0.5, 1, 2, 10].map(minutes));
export const withLeavingBackends = statesAfter(ofLeaving, 2);
export const histories = fc.oneof(
  ...[any, ofLoads, ofLeaving].map((each) => historiesOf(each, 3, [minutes(2), settling])),
);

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
    'clones-fail': some((backend) => suffers(backend, 'clones fail')),
    'clones-time-out': some((backend) => suffers(backend, 'clones stall')),
    'load-not-published': partition?.committedVersion !== partition?.visibleVersion,
    'writes-fail': some((backend) => suffers(backend, 'writes fail')),
    'backend-kept': !state.config.dropsDecommissioned && some(({ decommissioned }) => decommissioned),
    'backend-dead': some(({ running }) => !running),
    'disk-full': some(({ disks }) => disks.some((disk) => disk.online && roomOf(state, disk) <= 0)),
    'disk-offline': some(({ disks }) => disks.some(({ online }) => !online)),
    'decommission-under-way': some(({ decommissioned }) => decommissioned),
  };
  return truths[cause] === true;
}
