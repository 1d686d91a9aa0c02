import { noFaults } from '../../../model/replication/backends.ts';
import type { WriteQuorum } from '../../../model/replication/decisions/quorum.ts';
import { hasCaughtUp, newVersions } from '../../../model/replication/decisions/versions.ts';
import type { Config, LoadTransaction, Replica, State } from '../../../model/replication/state.ts';
import type { Medium } from '../../../model/scenario.ts';
import type { SeenReplica } from '../evidence/tablets.ts';
import { type BackendState, backendOf, clusterOf } from './cluster.ts';

/*
 * The model's decisions compare versions only with each other. So a case has five of them, whatever the numbers were, and a thousand
 * tablets are few cases.
 */
const BEHIND = 2;
export const VISIBLE = 3;
const NEXT = 4;
const LATER = 5;

/** A replica with such versions. */
export type CaseReplica = Pick<
  Replica,
  'backendId' | 'version' | 'lastFailedVersion' | 'state' | 'bad' | 'setBadForce'
>;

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
  const rank = (version: number): number => Math.min(LATER, Math.max(VISIBLE, VISIBLE + version - visibleVersion));
  const lastFailedVersion = seen.lastFailedVersion > 0 ? rank(seen.lastFailedVersion) : -1;
  const held = hasCaughtUp(newVersions(seen.version, -1, -1), visibleVersion) ? rank(seen.version) : BEHIND;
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
    faults: { ...noFaults, publishStalls: backend.alive && silent.includes(backend.id) },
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
  const writes = [{ ordinal: 0, written }];
  return {
    id: version,
    label: `l${version}`,
    tableId: tables[0]?.id ?? 0,
    partitions: [0],
    writes,
    versions: [version],
  };
}
