import { makeStatistics } from '../../../../model/balancing/statistics.ts';
import { plainDisk } from '../../../../model/plainCluster.ts';
import { noFaults, turned } from '../../../../model/replication/backendFaults.ts';
import { newReplica } from '../../../../model/replication/change.ts';
import type { WriteQuorum } from '../../../../model/replication/decisions/quorum.ts';
import { newVersions } from '../../../../model/replication/decisions/versions.ts';
import { type Draft, open, putTablet } from '../../../../model/replication/draft.ts';
import { type KnownBackend, type KnownReplica, knownCluster } from '../../../../model/replication/recorded.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import { suspect } from '../../../../model/replication/shortcuts/suspects.ts';
import type {
  Config,
  Copy,
  Disk,
  LoadTransaction,
  Partition,
  Replica,
  State,
  Table,
  Tablet,
} from '../../../../model/replication/state.ts';
import type { Medium } from '../../../../model/scenario.ts';
import { addPaths } from '../../../../model/slots/slots.ts';
import { emptyVector } from '../../../../model/util/vector.ts';
import type { SeenBackend, SeenReplica, Space } from '../evidence/index.ts';

/*
 * The model's decisions compare versions only with each other. So a case has five of them, whatever the numbers were, and a thousand
 * tablets are few cases.
 */
const BEHIND = 2;
export const VISIBLE = 3;
const NEXT = 4;
const LATER = 5;

type CaseReplica = Pick<Replica, 'backendId' | 'version' | 'lastFailedVersion' | 'state' | 'bad' | 'setBadForce'>;

/** Everything that the future of one tablet depends on. */
export interface Case {
  readonly backends: readonly BackendState[];
  readonly replicas: readonly CaseReplica[];
  readonly replicationNum: number;
  readonly writeQuorum: WriteQuorum;
  readonly altering: boolean;
  readonly medium: Medium;
  readonly bytes: number;
  /** How many committed loads are known to wait, 2 for more. A living replica that lacks the first is then not merely a moment late. */
  readonly waitingLoads: number;
}

export function caseReplica(seen: SeenReplica, visibleVersion: number): CaseReplica {
  const { backendId, state, bad, setBadForce } = seen;
  const rank = (version: number) => Math.min(LATER, Math.max(VISIBLE, VISIBLE + version - visibleVersion));
  const lastFailedVersion = seen.lastFailedVersion > 0 ? rank(seen.lastFailedVersion) : -1;
  const held = seen.version >= visibleVersion ? rank(seen.version) : BEHIND;
  const version = lastFailedVersion > 0 ? Math.min(held, lastFailedVersion - 1) : held;
  return { backendId, version, lastFailedVersion, state, bad, setBadForce };
}

/** The case as a state of the model, in which its tablet is the only one. */
export function stateOf(given: Case, config: Config): State {
  const { replicas, replicationNum, writeQuorum, altering, medium, bytes } = given;
  const committedVersion = committedIn(given);
  const tablets = [{ replicas, medium, rowBytes: Math.ceil(bytes / VISIBLE) }];
  const partition = { replicationNum, visibleVersion: VISIBLE, committedVersion, tablets };
  const silent = given.waitingLoads > 0 ? replicas.filter(isLate).map(({ backendId }) => backendId) : [];
  const backends = given.backends.map((backend) => ({
    ...backendOf(backend, medium),
    faults: { ...noFaults, ...turned(['stallPublish'], backend.alive && silent.includes(backend.id)) },
  }));
  const state = clusterOf(config, backends, [partition], { writeQuorum, altering, medium, replicationNum });
  const versions = [NEXT, LATER].filter((version) => version <= committedVersion);
  return { ...state, loads: versions.map((version) => loadOf(state, replicas, version)) };
}

/** A version that a replica has, or has missed, was committed. */
function committedIn({ replicas, waitingLoads }: Case): number {
  const named = replicas.flatMap(({ version, lastFailedVersion }) => [version, lastFailedVersion]);
  return Math.max(VISIBLE + waitingLoads, ...named);
}

/** It has stored the next load, and has not published it. */
function isLate({ version, lastFailedVersion, bad }: CaseReplica): boolean {
  return version === VISIBLE && lastFailedVersion < 0 && !bad;
}

function loadOf({ tables }: State, replicas: readonly CaseReplica[], version: number): LoadTransaction {
  const written = replicas.flatMap((replica, id) =>
    replica.lastFailedVersion < 0 || replica.version >= version ? id : [],
  );
  const place = { tableId: tables[0]?.id ?? 0, partitions: [0], writes: [{ ordinal: 0, written }] };
  return { ...place, id: version, label: `l${version}`, versions: [version] };
}

