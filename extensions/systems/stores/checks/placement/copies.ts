/**
 * Checks a sharded store's listings of replicas and of running shard copies: no node sends or receives more copies at
 * once than its limit (SL-1), and a move neither drops the old replica early (LB-8) nor goes to a node that has the
 * shard (LB-14). Listings that a fault such as a partition has made unreliable are not judged.
 */

import type { Situation } from '../../../../../engine/search/index.ts';
import { referenceSlotRules } from '../../../../../model/slots/rules.ts';
import { grouped } from '../../../../../model/util/lists.ts';
import { counted } from '../../../../../model/util/words.ts';
import type { Checker, Violation } from '../../../history/checker.ts';
import type { Copy, Sharded } from '../../driver/sharded.ts';
import { brokenRepair, loss, replacement, watchedMove } from '../../goals/placementScenarios.ts';
import { shown, situations } from '../../goals/placementSituations.ts';
import type { StoreCheck, StoreGoal } from '../../goals/shorthands.ts';
import { Layout, type SeenCopy } from '../../state/layout.ts';
import { Outages } from '../../state/outages.ts';
import type { Placement } from '../../state/placement.ts';

/** The copies that use the slots of one node in one direction. */
interface SlotUse {
  readonly node: string;
  readonly direction: string;
  readonly limit: number;
  readonly copies: readonly SeenCopy[];
}

/** Each copy takes a slot at its source and one at its destination. */
function slotUses(all: readonly SeenCopy[], limits: Sharded['limits']): readonly SlotUse[] {
  return (['incoming', 'outgoing'] as const).flatMap((direction) => {
    const [limit, byNode] = [
      limits?.[direction],
      grouped(all, ({ from, to }) => (direction === 'incoming' ? to : from)),
    ];
    return limit === undefined ? [] : [...byNode].map(([node, copies]) => ({ node, direction, limit, copies }));
  });
}

/** Whether the last of these copies found no free slot, if all run at once. */
function isOverLimit({ limit, copies }: SlotUse): boolean {
  return !referenceSlotRules.hasFreeSlot({ total: limit, available: limit - (copies.length - 1) });
}

const sightings = ({ copies }: SlotUse): readonly number[] => [...new Set(copies.map(({ line }) => line))];

function tooManyCopies(use: SlotUse, line: number): Violation {
  const shards = use.copies.map(({ shard }) => shard).sort();
  const message = `${use.node} has ${shards.length} ${use.direction} copies at once, of shards ${shards.join(', ')}, but its limit is ${use.limit}`;
  return { property: 'SL-1', kind: 'more copies than the limit', message, lines: [...sightings(use), line] };
}

/** Only the copies that follow a slow one tell that a limit was put to the test. */
function slotChecker({ limits }: Sharded): Checker {
  return (context) => {
    const layout = context.view(Layout);
    const watched = new Map<SeenCopy, { readonly line: number; readonly placement: Placement }>();
    const noteQueue = (situation: Situation, slow: SeenCopy, line: number, counts: (copy: Copy) => boolean): void => {
      const later = layout.ended.filter((each) => each.line > line && counts(each));
      const distinct = [...grouped([slow, ...later], ({ shard, to }) => `${shard} ${to}`).values()].map(
        ([first]) => first,
      );
      const queue = slotUses(distinct, limits).find((use) => use.copies.includes(slow) && isOverLimit(use));
      if (queue && counts(slow)) shown(context, situation, line, ...sightings(queue));
    };
    return (event, line) => {
      if (layout.isUnreliable) watched.clear();
      else if (line === layout.lines.copies && layout.steady.length > 0) {
        context.checked('SL-1');
        context.fail(
          ...slotUses(layout.steady, limits).flatMap((use) => (isOverLimit(use) ? tooManyCopies(use, line) : [])),
        );
        for (const each of layout.steady)
          if (!watched.has(each)) watched.set(each, { line, placement: layout.placement });
      } else if (event.type === 'waited' && event.for === 'balance') {
        for (const [slow, { line, placement }] of watched) {
          const isNew = ({ shard, to }: Copy): boolean => !placement.holders(shard).includes(to);
          noteQueue(situations.queue, slow, line, () => true);
          noteQueue(situations.queuedMoves, slow, line, (each) => isNew(each) && placement.isComplete);
          noteQueue(
            situations.queuedRepairs,
            slow,
            line,
            (each) => isNew(each) && placement.degraded.includes(each.shard),
          );
        }
      } else if (event.type === 'waited' && event.for.includes('contents')) watched.clear();
    };
  };
}

