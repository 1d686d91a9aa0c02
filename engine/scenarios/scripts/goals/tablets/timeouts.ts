import type { Observation } from '../../../../../adapters/adapter.ts';
import {
  crash,
  decommission,
  load,
  noBalance,
  query,
  replicate,
  rounds,
  setting,
  switched,
  wait,
} from '../../../../../model/commands/script.ts';
import { deathMs, ifSupported, neglectMs, type Roles, STATISTICS_MS, startMs, table, untilRest } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';
import { viewsWhile } from './statements.ts';

const timeouts = about('timeouts and dead backends');

/** Long enough to tell a clone that is given up at once from one that has had its time. */
const TIMEOUT_SECONDS = 5;

function hasGivenUp(_: Observation, { ended }: Observation): boolean {
  return ended.some(({ State }) => State === 'CANCELLED' || State === 'TIMEOUT');
}

/** Clones hang until their time is over. Then their slots must be free again, and their tablets still get their replicas. */
export function hangingClones({ all, profile }: Roles): Script {
  return [
    noBalance,
    setting('tablet_sched_min_clone_task_timeout_sec', TIMEOUT_SECONDS),
    table('t1', 2, 2),
    ...switched('stallClones', all),
    replicate('t1', 3),
    { do: 'repairTable', table: 't1' },
    wait(startMs(profile)),
    expecting(
      [
        timeouts('a clone hangs for longer than its timeout', ['SC-8', 'CL-9'], hasGivenUp),
        about('clone slots')('the slots of a clone that was given up', 'SL-2', hasGivenUp),
      ],
      wait(TIMEOUT_SECONDS * 1000 - profile.schedulerIntervalMs),
      ...rounds(3, profile),
    ),
    ...switched('stallClones', all, false),
    expecting(timeouts('a clone that was given up is tried again', 'SC-1'), ...untilRest(neglectMs(profile), profile)),
  ];
}

function hasDead({ backends }: Observation): boolean {
  return backends.some(({ alive }) => !alive);
}

/** A backend stays down for longer than is tolerated. With two replicas, the repair is urgent and has the shortest delay. */
export function deadBackend(roles: Roles): Script {
  const { one, all, profile } = roles;
  const toleranceMs = profile.backendDownToleranceMs;
  const tolerated =
    toleranceMs === 0 ? [] : [timeouts('a backend is silent, but not for longer than is tolerated', 'CK-15')];
  return [
    ...ifSupported(roles, noBalance),
    table('t1', 2, all.length),
    table('t2', all.length, 1, 'MAJORITY'),
    table('t3', all.length, 1, 'ALL'),
    load('l1', 't1'),
    crash(one),
    wait(deathMs(profile)),
    expecting(about('write quorum')('ALL: a backend is dead', 'WQ-13', hasDead), load('l2', 't3')),
    expecting(about('write quorum')('MAJORITY: a backend is dead', ['WQ-7', 'WQ-12'], hasDead), load('l3', 't2')),
    { do: 'dropTable', table: 't2' },
    { do: 'dropTable', table: 't3' },
    ...viewsWhile('a backend is dead', 'DEAD', hasDead),
    expecting(about('reads during a repair')('a query while a backend is dead', 'DU-1', hasDead), query),
    expecting(
      [...tolerated, timeouts('a backend is silent for longer than is tolerated', 'CL-2')],
      wait(toleranceMs - deathMs(profile) - startMs(profile)),
      ...untilRest(neglectMs(profile), profile),
    ),
    ...leavingDead(roles),
    expecting(timeouts('the backend comes back', 'CK-13'), { do: 'restartBackend', backend: one }),
    wait(deathMs(profile)),
  ];
}

/** The dead backend is decommissioned for a moment, while a table needs all the others. */
function leavingDead({ one: backend, all, capabilities }: Roles): Script {
  const needs = ['setConfig', 'decommissionBackend', 'cancelDecommission'] as const;
  if (!needs.every((kind) => capabilities.has(kind))) return [];
  return [
    setting('drop_backend_after_decommission', false),
    table('t4', all.length - 1, 1),
    expecting(timeouts('a dead backend is decommissioned', 'DC-1', hasDead), decommission(backend)),
    { do: 'cancelDecommission', backend },
  ];
}

/** A table is made while a backend is dead, which is then the emptiest. When the statistics know of that, the table needs more replicas. */
export function deadDestination(roles: Roles): Script {
  const { one, all, profile } = roles;
  return [
    ...ifSupported(roles, noBalance),
    crash(one),
    wait(deathMs(profile)),
    table('t1', 1, 4 * all.length),
    wait(STATISTICS_MS + 2 * profile.schedulerIntervalMs),
    expecting(
      timeouts('new replicas are needed while the emptiest backend is dead', 'SC-11', hasDead),
      replicate('t1', 2),
      { do: 'repairTable', table: 't1' },
      wait(startMs(profile)),
      ...rounds(2, profile),
    ),
    { do: 'restartBackend', backend: one },
    wait(deathMs(profile)),
    // Until the backend has stored a load again, no refusal of a later scenario can be judged.
    table('t2', all.length, 1),
    load('l1', 't2'),
  ];
}
