import { nearestQuorum } from '../../model/design.ts';
import { majorityOf } from '../../model/replication/decisions/quorum.ts';
import { referenceSnapshotRules as reference } from '../../model/snapshot/rules.ts';
import { keptFinished } from '../../model/snapshot/shownRules.ts';
import { type Mutant, withFault, withSnapshotFault } from './mutant.ts';

const majority = { writeQuorums: ['MAJORITY'] } as const;
const group = { ...majority, reads: 'quorum', groups: 'one' } as const;

/** Systems that declare a design other than that of StarRocks, and break it. */
export const designMutants: readonly Mutant[] = [
  {
    name: 'lacking-quorum-replaced',
    clauses: ['R04'],
    expected: ['WQ-14'],
    story: 'A system that has only MAJORITY accepts ALL, and silently gives the table MAJORITY.',
    design: majority,
    rules: withFault({ grantedQuorum: (wanted, designed) => nearestQuorum(designed, wanted) }),
  },
  {
    name: 'only-majority-needs-all',
    clauses: ['R03', 'R13'],
    expected: ['WQ-12'],
    story: 'A system that has only MAJORITY begins no load while a replica is down.',
    design: majority,
    rules: withFault({ admitsLoad: (targets, _, replicationNum) => targets >= replicationNum }),
  },
  {
    name: 'only-one-needs-a-majority',
    clauses: ['R03', 'R13'],
    expected: ['WQ-12'],
    story: 'A system that has only ONE begins no load without a majority.',
    design: { writeQuorums: ['ONE'] },
    rules: withFault({ admitsLoad: (targets, _, replicationNum) => targets >= majorityOf(replicationNum) }),
  },
  {
    name: 'only-all-takes-a-majority',
    clauses: ['R03'],
    expected: ['WQ-3', 'WQ-13'],
    story: 'A system that has only ALL acknowledges a load that a majority has stored.',
    design: { writeQuorums: ['ALL'] },
    rules: withFault({ quorumSize: (replicationNum) => majorityOf(replicationNum) }),
  },
  {
    name: 'minority-answers-reads',
    clauses: ['R12'],
    expected: ['DU-1'],
    story: 'Reads are said to need a majority, but any complete replica answers.',
    design: { reads: 'quorum' },
    rules: withFault({ admitsRead: () => true }),
  },
  {
    name: 'half-answers-reads',
    clauses: ['R12'],
    expected: ['DU-1'],
    story: 'Half of an even number of replicas counts as the majority for a read.',
    design: { reads: 'quorum' },
    rules: withFault({ admitsRead: (answering, replicationNum) => 2 * answering >= replicationNum }),
  },
  {
    name: 'reads-need-all',
    clauses: ['R12'],
    expected: ['DU-1'],
    story: 'Reads are said to need a majority, but fail when any replica is down.',
    design: { reads: 'quorum' },
    rules: withFault({ admitsRead: (answering, replicationNum) => answering >= replicationNum }),
  },
  {
    name: 'one-snapshot-too-few',
    clauses: ['S06'],
    expected: ['SN-2'],
    story: 'Of the three snapshots that are to stay, only two do.',
    design: { keep: 3 },
    ...withSnapshotFault({ expires: (facts) => reference.expires({ ...facts, most: facts.most - 1 }) }),
  },
  {
    name: 'one-snapshot-too-many',
    clauses: ['S06'],
    expected: ['SN-4'],
    story: 'Four snapshots stay where three are to.',
    design: { keep: 3 },
    ...withSnapshotFault({ expires: (facts) => reference.expires({ ...facts, most: facts.most + 1 }) }),
  },
  {
    name: 'oldest-snapshots-kept',
    clauses: ['S06'],
    expected: ['SJ-10'],
    story: 'Beside the newest snapshot, the oldest ones stay and not the latest.',
    design: { keep: 3 },
    ...withSnapshotFault({ expires: (facts) => reference.expires({ ...facts, others: facts.others.toReversed() }) }),
  },
  {
    name: 'only-newest-of-kept-listed',
    clauses: ['S06', 'S08'],
    expected: ['SN-6'],
    story: 'Three snapshots stay, but the view lists only the newest.',
    design: { keep: 3 },
    ...withSnapshotFault({ listedSnapshots: ({ jobs }, profile) => keptFinished(jobs, profile).slice(-1) }),
  },
  {
    name: 'data-of-older-kept-collected',
    clauses: ['S11'],
    expected: ['SN-19'],
    story: 'Three snapshots stay, but garbage collection spares only what the newest needs.',
    design: { keep: 3 },
    ...withSnapshotFault({
      safeDeletionTime: (manager, profile) => reference.safeDeletionTime(manager, { ...profile, design: {} }),
    }),
  },
  {
    name: 'source-slot-first',
    clauses: ['R29'],
    expected: ['SL-4'],
    story:
      "Each repair takes its source's slot and waits for its destination's, so repairs in opposite directions deadlock.",
    design: { slots: 'in turn' },
    rules: withFault({ firstSlot: (source) => source }),
  },
  {
    name: 'slot-in-turn-kept-on-timeout',
    clauses: ['R29'],
    expected: ['SL-2', 'SL-4'],
    story: 'Slots are taken in turn, and a clone that times out does not give its own back.',
    design: { slots: 'in turn' },
    rules: withFault({ releasesSlots: (ended) => ended !== 'TIMEOUT' }),
  },
  {
    name: 'half-of-a-group-commits',
    clauses: ['R03'],
    expected: ['WQ-3', 'WQ-13'],
    story: 'Half of a replica group with an even number of members commits a write.',
    design: group,
    rules: withFault({ quorumSize: (replicationNum) => Math.ceil(replicationNum / 2) }),
  },
  {
    name: 'lagging-member-read',
    clauses: ['R12'],
    expected: ['DU-1'],
    story: 'A replica group answers a read from any living member, even one that has missed writes.',
    design: group,
    rules: withFault({ isReadable: (replica, isAlive) => isAlive && replica.state === 'NORMAL' }),
  },
];
