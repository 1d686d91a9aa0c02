import { referenceRules as reference } from '../../model/replication/rules.ts';
import { type Mutant, withFault } from './mutant.ts';

/** Load statistics and slots that do not follow the cluster (R25, R26, R30). */
export const statisticsMutants: readonly Mutant[] = [
  {
    name: 'dropped-backend-stays-in-statistics',
    clauses: ['R25'],
    expected: ['LB-17'],
    story: 'The load statistics keep the row of a backend that was dropped.',
    rules: withFault({
      backendsCounted: (backends, before) => [
        ...backends,
        ...before.filter(({ id }) => !backends.some((backend) => backend.id === id)),
      ],
    }),
  },
  {
    name: 'added-backend-not-in-statistics',
    clauses: ['R23', 'R25'],
    expected: ['LB-17'],
    story: 'A backend that is added never enters the load statistics, so nothing moves to it.',
    rules: withFault({
      backendsCounted: (backends, before) => backends.filter(({ id }) => before.some((backend) => backend.id === id)),
    }),
  },
  {
    name: 'dead-backend-available-in-statistics',
    clauses: ['R25'],
    expected: ['LB-17'],
    story: 'The load statistics call a dead backend available.',
    rules: withFault({ backendsCounted: (backends) => backends.map((backend) => ({ ...backend, alive: true })) }),
  },
  {
    name: 'other-files-not-counted',
    clauses: ['R25', 'R26'],
    expected: ['LB-23'],
    story: 'The load statistics take all of a disk for free that no tablet uses, whatever else fills it.',
    source: 'https://github.com/apache/doris/issues/9704',
    rules: withFault({
      backendsCounted: (backends) =>
        backends.map((backend) => ({ ...backend, disks: backend.disks.map((disk) => ({ ...disk, usedBytes: 0 })) })),
    }),
  },
  {
    name: 'shown-score-without-replicas',
    clauses: ['R25'],
    expected: ['LB-6'],
    story: 'The load score leaves the number of replicas out.',
    rules: withFault({ loadScore: (facts, ...rest) => reference.loadScore({ ...facts, replicas: 0 }, ...rest) }),
  },
  {
    name: 'shown-score-without-disks',
    clauses: ['R25'],
    expected: ['LB-6'],
    story: 'The load score leaves the use of disks out.',
    rules: withFault({
      loadScore: (facts, averages, highWater) => reference.loadScore(facts, { ...averages, usedShare: 0 }, highWater),
    }),
  },
  {
    name: 'average-of-replicas-too-low',
    clauses: ['R25'],
    expected: ['LB-24'],
    story: 'The load score goes by an average number of replicas that is a fifth too low.',
    rules: withFault({
      loadScore: (facts, averages, highWater) =>
        reference.loadScore(facts, { ...averages, replicas: 0.8 * averages.replicas }, highWater),
    }),
  },
  {
    name: 'high-water-change-ignored',
    clauses: ['R26'],
    expected: ['LB-20'],
    story: 'Load scores go by a high water mark of 75 %, whatever is configured.',
    rules: withFault({ loadScore: (facts, averages) => reference.loadScore(facts, averages, 0.75) }),
  },
  {
    name: 'busy-path-keeps-old-total',
    clauses: ['R30'],
    expected: ['SL-7'],
    story: 'A new number of slots reaches only the paths on which no clone runs.',
    rules: withFault({
      setSlots: (pool, previous, next) =>
        new Map([
          ...reference.setSlots(pool, previous, next),
          ...[...pool].filter(([, { total, available }]) => available < total),
        ]),
    }),
  },
  {
    name: 'slot-change-forgets-running-clones',
    clauses: ['R29', 'R30'],
    expected: ['SL-2', 'SL-3'],
    story: 'A new number of slots makes all of them free, although clones run.',
    rules: withFault({
      setSlots: (pool, _previous, next) =>
        new Map([...pool.keys()].map((path) => [path, { total: next, available: next }])),
    }),
  },
  {
    name: 'new-path-gets-default-slots',
    clauses: ['R30'],
    expected: ['SL-7'],
    story: 'The paths of a new backend get two slots, whatever is configured.',
    rules: withFault({ slotsOfNewPath: () => ({ total: 2, available: 2 }) }),
  },
  {
    name: 'moves-yield-to-repairs',
    clauses: ['R31'],
    expected: ['SL-9'],
    story: 'Moves have slots of their own, but none is tried while repairs have all of theirs.',
    rules: withFault({ movesYieldToRepairs: () => true }),
  },
  {
    name: 'busy-disk-changes-medium',
    clauses: ['R24'],
    expected: ['LB-15'],
    story: 'A move whose disk has no free slot goes to a disk of another medium instead of waiting.',
    rules: withFault({ evadesBusyDisk: () => true }),
  },
  {
    name: 'moves-end-on-hdd',
    clauses: ['R24'],
    expected: ['LB-15'],
    story: 'A move takes an HDD of its destination, also for a replica that lies on an SSD.',
    rules: withFault({ mediumOfMove: () => 'HDD' }),
  },
];
