import { mediums } from '../../../model/replication/decisions/clusterLoad.ts';
import { replicaStates } from '../../../model/replication/decisions/healthFacts.ts';
import type { RequiredLocation } from '../../../model/replication/decisions/location.ts';
import type { Slot } from '../../../model/replication/decisions/slots.ts';
import { type Found, type KnownBackend, type KnownReplica, knownCluster } from '../../../model/replication/recorded.ts';
import type { Disk } from '../../../model/replication/state.ts';
import { countKey } from '../../../model/replication/usage.ts';
import type { Medium } from '../../../model/scenario.ts';
import { slotKey } from '../../../model/slots/slots.ts';
import { type Fitting, flag, listOf, mapOf, oneOf, orNull, record, words } from '../../../model/util/schema.ts';
import type { Decisions } from './decisions.ts';
import { integer } from './schema.ts';

/** The states of a disk; only ONLINE ones are used. */
export const diskState = oneOf(['ONLINE', 'OFFLINE', 'DISABLED', 'DECOMMISSIONED']);

/** A storage medium. */
export const medium = oneOf(['HDD', 'SSD']);

/** The labels that a table asks for, or null. */
export const requiredLocation = orNull(mapOf(listOf(words)));

const backendProperties = {
  be_id: integer,
  alive: flag,
  decommissioned: flag,
  replica_num: record({ HDD: integer, SSD: integer }),
  disks: listOf(record({ path_hash: integer, medium, data_used_b: integer, avail_b: integer, state: diskState })),
};

/** A backend with its disks, as load statistics see it. */
export const recordedBackend = record(backendProperties);

/** A backend of which everything is known, as where replicas are placed; free slots by path hash. */
export const recordedHost = record({
  ...backendProperties,
  host: words,
  location: mapOf(words),
  free_slots: mapOf(integer),
});

/** What a replica is being used for. */
export const replicaState = oneOf(replicaStates);

/** The properties of a recorded replica, for `record`. */
export const replicaProperties = {
  replica_id: integer,
  be_id: integer,
  version: integer,
  last_failed_version: integer,
  state: replicaState,
  bad: flag,
  data_size: integer,
};

/** A replica as recordings of choices between replicas have it. */
export const recordedReplica = record(replicaProperties);

type RecordedBackend = Fitting<typeof recordedBackend> & Partial<Fitting<typeof recordedHost>>;
type RecordedReplica = Fitting<typeof recordedReplica>;

/** What is recorded of a cluster and of the tablet that a decision is about. */
export interface RecordedCluster {
  readonly backends: readonly RecordedBackend[];
  readonly replicas?: readonly RecordedReplica[];
  readonly tablet_medium?: Medium;
  readonly required_location?: RequiredLocation | null;
}

/** The model of a recorded cluster, as the decision finds it. */
export function modelOf({ rules, profile }: Decisions, recorded: RecordedCluster): Found {
  const { backends, replicas = [], tablet_medium: wanted = 'HDD', required_location: required } = recorded;
  const slots = backends.flatMap(({ be_id, free_slots = {} }) =>
    Object.entries(free_slots).map(([pathHash, free]) => slotsOf(be_id, pathHash, free)),
  );
  const counts = backends.flatMap(({ be_id, replica_num }) =>
    mediums.map((each) => [countKey(be_id, each), replica_num[each]] as const),
  );
  const used = backends.flatMap(({ disks }) =>
    disks.map((disk) => [String(disk.path_hash), disk.data_used_b] as const),
  );
  return knownCluster(rules, profile, {
    backends: backends.map(backendOf),
    replicas: keptOf(replicas).map(replicaOf),
    table: { medium: wanted, requiredLocation: required ?? undefined },
    state: { slots: new Map(slots), replicaCounts: new Map(counts), usedBytes: new Map(used) },
  });
}

/** The slots of a path of which so many are free, under its name in the model. */
export function slotsOf(backendId: number, pathHash: string, free: number): readonly [string, Slot] {
  return [slotKey({ backendId, pathHash }), { total: Math.max(free, 1), available: free }];
}

/** A tablet has one replica of a backend: of two records the one with the higher version stays, and the later of equal ones. */
export function keptOf<R extends RecordedReplica>(replicas: readonly R[]): readonly R[] {
  return replicas.filter((replica, nth) =>
    replicas.every(
      (other, at) =>
        other.be_id !== replica.be_id ||
        (at > nth ? other.version < replica.version : other.version <= replica.version),
    ),
  );
}

/** The size of a tablet is that of its largest replica. */
export function tabletBytes(replicas: readonly RecordedReplica[]): number {
  return Math.max(0, ...keptOf(replicas).map(({ data_size }) => data_size));
}

/** A recorded replica in the words of the model. */
export function replicaOf(recorded: RecordedReplica): KnownReplica {
  const { replica_id: id, be_id: backendId, version, last_failed_version: lastFailedVersion, state, bad } = recorded;
  return { id, backendId, version, lastFailedVersion, lastSuccessVersion: version, state, bad };
}

function backendOf({ be_id: id, alive, decommissioned, disks, host, location }: RecordedBackend): KnownBackend {
  return {
    id,
    alive,
    decommissioned,
    disks: disks.map(diskOf),
    location,
    ...(host === undefined ? {} : { host }),
  };
}

/** Its capacity is what tablets use and could use. */
function diskOf({ path_hash, medium: of, data_used_b, avail_b, state }: RecordedBackend['disks'][number]): Disk {
  const pathHash = String(path_hash);
  return {
    path: pathHash,
    pathHash,
    medium: of,
    totalBytes: data_used_b + avail_b,
    usedBytes: 0,
    online: state === 'ONLINE',
  };
}
