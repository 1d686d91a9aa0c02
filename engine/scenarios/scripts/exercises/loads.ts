import { changeLeader, crash, markBad, query, replicaOn, switched } from '../../../../model/commands/script.ts';
import type { Command } from '../../../../model/scenario.ts';
import type { Random } from '../../random.ts';
import { aWhile, backendsOf, create, type Exercise, load, namesOf, queries, recovery, table } from './exercise.ts';

const quorums = ['MAJORITY', 'ONE', 'ALL'];

/** The ways in which the replicas on some backends cannot store a load. */
const failures: Readonly<Record<string, (backends: readonly string[]) => readonly Command[]>> = {
  'fail-to-write': (backends) => switched('failWrites', backends),
  'have-crashed': (backends) => [...backends.map(crash), aWhile],
  'were-dropped': (backends) => [...backends.map((backend): Command => ({ do: 'dropBackend', backend })), aWhile],
  'are-lost-in-one-partition': (backends) =>
    backends.map((backend) => ({ do: 'loseReplica', ...replicaOn(backend, 'p2') })),
  'are-bad-in-one-partition': (backends) => backends.map((backend) => markBad(backend, { partition: 'p2' })),
};

/** Each write quorum with as many failing replicas as it bears, and with one more, and the repair afterwards. */
export function quorumExercises(random: Random): readonly Exercise[] {
  return quorums.flatMap((writeQuorum) =>
    Object.entries(failures).flatMap(([failure, failing]) => {
      const backends = backendsOf(3 + random.below(3));
      const all = namesOf(backends);
      const borne = { MAJORITY: Math.ceil(all.length / 2) - 1, ONE: all.length - 1 }[writeQuorum] ?? 0;
      return [borne, borne + 1]
        .filter((count) => count > 0 && count < all.length)
        .map(
          (count): Exercise => ({
            id: `quorum-${writeQuorum}-${count === borne ? 'enough' : 'too-many'}-${failure}`
              .toLowerCase()
              .replace('enough', 'some'),
            title: `a load under ${writeQuorum} while ${count} of ${all.length} replicas ${failure.replaceAll('-', ' ')}`,
            ...{ suite: 'replication', clauses: ['R03', 'R05', 'R13', 'R14'], backends, writeQuorums: [writeQuorum] },
            commands: [
              ...[create(all.length, { writeQuorum }), load(1), ...failing(all.slice(-count))],
              ...[load(2), ...queries(all.length), ...recovery([]), load(3), query],
            ],
          }),
        );
    }),
  );
}

/** Each write quorum with each number of replicas, of which one after the other fails. A system needs no clock and no repair for these. */
export function countingExercises(): readonly Exercise[] {
  const faults = {
    'fail-to-write': (backend: string) => switched('failWrites', [backend]),
    crash: (backend: string) => [crash(backend)],
  };
  return quorums.flatMap((writeQuorum) =>
    Object.entries(faults).flatMap(([fault, failing]) =>
      [2, 3, 4, 5].map((replicas): Exercise => {
        const backends = backendsOf(replicas);
        const losses = namesOf(backends).flatMap((backend, nth) => [...failing(backend), load(nth + 2), query]);
        return {
          id: `quorum-${writeQuorum}-of-${replicas}-that-${fault}`.toLowerCase(),
          title: `loads under ${writeQuorum} while ${replicas} replicas ${fault.replaceAll('-', ' ')}, one after the other`,
          ...{ suite: 'replication', clauses: ['R03', 'R05', 'R13'], backends, writeQuorums: [writeQuorum] },
          commands: [create(replicas, { writeQuorum }), load(1), ...losses],
        };
      }),
    ),
  );
}

/** Each change of the write quorum, which must outlive the leader. */
export function alterExercises(): readonly Exercise[] {
  const failingLoads = (first: number): readonly Command[] => [
    ...[...switched('failWrites', ['b3']), load(first), ...switched('failWrites', ['b2']), load(first + 1)],
    ...recovery([]),
  ];
  return quorums.flatMap((from) =>
    quorums
      .filter((to) => to !== from)
      .map(
        (to): Exercise => ({
          id: `quorum-${from}-becomes-${to}`.toLowerCase(),
          title: `the write quorum is changed from ${from} to ${to}, and then the leader changes`,
          ...{ suite: 'operations', clauses: ['R03', 'R04', 'R22'], backends: backendsOf(3), writeQuorums: [from, to] },
          commands: [
            ...[create(3, { writeQuorum: from }), { do: 'alterWriteQuorum', table, writeQuorum: to } as const],
            ...[...failingLoads(1), changeLeader, ...failingLoads(3)],
          ],
        }),
      ),
  );
}
