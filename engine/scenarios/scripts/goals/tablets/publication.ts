/**
 * Scripted scenarios in which committed loads are published late. Each function gets `Roles`: the names of all backends, two of them
 * (`one` and `other`) to aim faults at, and the target's timings. `ifSupported` leaves out the commands that the target lacks, and `expecting`
 * marks the commands after which the named situation must have been seen.
 */
import {
  crash,
  heal,
  load,
  markBad,
  noBalance,
  query,
  rounds,
  switched,
  times,
  wait,
} from '../../../../../model/commands/script.ts';
import { settleMs } from '../../../../../properties/questions/index.ts';
import { deathMs, ifSupported, type Roles, startMs, table, tableEverywhere, untilRest } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';
import { hasLeaving } from './removal.ts';

const publication = about('publication of loads');

/** More repairs than SC-26 and SC-28 let pass before they call a replica neglected. */
const REPAIR_ROUNDS = 7;

/** A load is committed while no backend publishes it, until they all do. */
export function latePublication({ all, profile }: Roles): Script {
  return [
    table('t1', 3, all.length, 'MAJORITY'),
    ...switched('stallPublish', all),
    load('l1', 't1'),
    ...rounds(1, profile),
    expecting(
      publication('a committed load waits for its publication', ['WQ-16', 'WQ-21']),
      heal,
      ...rounds(3, profile),
    ),
    query,
  ];
}

/**
 * A load is committed while no backend publishes it. That keeps the surplus replicas of another partition from going, and meanwhile some of those that were to stay turn bad.
 */
export function stalledPublication(roles: Roles): Script {
  const { all, profile } = roles;
  const partitions = ['p1', 'p2'];
  const buckets = 2 * all.length;
  return [
    ...ifSupported(roles, noBalance),
    { do: 'createTable', table: 't1', replicationNum: 2, partitions, buckets },
    { do: 'load', load: 'l1', table: 't1', partitions },
    ...switched('stallPublish', all),
    { do: 'load', load: 'l2', table: 't1', partitions: ['p2'] },
    { do: 'alterReplicationNum', table: 't1', partition: 'p1', replicationNum: 1 },
    wait(startMs(profile) + profile.schedulerIntervalMs),
    expecting(
      about('removal of the right replica')('the only sound replica is about to go', 'SQL-13', hasLeaving),
      // Nobody knows beforehand which replica of a tablet stays, so every backend gets its turn.
      ...all.flatMap((backend, nth) => [
        markBad(backend, { bucket: 2 * nth }),
        markBad(backend, { bucket: 2 * nth + 1 }),
      ]),
    ),
    ...rounds(2, profile),
    heal,
    ...rounds(3, profile),
    // The time that repairs may take counts from the last thing that was done, and only if no load was open then.
    heal,
    ...untilRest(settleMs(profile, profile.cloneTimeoutMinMs) + deathMs(profile), profile),
    query,
  ];
}

/**
 * One replica misses a visible load and a committed one, another only the committed one. A release cannot bring either of them up to date
 * then, but the first must still get what is visible.
 */
export function twoLaggingReplicas(roles: Roles): Script {
  const { one, other, all, profile } = roles;
  const dying = (backend: string): Script => [crash(backend), wait(deathMs(profile))];
  return [
    ...ifSupported(roles, noBalance),
    ...tableEverywhere('t1', all.length, roles),
    ...dying(one),
    load('l1', 't1'),
    ...dying(other),
    ...switched('stallPublish', all),
    load('l2', 't1'),
    { do: 'restartBackend', backend: other },
    { do: 'restartBackend', backend: one },
    expecting(
      about('incremental or full clone')('two replicas of a tablet lag', 'SC-26'),
      ...times(REPAIR_ROUNDS, [wait(startMs(profile))]),
    ),
  ];
}
