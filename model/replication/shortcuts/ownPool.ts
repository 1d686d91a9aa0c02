import { copyOfMap } from '../../util/lists.ts';
import type { PathKey, Slot, SlotPool } from '../decisions/slots.ts';
import type { Draft } from '../draft.ts';

/** Gives a pool that may be written to. A step copies a pool once, however many clones begin and end in it. */
export function ownPool({ own }: Draft): (pool: SlotPool) => Map<PathKey, Slot> {
  return (pool) => {
    if (own.slots === undefined || own.slots !== pool) own.slots = copyOfMap(pool);
    return own.slots;
  };
}
