import type { Command } from '../../../../model/scenario.ts';
import {
  type Cast,
  deathMs,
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

/**
 * Many replicas lag and compete for few slots; then clones to one backend hang, which makes it a busy source. The replicas miss the
 * publication, not the write: a release refuses the whole load when a primary replica cannot write.
 */
export function competingRepairs({ one, other, all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    ...['t1', 't2'].map((name) => table(name, 3, 8 * all.length)),
    ...fault('stallPublish', [one], true),
    load('l1', 't1'),
    wait(profile.checkerIntervalMs),
    ...rounds(5, profile),
    ...fault('stallClones', [one, other], true),
    ...rounds(1, profile),
    wait(3 * profile.schedulerIntervalMs),
    ...fault('stallPublish', [other], true),
    load('l2', 't2'),
    wait(profile.checkerIntervalMs),
    wait(3 * profile.schedulerIntervalMs),
    { do: 'showProc', path: '/cluster_balance' },
    { do: 'showProc', path: '/cluster_balance/pending_tablets' },
    { do: 'repairTable', table: 't2' },
    ...fault('stallClones', [one], false),
    ...rounds(4, profile),
    { do: 'dropTable', table: 't1' },
    ...rounds(1, profile),
  ];
}

/** A database is dropped while repairs of its tablets wait. */
export function droppedDatabase({ all, profile }: Cast): readonly Command[] {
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
export function backlog({ one, other, all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    setting('tablet_sched_max_scheduling_tablets', 7 * all.length),
    table('t1', 2, 16 * all.length),
    table('t2', 3, 1),
    ...fault('stallClones', all, true),
    replicate('t1', 3),
    wait(queueingMs(profile)),
    // The queue must stay full when the first clones time out.
    setting('tablet_sched_max_scheduling_tablets', all.length),
    ...[one, other].map((backend) => setBad('t2', 0, backend)),
    { do: 'repairTable', table: 't2' },
    ...rounds(4, profile),
    wait(profile.cloneTimeoutMinMs),
    wait(profile.priorityAgingMs + 3 * STATISTICS_MS - profile.cloneTimeoutMinMs),
    { do: 'repairTable', table: 't1' },
  ];
}

/** Repairs wait for a destination whose clones hang, while their sources are free. */
export function busyDestination({ one, all, profile }: Cast): readonly Command[] {
  return [
    fewSlots,
    noBalance,
    table('t1', 3, 2 * all.length),
    ...fault('stallClones', [one], true),
    ...fault('stallPublish', [one], true),
    load('l1', 't1'),
    wait(queueingMs(profile)),
    ...times(3, () => [wait(3 * profile.schedulerIntervalMs)]),
    { do: 'repairTable', table: 't1' },
  ];
}

/** Two backends in turn stay down until their replica is replaced. The tablet is on all but one, so at least one of them has it. */
export function lostBackend({ one, other, all, profile }: Cast): readonly Command[] {
  const lose = (backend: string, nth: number): readonly Command[] => [
    { do: 'crashBackend', backend },
    wait(Math.max(deathMs(profile), profile.backendDownToleranceMs) + queueingMs(profile)),
    load(`l${nth + 1}`, 't1'),
    { do: 'restartBackend', backend },
    wait(deathMs(profile)),
  ];
  return [noBalance, table('t1', all.length - 1, 1, 'MAJORITY'), ...[one, other].flatMap(lose)];
}

/** Hinted repairs fail and are queued again. Task times are whole seconds, so it takes several hints until one clearly precedes a task. */
export function failingRepairs({ all, profile }: Cast): readonly Command[] {
  const round = wait(profile.checkerIntervalMs + profile.schedulerIntervalMs);
  return [
    fewSlots,
    noBalance,
    table('t1', 2, 2 * all.length),
    ...fault('failClones', all, true),
    replicate('t1', 3),
    ...times(4, () => [{ do: 'repairTable', table: 't1' }, round]),
  ];
}

/** A hinted repair hangs for longer than a round of the checker. Then its database is dropped. */
export function hangingRepair({ all, profile }: Cast): readonly Command[] {
  return [
    table('t1', 2, 1),
    ...fault('stallClones', all, true),
    replicate('t1', 3),
    { do: 'repairTable', table: 't1' },
    ...times(3, () => [wait(profile.checkerIntervalMs)]),
    { do: 'dropTable', table: 't1', withDatabase: true },
    { do: 'showStatistic' },
  ];
}
