import type { TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import { excuses, Faults, Loads, type Say, type Step, Tasks, type Watcher } from '../questions/index.ts';

/** What became of the placement of tablets in a quiet period. */
interface Circle {
  readonly sinceMs: number;
  /** Placements as numbers, with the moves that had been finished when each was first seen. */
  readonly placements: Map<number, number>;
  /** Tablets with more or fewer replicas than they should have: halves of moves and repairs are no placements. */
  readonly unsettled: Set<number>;
  placement: number;
  /** How often moves have led back, and how many had been finished when they last did. */
  returns: number;
  returnedAt: number;
  moves: number;
}

/**
 * A balancer that evens out some measure of load never comes back to a placement: a circle of moves goes on for ever.
 */
export function watchCircles(): Watcher {
  let circle: Circle | undefined;
  return (step, say) => {
    if (!Faults.isQuiet(step.command) || mayLeadBack(say, step)) {
      circle = undefined;
      return;
    }
    const { after } = step;
    circle ??= newCircle(step.before.nowMs);
    circle.moves += after.ended.filter((task) => Tasks.isMove(task) && task.State === 'FINISHED').length;
    for (const index of after.touched) follow(step, circle, index);
    const hasLeftPlacement = circle.moves > 0 && circle.unsettled.size === 0 && isAtRest(step);
    if (hasLeftPlacement) judgePlacement(step, say, circle);
  };
}

function judgePlacement(step: Step, say: Say, circle: Circle): void {
  if (isOutdated(step, circle)) return void say.skipped?.('moves may still follow older statistics');
  say.exercised();
  const moves = circle.placements.get(circle.placement);
  if (moves === undefined) circle.placements.set(circle.placement, circle.moves);
  else if (Math.max(moves, circle.returnedAt) < circle.moves) tellReturn(say, circle, circle.moves - moves);
}

/** A balancer that goes by statistics of a minute ago may overshoot and come back, but not again and again. */
const MOST_RETURNS = 2;

function tellReturn(say: Say, circle: Circle, moves: number): void {
  circle.returns += 1;
  circle.returnedAt = circle.moves;
  say.violated(
    circle.returns > MOST_RETURNS ? 'never comes to rest' : 'moves in a circle',
    `${moves} moves led back to a placement that there was before`,
  );
}

/** What else than moves, and what follows from them, may decide where replicas are. */
const mayLeadBack = excuses<[Step]>({
  'a fault is in force': ({ ledger }) => !Faults.areNone(ledger),
  'a load is unfinished': Loads.areUnfinished,
  'a repair has changed the placement': ({ after }) =>
    after.ended.some((task) => task.Type !== 'BALANCE' && !leavesPlacement(task) && task.Status !== 'REDUNDANT'),
});

function leavesPlacement({ Status }: TaskRow): boolean {
  return Status === 'VERSION_INCOMPLETE' || Status === 'NEED_FURTHER_REPAIR' || Status === 'HEALTHY';
}

function newCircle(sinceMs: number): Circle {
  return { sinceMs, placements: new Map(), unsettled: new Set(), placement: 0, returns: 0, returnedAt: 0, moves: 0 };
}

/** Whether moves may still follow statistics, and choices made by them, from before the period. */
function isOutdated({ after, profile }: Step, { sinceMs }: Circle): boolean {
  return after.nowMs - sinceMs <= profile.statisticsIntervalMs + 2 * profile.checkerIntervalMs;
}

function follow({ before, after }: Step, circle: Circle, index: number): void {
  const was = at(before.tablets, index);
  const is = at(after.tablets, index);
  circle.placement ^= hashOf(was) ^ hashOf(is);
  if (isSettled(is)) circle.unsettled.delete(index);
  else circle.unsettled.add(index);
}

function isSettled(tablet: TabletView | undefined): boolean {
  return tablet === undefined || tablet.replicas.length === tablet.replicationNum;
}

/** Whether no task is under way, so that a placement is what the balancer has left and not a half of a move. */
function isAtRest({ after }: Step): boolean {
  return after.pending.length === 0 && after.running.length === 0;
}

/** A number for which backends hold a tablet, in any order. */
function hashOf(tablet: TabletView | undefined): number {
  return tablet?.replicas.reduce((sum, { BackendId }) => (sum + hashOfPlace(tablet.index, BackendId)) | 0, 0) ?? 0;
}

/** FNV-1a, then mixed. */
function hashOfPlace(index: number, backendId: string): number {
  let hash = Math.imul(0x811c9dc5 ^ index, 0x9e3779b1);
  for (let nth = 0; nth < backendId.length; nth += 1) hash = Math.imul(hash ^ backendId.charCodeAt(nth), 0x01000193);
  // Without this mixing the last characters hardly change the upper bits, and hashes that are combined collide.
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
