import type { Command } from '../../../../model/scenario.ts';
import { type Cast, deathMs, fault, load, queueingMs, replicate, rounds, table, times, wait } from './script.ts';

/** A load is committed while no backend publishes it, and one backend is lost before it becomes visible. */
export function stalledPublication({ one, all, profile }: Cast): readonly Command[] {
  return [
    table('t1', 3, 2),
    ...fault('stallPublish', all, true),
    load('l1', 't1'),
    { do: 'crashBackend', backend: one },
    ...fault('stallPublish', all, false),
    wait(deathMs(profile)),
    ...rounds(2, profile),
    { do: 'restartBackend', backend: one },
    ...rounds(2, profile),
  ];
}

/** One tablet gets two more replicas and is loaded during the first clone. Then all of its replicas are read. */
export function readCopies({ all, profile }: Cast): readonly Command[] {
  return [
    table('t1', 1, 1),
    load('l1', 't1'),
    ...fault('stallClones', all, true),
    replicate('t1', 3),
    { do: 'repairTable', table: 't1' },
    ...times(3, (nth) => [
      wait(profile.checkerIntervalMs / 3 + profile.schedulerIntervalMs),
      load(`l${nth + 1}`, 't1'),
    ]),
    { do: 'heal' },
    wait(2 * queueingMs(profile) + 10 * profile.schedulerIntervalMs),
    ...all.map((backend): Command => ({ do: 'readReplica', table: 't1', partition: 'p1', bucket: 0, backend })),
  ];
}

/** Two backends in turn cannot write. Tables of a single tablet make them the primary of some loads and a secondary of others. */
export function failingWrites({ one, other, all }: Cast): readonly Command[] {
  const miss = (backend: string, first: number): readonly Command[] => [
    ...fault('failWrites', [backend], true),
    ...times(all.length, (nth) => [load(`l${first + nth}`, `t${first + nth}`)]),
    ...fault('failWrites', [backend], false),
  ];
  const tables = times(2 * all.length, (nth) => [table(`t${nth}`, 3, 1, 'MAJORITY')]);
  return [...tables, ...miss(one, 0), ...miss(other, all.length)];
}

/** A replica misses a load that stays committed, so that no repair can bring it up to date. */
export function missedCommit({ one, all, profile }: Cast): readonly Command[] {
  return [
    ...times(3, (nth) => [table(`t${nth}`, 3, 1)]),
    ...fault('failWrites', [one], true),
    ...fault('stallPublish', all, true),
    ...times(3, (nth) => [load(`l${nth}`, `t${nth}`)]),
    wait(7 * queueingMs(profile)),
  ];
}
