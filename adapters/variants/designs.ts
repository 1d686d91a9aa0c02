import type { SoundVariant } from './variant.ts';

/** Systems that declare a design other than that of StarRocks, and keep it. */
export const designVariants: readonly SoundVariant[] = [
  {
    name: 'only-majority',
    clauses: ['R03', 'R04'],
    story: 'Every table has the write quorum MAJORITY, and any other is refused.',
    design: { writeQuorums: ['MAJORITY'] },
  },
  {
    name: 'only-one',
    clauses: ['R03', 'R04'],
    story: 'Every table has the write quorum ONE, and any other is refused.',
    design: { writeQuorums: ['ONE'] },
  },
  {
    name: 'only-all',
    clauses: ['R03', 'R04'],
    story: 'Every table has the write quorum ALL, and any other is refused.',
    design: { writeQuorums: ['ALL'] },
  },
  {
    name: 'majority-or-all',
    clauses: ['R03', 'R04'],
    story: 'The write quorum ONE is refused.',
    design: { writeQuorums: ['MAJORITY', 'ALL'] },
  },
  {
    name: 'reads-need-a-majority',
    clauses: ['R12'],
    story: 'A query is refused unless a majority of the replicas of each tablet is up.',
    design: { reads: 'quorum' },
  },
  {
    name: 'three-snapshots-kept',
    clauses: ['S06'],
    story: 'The newest three snapshots stay.',
    design: { keep: 3 },
  },
  {
    name: 'slots-in-turn',
    clauses: ['R29'],
    story: 'A repair holds the slot of the older backend while it waits for that of the newer one.',
    design: { slots: 'in turn' },
  },
  {
    name: 'slots-in-reverse-turn',
    clauses: ['R29'],
    story: 'A repair holds the slot of the newer backend while it waits for that of the older one.',
    design: { slots: 'in turn' },
    rules: { firstSlot: (source, destination) => (source.backendId > destination.backendId ? source : destination) },
  },
  {
    name: 'one-replica-group',
    clauses: ['R01', 'R03'],
    story: 'There is a single replica group, which reads and writes with a majority.',
    design: { groups: 'one', writeQuorums: ['MAJORITY'], reads: 'quorum' },
  },
];
