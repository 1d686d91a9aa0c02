import type { Medium } from '../../scenario.ts';
import { isFree } from '../../slots/slots.ts';
import { keptOf } from '../../util/lists.ts';
import { memoizedLatest } from '../../util/memo.ts';
import { mixScore } from '../decisions/clusterLoad.ts';
import type { TabletStatus } from '../decisions/healthFacts.ts';
import { asksForLocation, matchingLocation } from '../decisions/location.ts';
import { backendById, type Draft, tableById } from '../draft.ts';
import { type Backend, type CloneEnd, isAvailable, type Replica, type Tablet } from '../state.ts';
import { PATH_BUSY } from '../tasks.ts';
import { roomOf, usedShareOf } from '../usage.ts';
import { leastBy } from './leastBy.ts';

/** Why a task waits whose new replica no backend can take. */
export const NO_DESTINATION = 'unable to find dest path for new replica';

/** A storage path that may take a replica. */
export interface Path extends CloneEnd {
  readonly medium: Medium;
}

/** The path of a replica. */
export function endOf({ backendId, pathHash }: Replica): CloneEnd {
  return { backendId, pathHash };
}

/** The paths of a backend that can take so many bytes; in releases the emptiest first. */
export function pathsFor({ rules, state }: Draft, backend: Backend, bytes: number): Path[] {
  const fitting = keptOf(backend.disks, (disk) => disk.online && rules.fits(roomOf(state, disk), bytes));
  const isRanked = state.config.destinationBy === 'loadScore' && fitting.length > 1;
  const ordered = isRanked
    ? fitting.toSorted((left, right) => usedShareOf(state, left) - usedShareOf(state, right))
    : fitting;
  return ordered.map(({ pathHash, medium }) => ({ backendId: backend.id, pathHash, medium }));
}

/** The path of a backend that takes a replica: one of the medium or, when `anyMedium` will do, another. */
export function pathOn(
  draft: Draft,
  backend: Backend,
  medium: Medium,
  bytes: number,
  anyMedium: boolean,
): Path | undefined {
  const paths = pathsFor(draft, backend, bytes);
  return paths.find((path) => draft.rules.suitsMedium(path.medium, medium)) ?? (anyMedium ? paths[0] : undefined);
}

/** Whether a backend may be given a replica of the tablet: the hosts of its replicas are different ones (R01, R08). */
export function isDestination({ rules, state }: Draft, { replicas }: Tablet, backend: Backend): boolean {
  const mayShare = shareHosts(state.backends);
  for (const { backendId } of replicas) {
    if (backendId === backend.id || (mayShare && backendById(state, backendId)?.host === backend.host))
      return rules.isDestination(backend, true);
  }
  return rules.isDestination(backend, false);
}

const shareHosts = memoizedLatest(
  (backends: readonly Backend[]) => new Set(backends.map(({ host }) => host)).size < backends.length,
);

/**
 * The paths on which a new replica may be made now, or why there is none (R08, R24, R29): those of the tablet's medium if any
 * is free, otherwise all. Releases ask one path of each backend and take that of the least loaded one (scheduler.md#choosing-a-destination).
 */
export function destinationsFor(
  draft: Draft,
  tablet: Tablet,
  status: TabletStatus,
  bytes: number,
): readonly Path[] | string {
  const { rules, state } = draft;
  const isAny = state.config.destinationBy === 'any';
  const anyMedium = replacesLostReplica(status) || !state.config.strictMedium;
  const paths: Path[] = [];
  for (const backend of state.backends) {
    if (!isDestination(draft, tablet, draft.planted.backendAsKnown?.(draft, backend) ?? backend)) continue;
    if (status === 'LOCATION_MISMATCH' && !addsLocation(draft, tablet, backend)) continue;
    const offered = isAny ? pathsFor(draft, backend, bytes) : [pathOn(draft, backend, tablet.medium, bytes, anyMedium)];
    for (const path of offered) if (path !== undefined) paths.push(path);
  }
  if (paths.length === 0) return NO_DESTINATION;
  const free = keptOf(paths, (path) => isFree(draft, path, 'REPAIR'));
  if (free.length === 0) return PATH_BUSY;
  const suiting = keptOf(free, ({ medium }) => rules.suitsMedium(medium, tablet.medium));
  const best = suiting.length > 0 ? suiting : free;
  return isAny ? best : leastLoaded(draft, best);
}

/**
 * Whether a clone for a tablet in this state replaces a replica that is lost, rather than one that only lies in the wrong
 * place. The former takes any medium (scheduler.md#choosing-a-destination).
 */
function replacesLostReplica(status: TabletStatus): boolean {
  return status !== 'REPLICA_RELOCATING' && status !== 'LOCATION_MISMATCH';
}

/** A backend whose load is not known comes last. */
function leastLoaded({ state }: Draft, paths: readonly Path[]): readonly Path[] {
  return leastBy(paths, ({ backendId }) => {
    const score = mixScore(state.statistics.load, backendId);
    return Number.isNaN(score) ? Number.POSITIVE_INFINITY : score;
  }).best;
}

/** Whether a backend is where the table wants a replica and none that stays is yet (scheduler.md#choosing-a-destination). */
function addsLocation({ state }: Draft, { tableId, replicas }: Tablet, backend: Backend): boolean {
  const required = tableById(state, tableId)?.requiredLocation;
  if (!asksForLocation(required)) return true;
  const location = matchingLocation(backend, required);
  const isTaken = replicas.some((replica) => {
    const holder = backendById(state, replica.backendId);
    const stays = !replica.bad && replica.state !== 'DECOMMISSION' && replica.state !== 'CLONE';
    return holder !== undefined && isAvailable(holder) && stays && matchingLocation(holder, required) === location;
  });
  return location !== undefined && !isTaken;
}
