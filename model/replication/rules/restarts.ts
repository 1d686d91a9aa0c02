import { type Cited, cited } from '../../clauses.ts';
import type { Backend, Replica, State } from '../state.ts';

/** What a change of leader or the restart of a backend does to what the cluster knows. The reference changes none of it (R22). */
export interface RestartRules {
  /** What a new leader knows differently, besides its empty queues; `former` is the state of the leader before it. */
  changesWithLeader(state: State, former: State): Partial<State> | undefined;
  /** The record of a replica as a new leader finds it; undefined when it is lost. */
  replicaOfNewLeader(replica: Replica, former: State): Replica | undefined;
  /** Whether a new leader removes the copies whose clones were still running. */
  dropsOrphans(): boolean;
  /** What the FE knows differently once this backend has restarted. */
  changesWithRestart(state: State, backend: Backend): Partial<State> | undefined;
  /** The record of a replica once its backend has restarted. */
  replicaAfterRestart(replica: Replica): Replica;
  /** Whether a new leader knows which replicas are bad. */
  keepsBadMarks(): boolean;
  /** Whether a new leader knows which backends are being decommissioned. */
  keepsDecommissions(): boolean;
  /** Whether the tablets are checked anew by a new leader. */
  newLeaderChecks(): boolean;
}

export const referenceRestartRules: Cited<RestartRules> = {
  changesWithLeader: cited(['R22'], () => undefined),
  replicaOfNewLeader: cited(['R05', 'R22'], (replica) => replica),
  dropsOrphans: cited(['R10', 'R22'], () => true),
  changesWithRestart: cited(['R06'], () => undefined),
  replicaAfterRestart: cited(['R05', 'R06'], (replica) => replica),
  keepsBadMarks: cited(['R12', 'R22'], () => true),
  keepsDecommissions: cited(['R14', 'R22'], () => true),
  newLeaderChecks: cited(['R22'], () => true),
};
