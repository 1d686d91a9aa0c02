import { countOf, keptOf } from '../../util/lists.ts';
import { mixScore } from '../decisions/clusterLoad.ts';
import { asksForLocation, locationsOffered, matchingLocation, type RequiredLocation } from '../decisions/location.ts';
import type { ComparedReason, RedundancyReason } from '../decisions/redundancyReasons.ts';
import { backendById, type Draft, tableById } from '../draft.ts';
import type { RedundancyCandidate } from '../rules/removal.ts';
import { isAvailable, isHealthy, type Replica, type Tablet } from '../state.ts';
import { leastBy } from './leastBy.ts';

/** The replicas of which any may go first, and why. */
export interface Redundant {
  readonly replicas: readonly Replica[];
  readonly reason: RedundancyReason | undefined;
}

/** What a tablet should be. */
export interface Wanted {
  readonly replicationNum: number;
  readonly visibleVersion: number;
}

/**
 * Which replica of a tablet goes first (R11). The first reason that applies to any of them decides. Documents leave open which
 * of several goes, but for those on the backend with the highest load score; releases take the first in the order of records.
 *
 * @param forced whether it has to make room on its own backend (interpretation 8).
 */
export function redundantReplicas(draft: Draft, tablet: Tablet, wanted: Wanted, forced: boolean): Redundant {
  const { rules, state } = draft;
  const { redundancyReasons, forceRedundantBy, keepsLastCopy, replicaBy } = state.config;
  const all = candidatesOf(draft, tablet, wanted);
  const candidates = forced && forceRedundantBy === 'backend' ? all.filter(freesBackend) : all;
  const complete = keepsLastCopy ? countOf(all, (other) => other.complete) : Number.POSITIVE_INFINITY;
  const { best: worst, value } = leastBy(
    keptOf(candidates, (other) => rules.mayRemove(other, complete)),
    (other) => rules.redundancyRank(other, redundancyReasons),
  );
  const reason = redundancyReasons[value];
  const chosen =
    replicaBy === 'rank' ? worst.slice(0, reason === undefined ? 0 : 1) : leastBy(worst, ({ score }) => -score).best;
  return { replicas: chosen.map(({ replica }) => replica), reason };
}

/** Whether removing a replica by force helps: some lost one sits on a backend that would take a new one. */
export function makesRoom(draft: Draft, tablet: Tablet): boolean {
  if (draft.state.config.forceRedundantBy === 'count') return true;
  return tablet.replicas.some((replica) =>
    freesBackend({ replica, backend: backendById(draft.state, replica.backendId) }),
  );
}

/** A lost replica whose backend lives and would take a new one (interpretation 8). */
function freesBackend({ replica, backend }: Pick<RedundancyCandidate, 'replica' | 'backend'>): boolean {
  return backend !== undefined && isAvailable(backend) && (replica.bad || replica.tooFarBehind);
}

function candidatesOf(draft: Draft, tablet: Tablet, wanted: Wanted): RedundancyCandidate[] {
  const { state } = draft;
  const candidates = tablet.replicas.map((replica): RedundancyCandidate => {
    const backend = backendById(state, replica.backendId);
    const complete = isHealthy(replica, backend, wanted.visibleVersion);
    const moved = state.moved.get(tablet.ordinal) === replica.id;
    return { replica, backend, complete, moved, score: scoreOf(draft, tablet, replica) };
  });
  if (state.config.replicaBy === 'any') return candidates;
  const compared = comparedIn(draft, tablet, candidates, wanted.replicationNum);
  return candidates.map((candidate) => ({
    ...candidate,
    comparedReasons: compared.flatMap(([reason, found]) => (found === candidate ? [reason] : [])),
  }));
}

/** The load score of a replica's backend for the tablet's medium, or of all its media when it lacks that. */
function scoreOf({ state }: Draft, { medium }: Tablet, { backendId }: Replica): number {
  const { load } = state.statistics;
  return load[medium]?.backends.find(({ id }) => id === backendId)?.score ?? mixScore(load, backendId);
}

/** Which replica each reason singles out. */
function comparedIn(
  { state }: Draft,
  { tableId }: Tablet,
  candidates: readonly RedundancyCandidate[],
  replicationNum: number,
): readonly (readonly [ComparedReason, RedundancyCandidate | undefined])[] {
  const required = tableById(state, tableId)?.requiredLocation;
  const isEnforced =
    asksForLocation(required) && locationsOffered(state.backends.filter(isAvailable), required) >= replicationNum;
  return [
    ...(isEnforced ? misplacedIn(candidates, required) : []),
    ['same host', crowded(candidates)],
    ['high load', mostLoaded(candidates)],
  ];
}

/** The youngest replica that lies where the table does not want it, and the oldest of those that lie where another one does. */
function misplacedIn(
  candidates: readonly RedundancyCandidate[],
  required: RequiredLocation,
): readonly (readonly [ComparedReason, RedundancyCandidate | undefined])[] {
  const locations = candidates.map(({ backend }) => backend && matchingLocation(backend, required));
  return [
    ['location mismatch', candidates.findLast((_candidate, nth) => locations[nth] === undefined)],
    ['duplicate location', candidates.find((_candidate, nth) => locations.includes(locations[nth], nth + 1))],
  ];
}

/** Of the replicas on one host the one on the backend with more load. */
function crowded(candidates: readonly RedundancyCandidate[]): RedundancyCandidate | undefined {
  for (const { backend } of candidates) {
    const together = candidates.filter((other) => other.backend?.host === backend?.host);
    if (together.length > 1) return mostLoaded(together);
  }
  return undefined;
}

function mostLoaded(candidates: readonly RedundancyCandidate[]): RedundancyCandidate | undefined {
  let highest: RedundancyCandidate | undefined;
  for (const candidate of candidates) if (candidate.score > (highest?.score ?? 0)) highest = candidate;
  return highest;
}
