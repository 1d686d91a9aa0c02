import {
  heal,
  load,
  markBad,
  noBalance,
  replicate,
  resumeBalance,
  rounds,
  setting,
  switched,
  times,
  wait,
} from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import { fewSlots, queueingMs, type Roles, STATISTICS_MS, table } from '../script.ts';

/** Slow scripts for what a random walk hardly ever builds up. They have shown deviations of releases, and come after the plan. */

/** A database is dropped while repairs of its tablets wait. */
export function droppedDatabase({ all, profile }: Roles): readonly Command[] {
  return [
    fewSlots,
    table('t1', 2, 8 * all.length),
    { do: 'repairTable', table: 't1' },
    { do: 'cancelRepair', table: 't1' },
    replicate('t1', 3),
    { do: 'showReplicaStatus', table: 't1' },
    { do: 'repairTable', table: 't1' },
    wait(profile.checkerIntervalMs + profile.schedulerIntervalMs),
    { do: 'dropTable', table: 't1', withDatabase: true },
    ...rounds(2, profile),
  ];
}

/** More repairs than the queue holds, all of which hang until they time out. A hint for another table arrives meanwhile. */
export function backlog({ one, other, all, profile }: Roles): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    setting('tablet_sched_max_scheduling_tablets', 7 * all.length),
    table('t1', 2, 16 * all.length),
    table('t2', 3, 1),
    ...switched('stallClones', all),
    replicate('t1', 3),
    wait(queueingMs(profile)),
    // The queue must stay full when the first clones time out.
    setting('tablet_sched_max_scheduling_tablets', all.length),
    ...[one, other].map((backend) => markBad(backend, { table: 't2' })),
    { do: 'repairTable', table: 't2' },
    ...rounds(4, profile),
    wait(profile.cloneTimeoutMinMs),
    wait(profile.priorityAgingMs + 3 * STATISTICS_MS - profile.cloneTimeoutMinMs),
    { do: 'repairTable', table: 't1' },
  ];
}

/** Hinted repairs fail and are queued again. Task times are whole seconds, so it takes several hints until one clearly precedes a task. */
export function failingRepairs({ all, profile }: Roles): readonly Command[] {
  const round = wait(profile.checkerIntervalMs + profile.schedulerIntervalMs);
  return [
    fewSlots,
    noBalance,
    table('t1', 2, 2 * all.length),
    ...switched('failClones', all),
    replicate('t1', 3),
    ...times(4, [{ do: 'repairTable', table: 't1' }, round]),
  ];
}

/** A hinted repair hangs for longer than a round of the checker. Then its database is dropped. */
export function hangingRepair({ all, profile }: Roles): readonly Command[] {
  return [
    table('t1', 2, 1),
    ...switched('stallClones', all),
    replicate('t1', 3),
    { do: 'repairTable', table: 't1' },
    ...times(3, [wait(profile.checkerIntervalMs)]),
    { do: 'dropTable', table: 't1', withDatabase: true },
    { do: 'showStatistic' },
  ];
}

/** A backend loses its replicas of a table. Tablets then move to it, and repairs come in between. */
export function emptiedBackend({ one, other, all, profile }: Roles): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    table('t1', 2, 2 * all.length),
    load('l1', 't1'),
    ...Array.from({ length: 2 * all.length }, (_, bucket) => markBad(one, { bucket })),
    wait(queueingMs(profile) + 10 * profile.schedulerIntervalMs),
    ...switched('stallClones', all),
    resumeBalance,
    wait(STATISTICS_MS),
    ...rounds(2, profile),
    { do: 'showProc', path: '/cluster_balance/balance_stat' },
    ...[0, 1, 2, 3].map((bucket) => markBad(other, { bucket })),
    wait(profile.checkerIntervalMs),
    ...rounds(2, profile),
    heal,
    ...rounds(8, profile),
    wait(profile.checkerIntervalMs),
  ];
}

/**
 * A small table and a large one batch on different backends, so that spreading the small one adds to the higher load. They get there by
 * losing replicas: those on the fullest backends go, by statistics that are renewed in between.
 */
export function crowdedTables({ all, profile }: Roles): readonly Command[] {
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
    ...switched('stallClones', all),
    resumeBalance,
    wait(STATISTICS_MS),
    ...rounds(2, profile),
  ];
}

/** A replica misses a load that stays committed, so that no repair can bring it up to date. */
export function missedCommit({ one, all, profile }: Roles): readonly Command[] {
  return [
    ...times(3, (nth) => [table(`t${nth}`, 3, 1)]),
    ...switched('failWrites', [one]),
    ...switched('stallPublish', all),
    ...times(3, (nth) => [load(`l${nth}`, `t${nth}`)]),
    wait(7 * queueingMs(profile)),
  ];
}
