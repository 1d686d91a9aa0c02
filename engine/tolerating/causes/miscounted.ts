import type { Observation } from '../../../adapters/adapter.ts';
import { clampSlotsPerPath } from '../../../model/replication/decisions/slots.ts';
import type { Command } from '../../../model/scenario.ts';
import type { SlotsRow } from '../../../model/views/replication.ts';
import { Limits, Slots, type Subject } from '../../../properties/questions/index.ts';

/**
 * Follows the paths that have had a wrong total since the round in which the number of slots changed, because they came in that round, or
 * a path was unknown in it (clones.md#disks-that-come-back).
 *
 * @returns to be told of each step; gives these paths, and the tablets that wait while one of them has no slot at all.
 */
export function watchMiscounted(): (
  before: Observation,
  after: Observation,
  command?: Command,
) => Record<'miscountedPath' | 'pathWithoutSlots', readonly Subject[]> {
  let configured: number | undefined;
  let isChanging = false;
  const names = new Set<string>();
  return (before, after, command) => {
    const set = command && Limits.slotsSetBy(command);
    if (set !== undefined && Number.isInteger(set)) [configured, isChanging] = [clampSlotsPerPath(set), true];
    else if (command?.do === 'changeLeader') {
      names.clear();
      isChanging = configured !== undefined;
    } else if (isChanging && (after.nowMs > before.nowMs || after.slots !== before.slots)) {
      isChanging = false;
      for (const path of after.slots)
        if (path.TotalSlots !== configured && isUnsettled(before, path)) names.add(Slots.pathName(path));
    }
    const paths = names.size === 0 ? [] : after.slots.filter((path) => names.has(Slots.pathName(path)));
    // No view shows for which path a task waits.
    const waiting = paths.some((path) => hasNoSlot(after, path)) ? after.pending : [];
    return {
      miscountedPath: paths.map(({ BeId, PathHash }) => ({ backend: BeId, path: PathHash })),
      pathWithoutSlots: waiting.map(({ TabletId }) => ({ tablet: TabletId })),
    };
  };
}

function isUnsettled({ slots, witnessed }: Observation, path: SlotsRow): boolean {
  const isNew = !slots.some((was) => Slots.pathName(was) === Slots.pathName(path));
  return witnessed !== undefined && (isNew || slots.some(({ PathHash }) => PathHash === '0'));
}

function hasNoSlot({ running }: Observation, path: SlotsRow): boolean {
  return path.AvailSlots <= 0 && !running.some((task) => Slots.areUsedBy(task, path));
}
