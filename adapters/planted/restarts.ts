import { suffers } from '../../model/replication/backendFaults.ts';
import { cancelDecommission } from '../../model/replication/backends.ts';
import { replicaWith, tabletWith } from '../../model/replication/change.ts';
import { type Draft, putTablet, tabletAt, touchBackend } from '../../model/replication/draft.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import { suspect } from '../../model/replication/shortcuts/suspects.ts';
import type { Replica, State } from '../../model/replication/state.ts';
import { noOrdinals, ordinalsIn } from '../../model/util/ordinals.ts';

/** What a cluster forgets or gets wrong when a table is dropped, a backend restarts or reports late, or the leader changes. */
export const restartEffects: Effects<Draft> = {
  afterDrop: (draft, former) => revise(draft, draft.planted.changesWithDrop(draft.state, former)),
  beforeWait(draft) {
    if (draft.planted.staleReportEffect() !== 'lowersVersion') return;
    for (const backend of draft.state.backends)
      if (suffers(backend, 'reports late')) reviseReplicas(draft, backend.id, setBack);
  },
  afterRestart(draft, backend) {
    reviseReplicas(draft, backend.id, draft.planted.replicaAfterRestart);
    revise(draft, draft.planted.changesWithRestart(draft.state, backend));
  },
  afterLeaderChange(draft, former) {
    const { state, planted } = draft;
    for (const { id } of state.backends) reviseReplicas(draft, id, (replica) => inherited(draft, replica, former));
    revise(draft, planted.changesWithLeader(state, former));
    if (!planted.keepsDecommissions()) {
      for (const { name, decommissioned } of state.backends) if (decommissioned) cancelDecommission(draft, name);
    }
    if (!planted.newLeaderChecks()) state.suspects = noOrdinals;
  },
};

function setBack(replica: Replica): Replica {
  const isCurrent = replica.version > 1 && replica.version === replica.lastSuccessVersion;
  return isCurrent ? replicaWith(replica, { version: replica.version - 1 }) : replica;
}

function inherited({ planted }: Draft, replica: Replica, former: State): Replica | undefined {
  const isForgiven = replica.bad && !planted.keepsBadMarks();
  return planted.replicaOfNewLeader(isForgiven ? replicaWith(replica, { bad: false }) : replica, former);
}

/** Takes over what a rule has changed; a client may then see any tablet differently. */
function revise(draft: Draft, changes: Partial<State> | undefined): void {
  if (changes === undefined) return;
  for (const { id } of draft.state.backends) touchBackend(draft, id);
  Object.assign(draft.state, changes);
}

/** Replaces the records of the replicas on a backend; one for which `revised` gives nothing is lost. */
function reviseReplicas(draft: Draft, backendId: number, revised: (replica: Replica) => Replica | undefined): void {
  for (const ordinal of ordinalsIn(draft.state.holdings.get(backendId) ?? noOrdinals)) {
    const tablet = tabletAt(draft, ordinal);
    const was = tablet?.replicas.find((replica) => replica.backendId === backendId);
    const is = was && revised(was);
    if (tablet === undefined || is === was) continue;
    const replicas = tablet.replicas.flatMap((replica) => (replica === was ? (is ?? []) : replica));
    putTablet(draft, tabletWith(tablet, { replicas }));
    suspect(draft, ordinal);
  }
}
