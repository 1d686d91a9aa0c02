import {
  heal,
  load,
  noBalance,
  query,
  replicate,
  rounds,
  switched,
  wait,
} from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import { neglectMs, type Roles, readEverywhere, startMs, table, untilRest } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';

const begin = (label: string, name: string): Command => ({
  do: 'beginLoad',
  load: label,
  table: name,
  partitions: ['p1'],
});

const inTwoPhases: readonly Command[] = [
  begin('l5', 't1'),
  { do: 'prepareLoad', load: 'l5' },
  query,
  { do: 'commitLoad', load: 'l5' },
];

/** Loads stay open while one table gets a replica, whose clone is reported twice, and another is told to give one up. */
export function openLoads(roles: Roles): Script {
  const { all, profile } = roles;
  const judged = [
    about('incremental or full clone')('a clone is reported twice', 'CL-11'),
    about('removal of the right replica')('a surplus replica has a load that is still open', 'SC-18'),
  ];
  return [
    noBalance,
    table('t1', 2, 1),
    table('t2', 3, 1),
    load('l1', 't1'),
    ...[begin('l2', 't1'), begin('l3', 't2'), begin('l4', 't1')],
    ...switched('repeatReports', all),
    replicate('t1', 3),
    { do: 'repairTable', table: 't1' },
    // Last, so that the replica is marked while the kit waits. A removal needs no hint.
    replicate('t2', 2),
    expecting(judged, wait(startMs(profile)), ...rounds(3, profile)),
    expecting(about('publication of loads')('a load is committed after its tablet got a new replica', 'WQ-11'), {
      do: 'commitLoad',
      load: 'l2',
    }),
    { do: 'abortLoad', load: 'l4' },
    { do: 'commitLoad', load: 'l3' },
    query,
    ...(roles.capabilities.has('prepareLoad') ? inTwoPhases : []),
    heal,
    ...untilRest(neglectMs(profile), profile),
    ...readEverywhere('t1', roles),
  ];
}
