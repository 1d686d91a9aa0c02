import type { Observation } from '../../../../../adapters/adapter.ts';
import {
  load,
  markBad,
  noBalance,
  query,
  replicate,
  switched,
  times,
  wait,
} from '../../../../../model/commands/script.ts';
import { Tablets } from '../../../../../properties/questions/index.ts';
import { ifSupported, neglectMs, type Roles, someTablet, table, untilRest } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';
import { lags, missed } from './clones.ts';
import { statusesWhile } from './statements.ts';

const removal = about('removal of the right replica');

function hasBad(seen: Observation): boolean {
  return someTablet(seen, ({ replicas }) => replicas.some(Tablets.isBad));
}

/** Whether a look shows a replica that is about to go. */
export function hasLeaving(seen: Observation): boolean {
  return someTablet(seen, ({ replicas }) => replicas.some(({ State }) => State === 'DECOMMISSION'));
}

/** With two replicas, a source or a victim that is taken at random is the wrong one for half of the tablets. */
export function badReplicas({ one, all, profile }: Roles): Script {
  const buckets = 4 * all.length;
  const judged = [
    removal('a bad replica goes, and the sound ones stay', 'SC-17', hasBad),
    about('incremental or full clone')('a bad replica is no source', 'SC-13', hasBad),
  ];
  return [
    table('t1', 2, buckets),
    load('l1', 't1'),
    expecting(judged, ...times(buckets, (nth) => [markBad(one, { bucket: nth - 1 })])),
    ...statusesWhile('replicas are bad', 'DEAD', hasBad),
    expecting(judged, ...untilRest(neglectMs(profile), profile)),
    query,
  ];
}

/** Replicas lag and cannot be repaired, and then their tablets need one replica less. */
export function laggingSurplus(roles: Roles): Script {
  const { one, all, profile } = roles;
  return [
    ...ifSupported(roles, noBalance),
    table('t1', 3, 2 * all.length),
    load('l1', 't1'),
    ...switched('failClones', [one]),
    ...missed('l2', 't1', one, roles),
    expecting(
      removal('a lagging replica goes, and the complete ones stay', 'SC-17', lags),
      replicate('t1', 2),
      ...untilRest(neglectMs(profile), profile),
    ),
    query,
  ];
}

/** A table is told to keep fewer replicas, and is loaded all the while. A replica is about to go for one round of the scheduler only. */
export function surplusReplicas({ all, profile }: Roles): Script {
  const loads = (first: number) =>
    times(4, (nth) => [load(`l${first + nth}`, 't1'), wait(profile.schedulerIntervalMs)]);
  return [
    table('t1', 3, all.length),
    replicate('t1', 1),
    expecting(
      [
        removal('surplus replicas go one by one, and one stays', ['SC-15', 'SC-16']),
        removal('a load while a replica is about to go', 'SC-19', hasLeaving),
      ],
      ...[0, 4].flatMap((first) => [wait(profile.checkerIntervalMs), ...loads(first)]),
      ...untilRest(neglectMs(profile), profile),
    ),
    query,
  ];
}