/** What the clock of the model shows at the moment of the text. No backend has been silent for longer. */
export const NOW_MS = 1_200_000_000_000;

/** Above every id that is read from a text. */
const FIRST_ID = 2e15;

/** The name of the one table that stands for those of the cluster. */
export const TABLE = 'test.t1';

/** Its tablets stand for those of the cluster. */
interface StandInPartition extends Pick<Partition, 'replicationNum' | 'visibleVersion' | 'committedVersion'> {
  readonly tablets: readonly (Pick<Tablet, 'rowBytes' | 'medium'> & { readonly replicas: readonly KnownReplica[] })[];
}

/** A state of the model with these backends and partitions, of which the model's decisions can be asked. */
export function clusterOf(
  config: Config,
  backends: readonly KnownBackend[],
  partitions: readonly StandInPartition[],
  table: Partial<Table> = {},
): State {
  const state = { config, nowMs: NOW_MS, nextId: FIRST_ID, tablets: emptyVector<Tablet | undefined>() };
  const { draft, tablet } = knownCluster(referenceRules, config, { backends, table, state });
  for (const backend of draft.state.backends)
    addPaths(
      draft,
      backend,
      backend.disks.filter(({ online }) => online),
    );
  const made = partitions.map((partition, nth) => addPartition(draft, tablet.tableId, partition, nth));
  draft.state.tables = draft.state.tables.map((each) => ({ ...each, partitions: made }));
  makeStatistics(draft);
  return draft.state;
}

/** The state, open for the model's decisions. Where those leave a choice, the first is taken. */
export function opened(state: State): Draft {
  return open(referenceRules, state, () => 0);
}

function addPartition(
  draft: Draft,
  tableId: number,
  { tablets, ...versions }: StandInPartition,
  nth: number,
): Partition {
  const firstTablet = draft.state.tablets.size;
  tablets.forEach((standIn, bucket) => {
    const ordinal = firstTablet + bucket;
    const replicas = standIn.replicas.map((known, id) => ({ ...blankReplica(draft.state, known, id), ...known }));
    const copies = replicas.map(({ backendId, version }) => copyUpTo(backendId, version));
    const place = { id: ordinal, ordinal, tableId, partition: nth, bucket };
    putTablet(draft, { ...standIn, ...place, replicas, copies, unhealthySinceMs: -1 });
    suspect(draft, ordinal);
  });
  return { ...versions, id: nth, indexId: nth, name: `p${nth}`, firstTablet, buckets: tablets.length };
}

function blankReplica({ backends }: State, { backendId, version = 1 }: KnownReplica, id: number) {
  const disk = backends.find((backend) => backend.id === backendId)?.disks.find(({ online }) => online);
  return newReplica({ id, backendId, pathHash: disk?.pathHash ?? '-1' }, newVersions(version, -1, -1), 'NORMAL');
}

function copyUpTo(backendId: number, version: number): Copy {
  const rowsets = Array.from({ length: version }, (_, nth) => ({ first: nth + 1, last: nth + 1, loads: [] }));
  return { backendId, version, rowsets };
}

/** Stands for disks of which nothing was shown. */
export const emptySpace: Space = { totalBytes: plainDisk.totalBytes, freeBytes: plainDisk.totalBytes, dataBytes: 0 };

/** What the model needs of a backend. */
export type BackendState = Pick<SeenBackend, 'id' | 'alive' | 'decommissioned'> & Partial<SeenBackend>;

/**
 * A backend as the model has it. Disks that were not shown are one disk, which is empty unless the backend says otherwise.
 *
 * @param medium of disks whose medium is not known.
 */
export function backendOf(seen: BackendState, medium: Medium): KnownBackend {
  const { id, host, alive, decommissioned, downMs = NOW_MS, space, disks = [] } = seen;
  const shown = disks.map((disk, nth) => ({ ...diskOf(id, nth, disk, disk.medium ?? medium), online: disk.isOnline }));
  return {
    id,
    // Backends that the model adds must not share a host with these.
    host: `host ${host ?? id}`,
    running: alive,
    alive,
    decommissioned,
    lastHeartbeatMs: alive ? NOW_MS : NOW_MS - downMs,
    disks: shown.length > 0 ? shown : [diskOf(id, 0, space ?? emptySpace, medium)],
  };
}

export function diskOf(id: number, nth: number, { totalBytes, freeBytes }: Space, medium: Medium): Disk {
  const usedBytes = Math.max(0, totalBytes - freeBytes);
  return { path: `/data${nth}`, pathHash: `${id}:${nth}`, medium, totalBytes, usedBytes, online: true };
}
