import { isDestination, pathOn } from '../replication/choices/destinations.ts';
import { type Draft, tableById, tabletAt } from '../replication/draft.ts';
import { diagnosisOf, homeOf } from '../replication/facts.ts';
import { type Backend, type CloneEnd, isAvailable, type Tablet } from '../replication/state.ts';
import type { Move } from '../replication/tasks.ts';
import { bytesToPlace, mediumCounted } from '../replication/usage.ts';
import { ordinalsIn } from '../util/ordinals.ts';

/** A tablet and where one of its replicas is to go. */
export interface ChosenMove extends Move {
  readonly tablet: Tablet;
}

/** The tablets of one medium with a replica on a backend that are worth moving from there and may be moved (R27). */
export function* movableOn(
  draft: Draft,
  backend: Backend,
  medium: Tablet['medium'],
  isWorth: (tablet: Tablet) => boolean,
): Generator<Tablet> {
  const holding = draft.state.holdings.get(backend.id);
  for (const ordinal of holding === undefined ? [] : ordinalsIn(holding)) {
    const tablet = tabletAt(draft, ordinal);
    const replica = tablet?.replicas.find(({ backendId }) => backendId === backend.id);
    if (tablet === undefined || replica === undefined) continue;
    if (mediumCounted(draft, replica, tablet.medium) === medium && isWorth(tablet) && isMovable(draft, tablet))
      yield tablet;
  }
}

/** Whether a tablet may be moved at all: it is healthy, has no task, and its table is at rest. */
export function isMovable(draft: Draft, tablet: Tablet): boolean {
  if (draft.state.scheduled.has(tablet.ordinal)) return false;
  if (tableById(draft.state, tablet.tableId)?.altering !== false) return false;
  const diagnosis = diagnosisOf(draft, tablet);
  return diagnosis !== undefined && draft.rules.isMovable(diagnosis.status);
}

/** The path of a backend to which a tablet may be moved. */
export function destinationOn(
  draft: Draft,
  backend: Backend,
  tablet: Tablet,
  medium = tablet.medium,
): CloneEnd | undefined {
  const partition = homeOf(draft.state, tablet)?.partition;
  if (partition === undefined || !isAvailable(backend) || !isDestination(draft, tablet, backend)) return undefined;
  const path = pathOn(draft, backend, draft.planted.mediumOfMove(medium), bytesToPlace(tablet, partition), false);
  return path === undefined ? undefined : { backendId: path.backendId, pathHash: path.pathHash };
}

/** Whether a move of this tablet was picked already: one at a time. */
export function isTaken(moves: readonly ChosenMove[], tablet: Tablet): boolean {
  return moves.some((move) => move.tablet === tablet);
}
