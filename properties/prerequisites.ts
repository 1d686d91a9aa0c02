import { type Capability, showKinds } from '../adapters/adapter.ts';
import type { Property } from './questions/index.ts';
import { isRowKind, type RowKind } from './rowKinds.ts';

/** Something that a target may have: a capability, or a kind of rows. */
type Feature = Capability | RowKind;

/** Any one of the features will do for these properties. A target that has none is told of the first. */
type Prerequisite = readonly [anyOf: readonly [Feature, ...Feature[]], ids: string];

const losses = ['crashBackend', 'dropBackend', 'loseReplica', 'failDisk', 'setReplicaStatus'] as const;
const failedWrites = ['failWrites', ...losses] as const;
const newHomes = [...losses, 'decommissionBackend', 'alterReplicationNum'] as const;
const damage = ['failWrites', ...newHomes, 'stallPublish'] as const;
const brokenClones = ['stallClones', 'failClones', 'crashBackend', 'dropBackend', 'failDisk'] as const;

/**
 * Without these a property has cases, but none in which one of its mutants would show: a quorum is always met where no write fails.
 * So it can fail there, and does not pass. `fixtures/prerequisites.long.test.ts` takes capabilities away to find such properties.
 */
const forPassing: readonly Prerequisite[] = [
  [['load'], 'WQ-9 WQ-10 RF-1 RF-2'],
  [['query'], 'WQ-9'],
  [failedWrites, 'WQ-10 WQ-20 RF-1 RF-2'],
  [damage, 'CK-2 SC-13 SC-14 SC-20 CL-6 CL-7 DU-3 SL-5 SQL-15'],
  [brokenClones, 'SC-1 SC-9 CL-9 CL-14'],
  [['stallClones'], 'SC-6 SL-12'],
  [['showReplicaStatus'], 'SQL-1'],
  [['stallPublish'], 'WQ-9 WQ-21 SC-22'],
  [['failWrites', 'stallPublish'], 'SC-28'],
  [['stallPublish', 'decommissionBackend'], 'SC-26'],
  [['decommissionBackend'], 'SC-29'],
  [['setReplicaStatus', 'loseReplica', 'failDisk', 'dropBackend', 'decommissionBackend'], 'SC-17 LB-13'],
  [['dropBackend'], 'SC-23'],
  [['dropBackend', 'decommissionBackend', 'failDisk'], 'SL-11'],
  [['alterWriteQuorum', 'decommissionBackend', 'dropBackendWithoutForce', 'recycle'], 'DDL-1'],
  [['crashBackend'], 'DC-1'],
  [['changeLeader'], 'CK-13 CK-14'],
  [['setConfig', 'stepClock'], 'SN-17'],
  [['createObject'], 'RS-18'],
  [['writeTable'], 'SN-24'],
  [['holdPublish'], 'SN-24'],
  [['vacuum'], 'SN-24'],
  [['tasks'], 'CK-3'],
  [['slots'], 'SL-5 SL-7 SL-11 SL-13'],
  // Fixed scenarios decide the main promises. These rows guard shards and recordings that were stored without those.
  [failedWrites, 'WQ-3 WQ-6 WQ-12 SL-4'],
  [['slots'], 'SL-4'],
];

const aboutMoves = 'SL-9 SC-22 LB-8 LB-10 LB-11 LB-12 LB-13 LB-14 LB-15 LB-16 LB-18 LB-21 LB-22 LB-25';
const aboutWaiting = 'SC-2 SC-3 SC-5 SL-5 SL-6 SL-12 SL-13 CK-4 CK-10 CK-11';
const aboutRunning = 'SC-9 SC-12 SL-1 SL-2 SL-3 SL-8 SL-9 CL-8 CL-15';
const aboutFullClones = 'SC-11 SC-12 SC-29 CL-2 CL-9 CL-12 CL-15';
const aboutRemovals = 'SC-16 SC-17 SC-18 SC-25 SC-27 SC-30';
const aboutRepairs = 'CK-1 CK-5 CK-14 CK-16 SC-21 SC-26 SC-28 SC-31 CL-1 CL-13 SL-4';

