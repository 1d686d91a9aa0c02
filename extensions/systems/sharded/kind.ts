import type { Kind } from '../kind.ts';
import { notTriedOn, storeMembers } from '../store/kind.ts';
import { bugsOf } from './bugs.ts';
import { checkersOf } from './checkers/index.ts';
import type { Sharded } from './driver.ts';
import { ShardSession } from './session.ts';
import { describeStep, lacking, machineFaults, randomScenario, type ShardStep, stepSchema } from './steps.ts';

/** Sharded stores, checked by their placement and by the copies under way. */
export const sharded: Kind<Sharded, ShardStep> = {
  name: 'sharded',
  marker: 'placement',
  members: {
    ...storeMembers,
    replicas: 'count',
    limits: 'object?',
    spread: 'count?',
    staleReads: 'boolean?',
    placement: 'function',
    copies: 'function?',
    throttle: 'function?',
    forget: 'function?',
    addNode: 'function?',
  },
  properties: [
    { id: 'DU-1', title: 'every read has all writes that were acknowledged before it', subjects: ['clones'] },
    { id: 'WQ-6', title: 'a read returns no failed write, and nothing that nobody wrote', subjects: ['clones'] },
    {
      id: 'CL-1',
      title: 'after a short outage a replica receives only the writes that it missed',
      subjects: ['clones'],
    },
    {
      id: 'SC-11',
      title: 'the replicas of a lost node are rebuilt on nodes that lack the shard',
      subjects: ['clones'],
    },
    {
      id: 'SC-24',
      title: 'once faults are over, every shard has all its replicas with all writes',
      subjects: ['clones'],
    },
    { id: 'SL-1', title: 'no node sends or receives more copies at once than its limit', subjects: ['slots'] },
    { id: 'SL-4', title: 'copies resume after a crash has interrupted them', subjects: ['slots'] },
    { id: 'LB-8', title: 'a move removes the old replica only when the new one is complete', subjects: ['balancing'] },
    { id: 'LB-10', title: 'replicas move until they are evenly spread', subjects: ['balancing'] },
    { id: 'LB-14', title: 'no replica moves to a node that has the same shard', subjects: ['balancing'] },
  ],
  stepSchema,
  problems,
  lacking,
  runs: 2,
  maxSteps: 6,
  bugs: bugsOf,
  faults: machineFaults,
  checkers: checkersOf,
  notTried: (driver) => ['frozen nodes, and the loss of two disks at once', ...notTriedOn(driver)],
  swarm: randomScenario,
  describe: (step) => describeStep(step),
  attach: (driver, run) => new ShardSession(driver, run),
};

function problems({ nodes, replicas, limits = {} }: Sharded): readonly string[] {
  const hasLimits = Object.entries(limits).every(
    ([end, limit]) => ['incoming', 'outgoing'].includes(end) && Number.isInteger(limit) && limit > 0,
  );
  return [
    ...(replicas > nodes.length ? [`replicas is ${replicas}, but there are only ${nodes.length} nodes`] : []),
    ...(hasLimits ? [] : ['limits may have only incoming and outgoing, as whole numbers from 1']),
  ];
}
