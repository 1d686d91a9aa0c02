/** The slots that waiting tasks hold, in a design that takes them in turn. No row says which task holds which. */

import { designOf } from '../../model/design.ts';
import { countOf } from '../../model/util/lists.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import { counted } from '../../model/util/words.ts';
import type { SlotsRow, TaskRow } from '../../model/views/replication.ts';
import { about, Cluster, Limits, Slots, type Step, Tablets, type Watcher } from '../questions/index.ts';

/** The paths of the slots that waiting tasks hold, one entry for each slot. */
type Held = readonly SlotsRow[];

/**
 * How many of the slots that no clone uses, and that are not free, waiting tasks can account for. A task that has just been handed its
 * second slot may not have woken up yet, so at a single moment each accounts for two.
 */
export function heldOn(step: Step, path: SlotsRow): number {
  return takesSlotsInTurn(step) ? countOf(heldForAMoment(step), (held) => held === path) : 0;
}

function takesSlotsInTurn({ profile }: Step): boolean {
  return profile.design !== undefined && designOf(profile).slots === 'in turn';
}

const heldForAMoment = memoizedLatest((step: Step) => heldBy(step, [...step.after.pending, ...step.after.pending]));

/** Gives as many taken slots as possible an entry of `tasks` of their own: a maximum matching, by augmenting paths. */
function heldBy(step: Step, tasks: readonly TaskRow[]): Held {
  const { running, slots } = step.after;
  const holders = new Map<number, SlotsRow>();
  const findHolder = (path: SlotsRow, asked: Set<number>): boolean =>
    tasks.some((task, nth) => {
      if (asked.has(nth) || !mayNeed(step, task, path)) return false;
      asked.add(nth);
      const other = holders.get(nth);
      if (other !== undefined && !findHolder(other, asked)) return false;
      holders.set(nth, path);
      return true;
    });
  for (const path of slots) {
    let taken = path.TotalSlots - path.AvailSlots - Slots.takersOf(path, running, step).length;
    while (taken > 0 && findHolder(path, new Set())) taken -= 1;
  }
  return [...holders.values()];
}

/** A task that has both slots must begin. So once nothing has changed for a round, each waiting task accounts for one slot only. */
export function watchSecondSlots(): Watcher {
  let sinceMs = 0;
  return (step, say) => {
    if (!takesSlotsInTurn(step)) return;
    const { before, after, profile } = step;
    const isStill = before.slots === after.slots && before.running === after.running && after.ended.length === 0;
    if (!isStill || before.pending.length !== after.pending.length) sinceMs = after.nowMs;
    if (after.nowMs - sinceMs <= Limits.slowestRoundMs(profile)) return;
    const [held, explained] = [heldForAMoment(step), heldBy(step, after.pending)];
    if (held.length > explained.length)
      say.violated(
        'two slots held while waiting',
        `${counted(held.length, 'slot')} that no clone uses stay taken, but waiting tasks can hold only ${explained.length} of them`,
      );
  };
}

/** Both ends of a repair in place are replicas of its tablet. Any other clone may go to any path. */
function mayNeed({ after, profile }: Step, task: TaskRow, { BeId }: SlotsRow): boolean {
  if (!Slots.areListedFor(profile, task)) return false;
  const tablet = task.Status === 'VERSION_INCOMPLETE' ? Cluster.tabletWithId(after, task.TabletId) : undefined;
  return (
    tablet === undefined || Tablets.rowOn(tablet, BeId) !== undefined || tablet.replicas.length < tablet.replicationNum
  );
}

/**
 * A task may hold a slot only while it waits for one that will come free. When no clone runs, none will. A backend that is down may
 * come back, so the time counts only while all are up.
 */
export function watchDeadlock(): Watcher {
  let sinceMs = 0;
  return (step, say) => {
    if (!takesSlotsInTurn(step)) return;
    const { before, after, ledger, profile } = step;
    const isIdle = [...before.running, ...after.running, ...after.ended].every(
      (task) => (task.State === 'CANCELLED' && task.LstSched === null) || !Slots.areListedFor(profile, task),
    );
    const areUp = ledger.crashed.size === 0 && [...before.backends, ...after.backends].every(({ alive }) => alive);
    const held = isIdle && areUp ? [...new Set(heldForAMoment(step))] : [];
    const stillHeld = held.filter((path) => before.slots.some((was) => isAsFull(was, path)));
    const [first] = stillHeld;
    if (first === undefined) sinceMs = after.nowMs;
    else if (after.nowMs - sinceMs > 2 * Limits.slowestRoundMs(profile))
      about(say, first).violated(
        'deadlock',
        `no clone has run for ${Math.floor((after.nowMs - sinceMs) / 1000)} s, while waiting tasks kept slots of ${stillHeld.map(Slots.pathName).join(' or ')}`,
      );
  };
}

function isAsFull(was: SlotsRow, is: SlotsRow): boolean {
  return was.BeId === is.BeId && was.PathHash === is.PathHash && was.AvailSlots <= is.AvailSlots;
}