/** Without these a property has hardly ever a case. They say why it was not exercised, and take no pass away. */
const forCases: readonly Prerequisite[] = [
  [['load', 'commitLoad'], 'WQ-7 WQ-8 WQ-19 WQ-20 CL-13'],
  [brokenClones, 'SC-8'],
  [damage, aboutRepairs],
  [newHomes, `${aboutFullClones} ${aboutRemovals} WQ-11`],
  [['heal', 'restartBackend'], 'CL-5'],
  [['alterReplicationNum'], 'WQ-19'],
  [['beginLoad'], 'SC-19'],
  [['setReplicaStatus', 'loseReplica', 'dropBackend', 'decommissionBackend'], 'SC-25'],
  [['addBackend', 'decommissionBackend'], 'CL-12 LB-19'],
  [['dropTable', 'setConfig'], 'SL-13'],
  [['showReplicaStatus', ...showKinds], 'RF-3 SQL-2 SQL-6 SQL-14 SQL-16 SQL-24'],
  // In real time a clone of a few rows ends before anybody has seen it run.
  [['stallClones', 'virtualTime'], aboutRunning],
  [['failStore', 'breakStore', 'unfinished uploads'], 'SN-3'],
  [['failStore', 'breakStore', 'virtualTime'], 'SN-3'],
  [['failStore'], 'SP-7 SN-10'],
  [['disableSnapshots'], 'SN-8 SN-9 SN-10'],
  [['createSnapshot'], 'SN-15'],
  [['dropVolume'], 'SN-14'],
  [['createObject'], 'SN-19 SN-20 SN-24 SJ-17 RF-6 RS-2 RS-3'],
  [['writeTable'], 'SN-19 RS-2 RS-3'],
  [['dropObject'], 'SN-20'],
  [['eraseRecycleBin'], 'SN-20'],
  [['holdPublish'], 'RS-3'],
  [['crashFrontend', 'changeLeader'], 'SJ-7'],
  [['setConfig'], 'SJ-13 SJ-14'],
  [['copyVolume'], 'RS-12 RS-14'],
  [['disks'], 'SC-11 SC-12 SC-24 SC-31 CL-5 CL-13 LB-23'],
  [['tasks'], [aboutMoves, aboutWaiting, aboutRunning, aboutFullClones, aboutRemovals, aboutRepairs].join(' ')],
  [['tasks'], 'CK-2 SC-1 SC-6 SC-7 SC-8 SC-13 SC-14 SC-15 SC-20 SC-23 CL-3 CL-6 CL-11 CL-14 SQL-15 WQ-11 SC-19'],
  [['waiting tasks'], aboutWaiting],
  [['running tasks'], `${aboutRunning} CK-2 SC-13`],
  [['incremental clones'], 'CL-1 CL-13 SC-28 SL-6 SL-12'],
  [['full clones'], `${aboutFullClones} WQ-11`],
  [['removals'], aboutRemovals],
  [['moves'], aboutMoves],
  [['slots'], 'SL-1 SL-2 SL-3 SL-6 SL-8 SL-9 SL-12'],
  [['load statistics'], 'LB-6 LB-10 LB-11 LB-17 LB-19 LB-20 LB-22 LB-23 LB-24'],
  [['unfinished replicas'], 'CL-7'],
  [['snapshot jobs'], 'SN-1 SN-2 SN-3 SN-4 SN-5 SN-6 SN-7 SN-8 SN-9 SN-12 SN-16 SN-18 SJ-1 SJ-2 SJ-3 SJ-4 SJ-5 SJ-6'],
  [['snapshot jobs'], 'SJ-8 SJ-9 SJ-10 SJ-11 SJ-12 SP-1 SP-2 SP-3 SP-4 SP-5 SP-6 SP-7 SP-8 SP-9'],
  [['unfinished uploads'], 'SJ-2 SJ-7'],
  [['foreign snapshots'], 'SP-10'],
];

/** All properties that the tables name. */
export const idsWithPrerequisites: readonly string[] = [...forPassing, ...forCases].flatMap(([, ids]) =>
  ids.split(' '),
);

/** What is known of a target. */
export interface Features {
  readonly capabilities: ReadonlySet<Capability>;
  /** The rows that it is taken not to have. */
  readonly unshown: readonly RowKind[];
}

/** What a target would have to add for a property. */
export interface Lack {
  readonly unable: readonly Capability[];
  readonly unshown: readonly RowKind[];
}

/** What keeps a property from passing on a target that meets its `needs`; undefined when nothing does. */
export function lackFor(
  { id, suite, form, occasions }: Property,
  target: Features,
  isExercised: boolean,
): Lack | undefined {
  const has = (feature: Feature): boolean =>
    isRowKind(feature) ? !target.unshown.includes(feature) : target.capabilities.has(feature);
  const unmet = (isExercised ? forPassing : [...forPassing, ...forCases])
    .filter(([anyOf, ids]) => !anyOf.some(has) && ids.split(' ').includes(id))
    .map(([[first]]) => first);
  const usual: readonly (readonly Capability[])[] = [
    occasions ?? [],
    suite === 'restore' && form !== 'law' ? ['restore'] : [],
  ];
  const lacking = [...new Set([...usual.filter((anyOf) => !isExercised && !anyOf.some(has)).flat(), ...unmet])];
  if (lacking.length === 0) return undefined;
  const rows = lacking.filter(isRowKind);
  return {
    unable: lacking.flatMap((each) => (isRowKind(each) ? [] : [each])),
    // Who shows no tasks at all need not hear of each kind.
    unshown: rows.includes('tasks') ? rows.filter((each) => !/ tasks$|clones$|^removals$|^moves$/.test(each)) : rows,
  };
}

/** A lack in words. */
export function lackText({ unable = [], unshown = [] }: Partial<Lack>): string {
  const parts = [
    ...(unable.length === 0 ? [] : [`cannot do: ${unable.join(', ')}`]),
    ...(unshown.length === 0 ? [] : [`has shown no ${unshown.join(', ')}`]),
  ];
  return `the target ${parts.join('; it ')}`;
}
