import type { Replicated } from '../driver.ts';
import { faults } from '../faults/index.ts';
import type { Kind } from '../kind.ts';
import { notTriedOn, storeMembers } from '../store/kind.ts';
import { bugsOf } from './bugs.ts';
import { checkersOf } from './checkers/index.ts';
import { isDynamic } from './quorum.ts';
import { ReplicatedSession } from './session.ts';
import { describeStep, lacking, type ReplicatedStep, simplerSteps, stepSchema } from './steps.ts';
import { swarm } from './swarm.ts';

/** Stores in which each node holds everything: write quorum and clones. */
export const replicated: Kind<Replicated, ReplicatedStep> = {
  name: 'replicated',
  marker: 'quorum',
  members: {
    ...storeMembers,
    quorum: 'count',
    dynamicQuorum: 'boolean?',
    clusterSizes: 'counts?',
    fixedLeader: 'string?',
    staleReads: 'boolean?',
    writeTimeoutMs: 'count?',
    leader: 'function?',
    restoreQuorum: 'function?',
    compact: 'function?',
    fullCopies: 'function?',
  },
  properties: [
    { id: 'WQ-3', subjects: ['quorum'], title: 'an acknowledged write is on a quorum of nodes' },
    { id: 'WQ-6', subjects: ['quorum'], title: 'a read returns no failed write, and nothing that nobody wrote' },
    { id: 'WQ-12', subjects: ['quorum'], title: 'writes succeed while a quorum of nodes runs' },
    { id: 'WQ-13', subjects: ['quorum'], title: 'no write is acknowledged while fewer nodes than the quorum run' },
    { id: 'DU-1', subjects: ['quorum', 'clones'], title: 'a read returns every write acknowledged before it' },
    { id: 'CL-1', subjects: ['clones'], title: 'a short outage needs no full copy' },
    { id: 'CL-4', subjects: ['clones'], title: 'once they have caught up, all nodes hold the same' },
    { id: 'SC-11', subjects: ['clones'], title: 'a node with an empty disk gets a complete copy' },
    { id: 'SC-24', subjects: ['clones'], title: 'once faults are over, every node catches up' },
  ],
  stepSchema,
  problems: ({ nodes, quorum, fixedLeader, leader }) => [
    ...(quorum > nodes.length ? [`quorum is ${quorum}, but there are only ${nodes.length} nodes`] : []),
    ...(fixedLeader === undefined || nodes.includes(fixedLeader) ? [] : ['fixedLeader must be one of the nodes']),
    ...(fixedLeader !== undefined && leader !== undefined ? ['give fixedLeader or leader(), not both'] : []),
  ],
  bugs: bugsOf,
  faults,
  checkers: checkersOf,
  notTried: (driver) => [
    ...(driver.compact ? [] : ['catching up after the log was discarded (add compact to the driver)']),
    ...(driver.dynamicQuorum === undefined && isDynamic(driver)
      ? ['demanding writes before all nodes are back from a lost quorum (declare dynamicQuorum: false)']
      : []),
    ...notTriedOn(driver),
  ],
  swarm,
  maxSteps: 10,
  simpler: simplerSteps,
  lacking,
  describe: (step) => describeStep(step),
  attach: (driver, run) => new ReplicatedSession(driver, run),
};
