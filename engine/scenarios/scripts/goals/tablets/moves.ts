import type { Observation } from '../../../../../adapters/adapter.ts';
import {
  load,
  markBad,
  noBalance,
  query,
  resumeBalance,
  rounds,
  slotsPerPath,
  switched,
  times,
  wait,
} from '../../../../../model/commands/script.ts';
import { Cluster, Tablets, Tasks } from '../../../../../properties/questions/index.ts';
import { ifSupported, neglectMs, type Roles, STATISTICS_MS, table, untilRest } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';

const balancing = about('balancing');
const score = about('load score');

/** Whether the replicas were spread so unevenly, for a whole round of the balancer, that any balancer has something to move. */
function staysUneven(before: Observation, after: Observation): boolean {
  const counts = before.backends.map(({ id }) => Tablets.countOn(Cluster.allTablets(before), id));
  return Math.max(...counts) - Math.min(...counts) > 2 && after.nowMs - before.nowMs > STATISTICS_MS;
}

function hasMoves(_: Observation, after: Observation): boolean {
  return Tasks.allIn(after).some(Tasks.isMove);
}

/** Tablets of the system may move as well, and must not take all slots while they hang. */
const manySlots = slotsPerPath(32);

/** LB-19 waits for a move for two minutes, and for fresh statistics before that. */
const LONGEST_ROUNDS = 10;

/**
 * While balancing is off a backend loses most of its replicas of a table. It keeps some, so that a move could also go the wrong way. Another
 * backend loses those of a smaller table, so that the source of a move is not always the fullest backend. Then balancing is switched on, and the first moves hang long enough to be seen.
 */
export function unevenTable(roles: Roles): Script {
  const { one, other, all, profile } = roles;
  const round = wait(STATISTICS_MS + 2 * profile.schedulerIntervalMs);
  const holding = (on: boolean) => ifSupported(roles, ...switched('stallClones', all, on));
  const counted = score('the statistics after replicas have moved', ['LB-17', 'LB-20']);
  const moving = [
    counted,
    balancing('the direction of a move', ['LB-10', 'LB-13', 'LB-14'], hasMoves),
    about('clone slots')('the slots of a move', 'SL-9'),
  ];
  return [
    ...ifSupported(roles, noBalance),
    table('t1', 2, 4 * all.length),
    load('l1', 't1'),
    ...times(3 * all.length, (nth) => [markBad(one, { bucket: nth - 1 })]),
    table('t2', 2, 2 * all.length),
    ...times(2 * all.length, (nth) => [markBad(other, { table: 't2', bucket: nth - 1 })]),
    ...untilRest(neglectMs(profile), profile),
    expecting([balancing('the load is uneven while balancing is off', 'LB-9', staysUneven), counted], round),
    ...holding(true),
    ...ifSupported(roles, manySlots, resumeBalance),
    expecting(moving, wait(STATISTICS_MS), ...rounds(1, profile)),
    { do: 'showProc', path: '/cluster_balance/balance_stat' },
    expecting(
      [...moving, balancing('the former copy goes after a move', ['LB-8', 'LB-18'])],
      ...holding(false),
      ...rounds(5, profile),
      ...times(LONGEST_ROUNDS, [round]),
    ),
    query,
  ];
}
