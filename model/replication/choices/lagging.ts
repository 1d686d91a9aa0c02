import { keptOf } from '../../util/lists.ts';
import { isComplete } from '../decisions/versions.ts';
import { backendById, type Draft } from '../draft.ts';
import type { Replica, Tablet } from '../state.ts';

/** The replicas of which any may be repaired where it is (R07). Releases single one out before they look at slots. */
export function laggingReplicas(draft: Draft, tablet: Tablet, visibleVersion: number): readonly Replica[] {
  const lagging = allLagging(draft, tablet, visibleVersion);
  return draft.state.config.replicaBy === 'any' ? lagging : singledOut(lagging, draft.state.nowMs);
}

/** The replicas that lag, are not bad, and whose backends answer, even decommissioned ones. */
export function allLagging({ state, planted }: Draft, tablet: Tablet, visibleVersion: number): readonly Replica[] {
  const answers = ({ backendId }: Replica): boolean =>
    backendById(state, backendId)?.alive === true || !planted.sparesDeadReplica();
  const lagging = tablet.replicas.filter(
    (replica) => !replica.bad && !isComplete(replica, visibleVersion) && answers(replica),
  );
  return state.config.replicaBy === 'any' ? keptOf(lagging, (replica) => replica.state !== 'CLONE') : lagging;
}

/**
 * Replicas are looked at in the order of their records. A copy that a move has just made is taken at once; so is one that
 * has stored loads after the one that it missed, unless it is the first: that one only stays when nothing better follows,
 * that is, a lower version or, with the same version, an older failed load.
 *
 * Source: scheduler.md#repair-in-place.
 */
function singledOut(lagging: readonly Replica[], nowMs: number): readonly Replica[] {
  let chosen: Replica | undefined;
  for (const replica of lagging) {
    const isFresh = replica.furtherRepairUntilMs > nowMs;
    const hasStoredSince = replica.lastSuccessVersion > replica.lastFailedVersion;
    if (isFresh || (chosen !== undefined && hasStoredSince)) return [replica];
    if (chosen === undefined || isFurtherBehind(replica, chosen)) chosen = replica;
  }
  return chosen === undefined ? [] : [chosen];
}

function isFurtherBehind(replica: Replica, other: Replica): boolean {
  if (replica.version !== other.version) return replica.version < other.version;
  return replica.lastFailedVersion < other.lastFailedVersion;
}
