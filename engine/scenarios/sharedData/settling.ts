import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { namesOf, type SharedDataGenerator } from './draws/places.ts';
import { awaitedIntervalMs } from './draws/time.ts';

/** So many seconds pass, each time, while a cluster comes to rest. */
const restSeconds: readonly number[] = [60, 61, 120, 120];

/**
 * An end without faults: the store and the FE work again, what is under way ends and what is left over is deleted, and all
 * tables are read. Each generator is skipped where it is not enabled.
 */
export const settling: readonly SharedDataGenerator[] = [
  { kind: 'heal', isEnabled: () => true, draw: () => ({ do: 'heal' }) },
  { kind: 'breakStore', isEnabled: ({ faults }) => faults.isBroken, draw: () => ({ do: 'breakStore', on: false }) },
  { kind: 'restartFrontend', isEnabled: isStopped, draw: () => ({ do: 'restartFrontend' }) },
  // Either path may be refused where the other one works.
  ...(['meta', 'snapshot'] as const).map(
    (from): SharedDataGenerator => ({
      kind: 'restore',
      isEnabled: ({ isUp }) => !isUp,
      draw: () => ({ do: 'restore', source: { from } }),
    }),
  ),
  {
    kind: 'holdPublish',
    isEnabled: ({ isUp, publishIsHeld }) => isUp && publishIsHeld,
    draw: () => ({ do: 'holdPublish', on: false }),
  },
  ...restSeconds.map(
    (seconds): SharedDataGenerator => ({
      kind: 'advance',
      isEnabled: () => true,
      draw: (state) => ({
        do: 'advance',
        seconds: state.work.length > 0 ? Math.max(seconds, workSeconds(state)) : seconds,
      }),
    }),
  ),
  // Time for one more job: what is left of an earlier one may go only in the clean-up after the next.
  { kind: 'advance', isEnabled: isOnAndUp, draw: (state) => ({ do: 'advance', seconds: intervalSeconds(state) + 60 }) },
  ...[0, 1, 2, 3].map(
    (nth): SharedDataGenerator => ({
      kind: 'readTable',
      isEnabled: ({ isUp, meta }) => isUp && meta.tables.length > nth,
      draw: ({ meta }) => ({ do: 'readTable', table: namesOf(meta.tables)[nth] ?? 't1' }),
    }),
  ),
];

function isStopped({ isUp, disk }: SharedDataState): boolean {
  return !isUp && disk === 'intact';
}

function isOnAndUp({ isUp, meta }: SharedDataState): boolean {
  return isUp && meta.manager.volume !== undefined;
}

/** Each task is one atom, deletes are several. */
function workSeconds({ work, profile }: SharedDataState): number {
  return Math.ceil((work.length * 8 * profile.snapshotStepMs) / 1000);
}

function intervalSeconds(state: SharedDataState): number {
  return Math.ceil(awaitedIntervalMs(state) / 1000);
}
