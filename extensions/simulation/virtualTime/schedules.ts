import type { AsyncAdapter } from '../../../adapters/adapter.ts';

/** Another way to take the free choices, from the command with this index on. */
export interface Schedule {
  /** From 1. */
  readonly number: number;
  readonly from: number;
}

/** The adapter under a schedule, if it is stepped. */
export function rescheduled(adapter: AsyncAdapter, schedule: Schedule | undefined): AsyncAdapter {
  if (schedule === undefined || adapter.stepping === undefined) return adapter;
  const open: AsyncAdapter['open'] = async (...given) => {
    const session = await adapter.open(...given);
    let applied = 0;
    return {
      ...session,
      apply: async (command, choices) => {
        if (applied === schedule.from) await session.reschedule?.(schedule.number);
        applied += 1;
        return session.apply(command, choices);
      },
    };
  };
  return { ...adapter, open };
}

/**
 * Other schedules for a choice that shows after the command with this index. Half of them begin there, so that all before stays as it is.
 * They have the odd numbers, under which a frontend varies the most. The others begin earlier, since a choice can stay unseen for a while, as the order of a queue does.
 */
export function schedulesFor(index: number, count: number): Schedule[] {
  return Array.from({ length: count }, (_, nth) => ({
    number: nth + 1,
    from: nth % 2 === 0 ? index : Math.max(0, index - 1 - (Math.floor(nth / 2) % Math.max(1, index))),
  }));
}
