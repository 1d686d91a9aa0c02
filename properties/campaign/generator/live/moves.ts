import type { Command } from '../../../../model/scenario.ts';
import {
  type Cast,
  fault,
  fewSlots,
  load,
  noBalance,
  queueingMs,
  replicate,
  rounds,
  STATISTICS_MS,
  setBad,
  setting,
  table,
  times,
  wait,
} from './script.ts';

/** A backend loses its replicas of a table. Tablets then move to it, and repairs come in between. */
export function emptiedBackend({ one, other, all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    table('t1', 2, 2 * all.length),
    load('l1', 't1'),
    ...Array.from({ length: 2 * all.length }, (_, bucket) => setBad('t1', bucket, one)),
    wait(queueingMs(profile) + 10 * profile.schedulerIntervalMs),
    ...fault('stallClones', all, true),
    setting('tablet_sched_disable_balance', false),
    wait(STATISTICS_MS),
    ...rounds(2, profile),
    { do: 'showProc', path: '/cluster_balance/balance_stat' },
    ...[0, 1, 2, 3].map((bucket) => setBad('t1', bucket, other)),
    wait(profile.checkerIntervalMs),
    ...rounds(2, profile),
    { do: 'heal' },
    ...rounds(8, profile),
    wait(profile.checkerIntervalMs),
  ];
}

/**
 * A small table and a large one crowd on different backends, so that spreading the small one adds to the higher load. They get there by
 * losing replicas: those on the fullest backends go, by statistics that are renewed in between.
 */
export function crowdedTables({ all, profile }: Cast): readonly Command[] {
  const crowded = (name: string, buckets: number): readonly Command[] => [
    table(name, 3, buckets),
    replicate(name, 1),
    wait(2 * queueingMs(profile)),
    wait(STATISTICS_MS),
  ];
  return [
    noBalance,
    ...crowded('t1', 3 * all.length),
    ...crowded('t2', 6 * all.length),
    ...fault('stallClones', all, true),
    setting('tablet_sched_disable_balance', false),
    wait(STATISTICS_MS),
    ...rounds(2, profile),
  ];
}

/** A table crowds on a few backends in the same way, and is spread again without any fault. */
export function undisturbedMoves({ all, profile }: Cast): readonly Command[] {
  return [
    table('t1', 2, 3 * all.length),
    replicate('t1', 1),
    wait(queueingMs(profile)),
    wait(STATISTICS_MS),
    ...times(4, () => [wait(profile.checkerIntervalMs / 2 + 2 * profile.schedulerIntervalMs)]),
  ];
}