function moveChecker({ replicas }: Sharded): Checker {
  return (context) => {
    const [layout, outages] = [context.view(Layout), context.view(Outages)];
    let earlier: { readonly placement: Placement; readonly line: number } | undefined;
    const checkRemovals = (now: Placement, before: Placement, lines: readonly number[]): void => {
      const shard = now.degraded.find((each) => before.holders(each).length >= replicas);
      if (shard === undefined) return;
      const left = counted(now.holders(shard).length, 'complete replica');
      const message = `shard ${shard} was on ${before.holders(shard).join(' and ')}, and is down to ${left} although no node has failed`;
      // On a slow machine the system may have taken a running node for dead.
      context.suspect({ property: 'LB-8', kind: 'replica removed too early', message, lines, isLate: true });
    };
    const check = (placement: Placement, line: number): void => {
      const [{ doubled }, property] = [placement, outages.isFaultless ? 'LB-14' : 'SC-11'];
      if (doubled)
        context.fail({
          property,
          kind: 'two replicas on one node',
          message: `${doubled.node} has two replicas of shard ${doubled.shard}`,
        });
      if (!outages.isFaultless) return;
      if (earlier) checkRemovals(placement, earlier.placement, [earlier.line, line]);
      for (const each of ['LB-8', 'LB-14']) context.checked(each);
    };
    return (event, line) => {
      const { placement, lines } = layout;
      if (layout.isUnreliable || (event.type === 'fault' && event.edge === 'begins')) earlier = undefined;
      else if (line === lines.placement) {
        check(placement, line);
        earlier = { placement, line };
      } else if (line === lines.copies && outages.isFaultless) {
        const move = layout.steady.find(
          ({ shard, to }) => !placement.degraded.includes(shard) && !placement.holders(shard).includes(to),
        );
        if (move) shown(context, situations.move, move.line, lines.placement);
      }
    };
  };
}

function slotGoals(driver: Sharded): readonly StoreGoal<Sharded>[] {
  const queued = { properties: ['SL-1'], situation: situations.queue };
  const move = watchedMove(driver, 'SL-1');
  const ofMoves: StoreGoal<Sharded> = {
    ...move,
    ...queued,
    proof: [situations.queuedMoves],
    needs: ['limits', ...(move.needs ?? [])],
  };
  const ofRepairs: StoreGoal<Sharded> = {
    ...queued,
    proof: [situations.queuedRepairs],
    needs: ['limits', 'copies', 'throttle', 'replace'],
    scenarios: [brokenRepair, replacement, loss],
  };
  return driver.notPromised?.['LB-10'] === undefined ? [ofMoves, ofRepairs] : [ofRepairs];
}

/** No node has more copies at once than its limit. */
export const slots: StoreCheck<Sharded> = {
  properties: [
    {
      id: 'SL-1',
      title: 'no node sends or receives more copies at once than its limit',
      subjects: ['slots'],
      declaredBy: 'limits',
    },
  ],
  checker: slotChecker,
  goals: slotGoals,
};

/** A move keeps all replicas of its shard, each on a node of its own. */
export const moves: StoreCheck<Sharded> = {
  properties: [
    { id: 'LB-8', title: 'a move removes the old replica only when the new one is complete', subjects: ['balancing'] },
    { id: 'LB-14', title: 'no replica moves to a node that has the same shard', subjects: ['balancing'] },
  ],
  checker: moveChecker,
  goals: (driver) => [watchedMove(driver, 'LB-8'), watchedMove(driver, 'LB-14')],
};
