import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { at } from '../../model/util/vector.ts';
import type { Observation } from '../adapter.ts';
import { Observer } from './observing.ts';
import { wireObservation } from './wireObservation.ts';
import type { WireReplica, WireTable } from './wireTypes.ts';

const usual: WireReplica = {
  ReplicaId: '1',
  BackendId: '1',
  Version: 1,
  LastFailedVersion: -1,
  LastSuccessVersion: 1,
  IsBad: false,
  State: 'NORMAL',
  Status: 'OK',
};

/** Mostly nothing differs from the look before, and otherwise one thing. */
const rarely = <T>(normal: T, ...others: readonly T[]): fc.Arbitrary<T> =>
  fc.oneof({ weight: 5, arbitrary: fc.constant(normal) }, { weight: 1, arbitrary: fc.constantFrom(...others) });

const changes: readonly Partial<WireReplica>[] = [
  { ReplicaId: '2' },
  { BackendId: '2' },
  { Version: 2 },
  { LastFailedVersion: 2 },
  { LastSuccessVersion: 2 },
  { IsBad: true },
  { State: 'CLONE' },
  { Status: 'DEAD' },
];

const partitionOf = (id: string) =>
  fc.record({
    name: rarely(`p${id}`, 'renamed'),
    visibleVersion: rarely(1, 2),
    replicationNum: rarely(1, 2),
    tablets: rarely([usual], [], ...changes.map((change) => [{ ...usual, ...change }])).map((replicas) => [
      { id, replicas },
    ]),
  });

const tableOf = (id: number): fc.Arbitrary<WireTable> =>
  fc.record({
    name: rarely(`t${id}`, `renamed${id}`),
    replicationNum: rarely(1, 2),
    writeQuorum: rarely('ALL', 'ONE'),
    medium: fc.constant('HDD' as const),
    altering: rarely(false, true),
    partitions: fc.tuple(partitionOf(`${id}1`), partitionOf(`${id}2`)),
  });

/** The tables at each look: the first is dropped, the third comes, and the two that are left change places. */
const looks = fc.tuple(
  ...[[1], [1, 2], [1, 2], [2], [2, 3], [2, 3], [3, 2]].map((ids) => fc.tuple(...ids.map(tableOf))),
);

test('each observation has the tables that were shown, and calls just those tablets touched that differ', async () => {
  await fc.assert(
    fc.property(looks, (sequence) => {
      const observer = new Observer();
      const lists = { backends: [], pending: [], running: [], history: [], scheduled: [], slots: [] };
      let before: Observation | undefined;
      for (const tables of sequence) {
        const taken = observer.take({ nowMs: 0, tables, ...lists });
        if ('nonsense' in taken) throw new Error(taken.nonsense);
        const { tablets, touched, indices } = taken.observation;
        const all = [...indices.values()];
        expect(wireObservation(taken.observation, []).tables).toEqual(tables);
        expect(all.flatMap((index) => at(tablets, index)?.table ?? []).sort()).toEqual(
          tables.flatMap(({ name }) => [name, name]).sort(),
        );
        expect(touched).toEqual(
          all.filter((index) => !isDeepStrictEqual(at(tablets, index), before && at(before.tablets, index))),
        );
        before = taken.observation;
      }
    }),
    { numRuns: 40 },
  );
});
