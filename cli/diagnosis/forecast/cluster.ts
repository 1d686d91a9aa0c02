import { plainDisk } from '../../../model/plainCluster.ts';
import { makeStatistics } from '../../../model/replication/balancing/statistics.ts';
import { newReplica } from '../../../model/replication/change.ts';
import { newVersions } from '../../../model/replication/decisions/versions.ts';
import { type Draft, open, putTablet } from '../../../model/replication/draft.ts';
import { type KnownBackend, type KnownReplica, knownCluster } from '../../../model/replication/recorded.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import { suspect } from '../../../model/replication/shortcuts/suspects.ts';
import { addPaths } from '../../../model/replication/slots/slots.ts';
import type { Config, Copy, Disk, Partition, State, Table, Tablet } from '../../../model/replication/state.ts';
import type { Medium } from '../../../model/scenario.ts';
import { emptyVector } from '../../../model/vector.ts';
import type { SeenBackend, Space } from '../evidence/backends.ts';

/** What the clock of the model shows at the moment of the text. No backend has been silent for longer. */
export const NOW_MS = 1_200_000_000_000;

/** Above every id that is read from a text. */
const FIRST_ID = 2e15;

/** The name of the one table that stands for those of the cluster. */
export const TABLE = 'test.t1';

/** A tablet that stands for those of the cluster. */
export interface StandIn extends Pick<Tablet, 'rowBytes' | 'medium'> {
  readonly replicas: readonly KnownReplica[];
}

/** A partition of such tablets. */
export interface StandInPartition extends Pick<Partition, 'replicationNum' | 'visibleVersion' | 'committedVersion'> {
  readonly tablets: readonly StandIn[];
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
  const { totalBytes } = plainDisk;
  return {
    id,
    name: String(id),
    // Backends that the model adds must not share a host with these.
    host: `host ${host ?? id}`,
    running: alive,
    alive,
    decommissioned,
    lastHeartbeatMs: alive ? NOW_MS : NOW_MS - downMs,
    disks: shown.length > 0 ? shown : [diskOf(id, 0, space ?? { totalBytes, freeBytes: totalBytes }, medium)],
  };
}

export function diskOf(
  id: number,
  nth: number,
  { totalBytes, freeBytes }: Omit<Space, 'dataBytes'>,
  medium: Medium,
): Disk {
  const usedBytes = Math.max(0, totalBytes - freeBytes);
  return { path: `/data${nth}`, pathHash: `${id}:${nth}`, medium, totalBytes, usedBytes, online: true };
}
