import {
  addBackend,
  changeLeader,
  decommission,
  heal,
  load,
  markBad,
  noBalance,
  query,
  replicate,
  rounds,
  wait,
} from '../../../../../model/commands/script.ts';
import type { Profile } from '../../../../../model/profile.ts';
import type { Command } from '../../../../../model/scenario.ts';
import { settleMs } from '../../../../../properties/questions/index.ts';
import { freeName } from '../../../walking/freeName.ts';
import { neglectMs, type Roles, STATISTICS_MS, table, untilRest } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';

const members = about('leaders, backends and disks that go');

/**
 * The leader goes while it has a hint, which stays because the only replica is bad, and before it has begun a repair. Its journal holds
 * each statement about a table, and one that takes another back. What the scheduler writes there is tried by batches.
 */
export function newLeader({ all, profile }: Roles): Script {
  return [
    noBalance,
    table('t1', 2, all.length),
    load('l1', 't1'),
    { do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ALL' },
    table('t2', 1, 2),
    ...all.flatMap((backend) => [
      markBad(backend, { table: 't2' }),
      markBad(backend, { table: 't2', bucket: 1 }),
      setOk('t2', 1, backend),
    ]),
    { do: 'query', table: 't2' },
    { do: 'repairTable', table: 't2' },
    replicate('t1', 3),
    expecting(members('the leader goes while it has a hint', ['CK-8', 'CK-13']), changeLeader),
    { do: 'dropTable', table: 't2' },
    ...untilRest(settleMs(profile, profile.cloneTimeoutMinMs), profile),
    load('l2', 't1'),
    query,
  ];
}

/** A backend is decommissioned in vain, and then for a moment. Another one joins, and leaves again while it is empty. */
export function decommissions({ one, all, profile }: Roles): Script {
  const newcomer = freeName('b', all);
  return [
    noBalance,
    table('t1', 2, all.length),
    table('t2', all.length, 1),
    expecting(members('too few backends would be left after a decommission', 'DC-6'), decommission(one)),
    { do: 'dropTable', table: 't2' },
    expecting(members('a backend is decommissioned', 'DC-1'), decommission(one)),
    expecting(members('a table is made meanwhile', 'DC-2'), table('t3', 2, all.length)),
    expecting(members('a decommission is cancelled', 'DC-3'), { do: 'cancelDecommission', backend: one }),
    addBackend(newcomer),
    expecting(members('an empty backend leaves', 'DC-4'), decommission(newcomer), ...untilLeft(profile)),
  ];
}

/** A backend with replicas is decommissioned until it has left. */
export function leavingBackend({ one, all, profile }: Roles): Script {
  return [
    noBalance,
    table('t1', 2, all.length),
    load('l1', 't1'),
    decommission(one),
    expecting(members('a backend leaves when its replicas have moved', 'DC-4'), ...untilLeft(profile)),
    query,
  ];
}

function setOk(name: string, bucket: number, backend: string): Command {
  return { do: 'setReplicaStatus', table: name, partition: 'p1', bucket, backend, status: 'ok' };
}

/** The reference lets a backend go with its next statistics. */
function untilLeft(profile: Profile): Command[] {
  return untilRest(settleMs(profile, profile.cloneTimeoutMinMs) + profile.statisticsIntervalMs, profile);
}

/** A replica loses its data without a word, while its table is in use. */
export function lostData(roles: Roles): Script {
  const { one } = roles;
  return [
    ...loadedTable(roles),
    // A backend has no replica of one tablet, and refuses to lose that.
    ...[0, 1].map((bucket): Command => ({ do: 'loseReplica', table: 't1', partition: 'p1', bucket, backend: one })),
    query,
    expecting(members('a replica has lost its data', 'DU-2'), ...untilRepaired(roles)),
    query,
  ];
}

/** The only replica of a tablet is unusable for a while. Where nothing brings it back, it is just lost. */
export function passingFault({ all, profile, isPlayed }: Roles): Script {
  const first = { table: 't1', partition: 'p1', bucket: 0 };
  return [
    table('t1', 1, 1),
    load('l1', 't1'),
    ...all.map((backend): Command => ({ do: 'loseReplica', ...first, backend, ...(isPlayed && { leavesRuin: true }) })),
    expecting(members('the only replica is unusable', 'DU-2'), ...rounds(3, profile)),
    heal,
    ...rounds(7, profile),
    query,
  ];
}

/** A disk breaks and is replaced. */
export function brokenDisk(roles: Roles): Script {
  return [
    ...loadedTable(roles),
    { do: 'failDisk', backend: roles.other, disk: 0 },
    expecting(members('a disk has failed', 'DU-2'), ...untilRepaired(roles)),
    { do: 'replaceDisk', backend: roles.other, disk: 0 },
    wait(STATISTICS_MS / 2),
    query,
  ];
}

function loadedTable({ all }: Roles): Command[] {
  return [noBalance, table('t1', all.length - 1, all.length), load('l1', 't1')];
}

function untilRepaired({ profile }: Roles): Command[] {
  return untilRest(settleMs(profile, profile.cloneTimeoutMinMs) + neglectMs(profile), profile);
}
