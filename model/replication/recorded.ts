import { makeStatistics } from '../balancing/statistics.ts';
import type { Profile } from '../profile.ts';
import { emptyVector, push } from '../util/vector.ts';
import { noFaults } from './backendFaults.ts';
import { newReplica } from './change.ts';
import { INITIAL_VERSION, newVersions } from './decisions/versions.ts';
import { type Draft, open } from './draft.ts';
import type { Rules } from './rules.ts';
import type { Backend, Replica, State, Table, Tablet } from './state.ts';
import { initialState } from './step.ts';

/** What is known of a backend; the rest is as in one that is well and empty. */
export type KnownBackend = Partial<Backend> & Pick<Backend, 'id'>;

/** What is known of a replica; the rest is as in one that was just created. */
export type KnownReplica = Partial<Replica> & Pick<Replica, 'backendId'>;

/** A cluster in the middle of its life, with one tablet. */
export interface KnownCluster {
  readonly backends: readonly KnownBackend[];
  readonly replicas?: readonly KnownReplica[];
  readonly table?: Partial<Table>;
  readonly tablet?: Partial<Tablet>;
  readonly state?: Partial<State>;
}

/** The cluster and its tablet, as a step finds them. */
export interface Found {
  readonly draft: Draft;
  readonly tablet: Tablet;
}

/**
 * A cluster as somebody has found it, so that a single decision can be compared with what was recorded of it. Load statistics
 * are those of this cluster.
 */
export function knownCluster(rules: Rules, profile: Profile, known: KnownCluster): Found {
  const table: Table = {
    id: 1,
    database: 'test',
    name: 't1',
    replicationNum: 3,
    writeQuorum: 'MAJORITY',
    medium: 'HDD',
    altering: false,
    partitions: [],
    ...known.table,
  };
  const tablet: Tablet = {
    id: 2,
    ordinal: 0,
    tableId: table.id,
    partition: 0,
    bucket: 0,
    medium: table.medium,
    rowBytes: 0,
    replicas: (known.replicas ?? []).map(replicaOf),
    copies: [],
    unhealthySinceMs: -1,
    ...known.tablet,
  };
  const state: State = {
    ...initialState(profile, { backends: [] }),
    backends: known.backends.map(backendOf),
    tables: [table],
    tablets: push<Tablet | undefined>(emptyVector(), tablet),
    ...known.state,
  };
  const draft = open(rules, state, () => 0);
  makeStatistics(draft);
  return { draft, tablet };
}

function backendOf(known: KnownBackend): Backend {
  return {
    name: `b${known.id}`,
    host: `h${known.id}`,
    heartbeatPort: 9050,
    running: true,
    alive: true,
    lastHeartbeatMs: 0,
    startedMs: 0,
    decommissioned: false,
    disks: [],
    faults: noFaults,
    ...known,
  };
}

function replicaOf(known: KnownReplica, nth: number): Replica {
  const place = { id: nth, backendId: known.backendId, pathHash: '-1' };
  return { ...newReplica(place, newVersions(INITIAL_VERSION, -1, -1), 'NORMAL'), ...known };
}
