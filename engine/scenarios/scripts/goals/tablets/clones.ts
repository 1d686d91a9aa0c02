import type { Observation } from '../../../../../adapters/adapter.ts';
import {
  crash,
  heal,
  load,
  noBalance,
  query,
  replicate,
  setting,
  switched,
  wait,
} from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import {
  deathMs,
  ifSupported,
  neglectMs,
  queueingMs,
  quickPublication,
  type Roles,
  readEverywhere,
  someTablet,
  startMs,
  table,
  untilRest,
} from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';
import { viewsWhile } from './statements.ts';

const clone = about('incremental or full clone');
const reads = about('reads during a repair');
const views = about('counts of the views');

/** Whether a look shows a replica that has missed a load. */
export function lags(seen: Observation): boolean {
  return someTablet(seen, ({ replicas }) => replicas.some(({ Status }) => Status === 'VERSION_ERROR'));
}

function isCopied(seen: Observation): boolean {
  return someTablet(seen, ({ replicas }) => replicas.some(({ State }) => State === 'CLONE'));
}

/**
 * A backend misses a load of many tablets. It misses the publication, or is down: a release refuses the whole load when a primary replica
 * cannot write.
 */
export function missed(label: string, name: string, backend: string, roles: Roles): Command[] {
  if (roles.capabilities.has('stallPublish'))
    return [...ifSupported(roles, quickPublication), ...switched('stallPublish', [backend]), load(label, name)];
  return whileDown(backend, roles, [load(label, name)]);
}

/** Longer than it takes to call a backend dead, to load, and to boot it. */
const OUTAGE_SECONDS = 300;

/** Commands during a tolerated outage. A tuned cluster would give the backend up, and replace the replicas that were meant to lag. */
function whileDown(backend: string, roles: Roles, commands: readonly Command[]): Command[] {
  const outage: Command[] = [
    crash(backend),
    wait(deathMs(roles.profile)),
    ...commands,
    { do: 'restartBackend', backend },
  ];
  const seconds = roles.profile.backendDownToleranceMs / 1000;
  if (seconds === 0 || seconds >= OUTAGE_SECONDS) return outage;
  const tolerate = (value: number) => ifSupported(roles, setting('tablet_sched_be_down_tolerate_time_s', value));
  return [...tolerate(OUTAGE_SECONDS), ...outage, ...tolerate(seconds)];
}

/** Replicas lag while a backend is free, so that both kinds of clone are possible. Queries and views are asked before the repair ends. */
export function laggingReplicas(roles: Roles): Script {
  const { one, all, profile, capabilities } = roles;
  const asked: Script = [
    expecting(reads('a query while replicas lag', 'DU-1', lags), query),
    ...viewsWhile('replicas lag', 'VERSION_ERROR', lags),
  ];
  const repaired = clone('a replica that has missed one load is repaired in place', 'CL-13');
  // A real backend may give up a stalled clone, so CL-13 does not judge that repair, and needs an undisturbed one.
  const isExcused = !capabilities.has('virtualTime') && capabilities.has('stallClones');
  const undisturbed = expecting(repaired, ...missed('l3', 't1', one, roles), ...untilRest(neglectMs(profile), profile));
  return [
    ...ifSupported(roles, noBalance),
    table('t1', all.length - 1, 2 * all.length),
    load('l1', 't1'),
    ...ifSupported(roles, ...switched('stallClones', [one])),
    ...missed('l2', 't1', one, roles),
    ...asked,
    expecting(repaired, wait(startMs(profile))),
    ...asked,
    expecting(
      [repaired, clone('the repaired replica stays the same one', 'CL-1')],
      ...ifSupported(roles, ...switched('stallClones', [one], false)),
      ...untilRest(neglectMs(profile), profile),
    ),
    ...(isExcused ? [undisturbed] : []),
    query,
  ];
}

/**
 * A replica misses loads that the others then compact. In real time its backend is down meanwhile, if possible: a living replica is often
 * repaired before the compactions end. Otherwise its writes fail. That fails a load whose primary it is, so there are several loads.
 */
export function compactedVersions(roles: Roles): Script {
  const { one, all, profile, capabilities } = roles;
  const sources = all.filter((backend) => backend !== one);
  const meanwhile = [
    ...['l2', 'l3', 'l4'].map((label) => load(label, 't1')),
    ...sources.map((backend): Command => ({ do: 'compact', table: 't1', partition: 'p1', bucket: 0, backend })),
  ];
  const isDown =
    !capabilities.has('virtualTime') && capabilities.has('crashBackend') && capabilities.has('restartBackend');
  return [
    table('t1', all.length, 1),
    load('l1', 't1'),
    ...(isDown ? whileDown(one, roles, meanwhile) : [...switched('failWrites', [one]), ...meanwhile, heal]),
    expecting(
      clone('a replica whose missing versions were compacted is repaired', 'CL-5'),
      ...untilRest(neglectMs(profile), profile),
    ),
    query,
  ];
}

/** A tablet gets one more replica, and is loaded and read during the clone. Then all of its replicas are read. */
export function loadDuringClone(roles: Roles): Script {
  const { all, profile } = roles;
  return [
    ...ifSupported(roles, noBalance),
    table('t1', 1, 1),
    load('l1', 't1'),
    ...switched('stallClones', all),
    replicate('t1', 2),
    { do: 'repairTable', table: 't1' },
    expecting(
      clone('the disk that a new replica goes to', 'SC-12'),
      wait(startMs(profile) + profile.schedulerIntervalMs),
    ),
    expecting(reads('a load while a replica is copied', 'CL-7', isCopied), load('l2', 't1')),
    expecting(reads('a query while a replica is copied', 'DU-1', isCopied), query),
    heal,
    ...untilRest(neglectMs(profile), profile),
    expecting(reads('the new replica after a load during its clone', 'CL-8'), ...readEverywhere('t1', roles)),
  ];
}

/** A release lets a tablet wait between two full clones, for up to three minutes, and shows nowhere for how long. */
const BETWEEN_CLONES_MS = 20_000;

/** A tablet gets two more replicas, one after the other, and each of them is read. */
export function twoFullClones(roles: Roles): Script {
  const { profile, misses } = roles;
  return [
    table('t1', 1, 1),
    load('l1', 't1'),
    load('l2', 't1'),
    replicate('t1', 3),
    { do: 'repairTable', table: 't1' },
    ...untilRest(2 * queueingMs(profile) + BETWEEN_CLONES_MS * 3 ** Math.min(misses, 2), profile),
    expecting(
      clone('replicas that were copied in full read the same', ['CL-3', 'CL-4', 'CL-12']),
      ...readEverywhere('t1', roles),
    ),
    expecting(about('publication of loads')('the order of two loads', 'WQ-9'), query),
  ];
}

/** Every partition of a table lacks replicas, and nobody gives a hint. */
export function missingReplicas({ all, profile }: Roles): Script {
  const partitions = ['p1', 'p2', 'p3'];
  return [
    { do: 'createTable', table: 't1', replicationNum: 2, partitions, buckets: all.length },
    { do: 'load', load: 'l1', table: 't1', partitions },
    replicate('t1', 3),
    expecting(views('rows for replicas that are missing', 'SQL-4'), { do: 'showReplicaStatus', table: 't1' }),
    expecting(
      clone('a missing replica is copied to a backend that has none', ['CL-2', 'SC-11']),
      ...untilRest(neglectMs(profile), profile),
    ),
    query,
  ];
}
