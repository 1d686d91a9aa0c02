import { crash, createTable, load, query, snapshotsOn, times, wait } from '../../../../model/commands/script.ts';
import { allQuorums, designOf, offersQuorum } from '../../../../model/design.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';
import { backendsOf, type Exercise } from './exercise.ts';

const sharedData = { volumes: [{ name: 'v1', location: 's3://bucket/a' }], frontends: ['fe1'], computeNodes: ['cn1'] };

/** The scripts that only a declared design has: each walks up to one of its limits, and then past it. */
export function designExercises(profile: Profile): readonly Exercise[] {
  const { reads, keep, groups } = designOf(profile);
  const untilDead = wait((profile.heartbeatRetryTimes + 4) * profile.heartbeatIntervalMs);
  const crashes = (count: number): Command[] =>
    times(count - 1, (nth) => [crash(`b${count + 1 - nth}`), untilDead, query]);
  const majorities = (reads === 'quorum' ? [3, 4, 5] : []).map(
    (count): Exercise => ({
      ...{ id: `read-majority-of-${count}`, title: `queries while ${count} replicas crash one by one` },
      ...{ suite: 'replication', clauses: ['R12'], backends: backendsOf(count) },
      commands: [createTable({ replicationNum: count }), load('l1'), ...crashes(count)],
    }),
  );
  const lacking = groups === 'one' ? [] : allQuorums.filter((quorum) => !offersQuorum(profile, quorum));
  const refusals = lacking.map(
    (writeQuorum): Exercise => ({
      id: `quorum-${writeQuorum.toLowerCase()}-is-refused`,
      title: `a table asks for the write quorum ${writeQuorum}, which the design lacks`,
      ...{ suite: 'replication', clauses: ['R04'], backends: backendsOf(3), design: profile.design },
      commands: [
        createTable({ replicationNum: 3, writeQuorum }),
        createTable({ replicationNum: 3 }),
        load('l1'),
        query,
      ],
    }),
  );
  // The waits end in the middle between two jobs, whenever a system counts its interval from.
  const intervals = times(keep + 2, [wait(profile.snapshotIntervalMs)]);
  const rotation: Exercise = {
    ...{ id: `keep-${keep}`, title: `snapshots follow each other, and the newest ${keep} stay` },
    ...{ suite: 'snapshot', clauses: ['S06'], backends: [], sharedData },
    commands: [snapshotsOn, wait(profile.snapshotIntervalMs / 2), ...intervals],
  };
  return [...majorities, ...refusals, ...(keep > 1 ? [rotation] : [])];
}
