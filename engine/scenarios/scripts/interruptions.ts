/** Drills in which the cluster changes under a task or a load that is under way. Random walks seldom wait long enough afterwards. */

import {
  changeLeader,
  crash,
  createTable,
  fault,
  heal,
  load,
  markBad,
  noBalance,
  query,
  replicaOn,
  rounds,
  switched,
  times,
  wait,
} from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { addSpare, SPARE, untilSettled } from '../tablets/openings/steps.ts';
import { type Drills, hangingClone, lag, untilCounted, untilDead } from './drills.ts';

/** Each is a whole scenario on three plain backends. */
export const interruptions: Drills = (
  [
    ['balancing', lagUnderWaitingMoves],
    ['balancing', destinationDiesUnderWaitingMoves],
    ['balancing', leaderChangesUnderMoves],
    ['balancing', backendReturnsUnderWaitingRepair],
    ['replication', lossBesideCancelledClone],
    ['replication', badMarkUnderCommittedLoad],
  ] as const
).map(([suite, script]) => [suite, (profile) => ({ commands: script(profile), isAll: true })]);

/** Some moves hang in the slots of a new backend, and others wait for those slots. */
function hangingMoves(profile: Profile): readonly Command[] {
  return [createTable({ buckets: 16 }), load(), addSpare, fault('stallClones', SPARE), untilCounted(profile)];
}

function lagUnderWaitingMoves(profile: Profile): readonly Command[] {
  return [...hangingMoves(profile), ...lag('b3', profile), heal, ...rounds(10, profile), query];
}

/** The waiting moves get their turn when the hanging ones time out. */
function destinationDiesUnderWaitingMoves(profile: Profile): readonly Command[] {
  return [...hangingMoves(profile), crash(SPARE), ...times(6, [wait(profile.cloneTimeoutMinMs / 4)]), query];
}

/** No view shows the slots of moves. If the new leader keeps them taken, nothing moves any more. */
function leaderChangesUnderMoves(profile: Profile): readonly Command[] {
  return [...hangingMoves(profile), changeLeader, heal, ...times(5, [wait(60_000)]), query];
}

/** The repair has no destination, and then nothing left to do. */
function backendReturnsUnderWaitingRepair(profile: Profile): readonly Command[] {
  const outage = [crash('b1'), untilDead(profile), untilSettled(profile), heal, untilDead(profile)];
  return [noBalance, createTable(), load(), ...outage, untilSettled(profile), query];
}

/** Before a backend can report that it has lost a replica, another one is removed from it. */
function lossBesideCancelledClone(profile: Profile): readonly Command[] {
  return [
    ...hangingClone(profile),
    createTable({ table: 't2', replicationNum: 4 }),
    load('', 't2'),
    { do: 'loseReplica', ...replicaOn(SPARE), table: 't2' },
    { do: 'dropTable', table: 't1' },
    heal,
    untilSettled(profile),
  ];
}

/** A committed load comes to need a bad replica. That must be rebuilt first, since the lagging one lacks only the load after it. */
function badMarkUnderCommittedLoad(profile: Profile): readonly Command[] {
  const committed = [...switched('stallPublish', ['b1', 'b2', 'b3']), load(), fault('failWrites', 'b2'), load()];
  const all: Command = { do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ALL' };
  return [noBalance, createTable(), load(), ...committed, all, markBad('b1'), heal, untilSettled(profile), query];
}
