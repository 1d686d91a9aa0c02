/**
 * Defines sharded stores, in which each shard has replicas on some of the nodes, as one of the three kinds of system
 * that the kit tests. The definition ties together the members that a driver must have, the steps, the faults, the
 * scenarios and the checks.
 */

import type { Kind } from '../scenarios/kind.ts';
import { targets, targetsIn } from './checks/hits.ts';
import { checks } from './checks/placement/index.ts';
import type { Sharded } from './driver/sharded.ts';
import type { Fault } from './faults/fault.ts';
import { faultIn } from './faults/steps.ts';
import type { ShardStep } from './goals/shardStep.ts';
import { dispensableOnStores, notTriedOn, storeMembers } from './members.ts';
import { gridGoals, lostDiskGoals } from './shardedGrid.ts';
import { ShardSession } from './shardedSession.ts';
import { describeStep, faultsOf, lacking, machineFaults, randomScenario, stepSchema } from './shardedSteps.ts';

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
  dispensable: [...dispensableOnStores, 'copies', 'throttle', 'addNode'],
  checks,
  mainSubject: 'clones',
  stepSchema,
  problems,
  lacking,
  runs: 2,
  maxSteps: 6,
  goals(driver, ofChecks) {
    const offered = faultsOf(driver);
    return [
      ...ofChecks,
      ...offered.flatMap((fault) => fault.shardedGoals?.(driver) ?? []),
      ...gridGoals(offered, driver),
      ...lostDiskGoals(driver),
    ];
  },
  faults: machineFaults,
  faultOf: (steps) => faultIn(steps)?.name ?? (steps.some((step) => step.do === 'lose') ? 'empty disk' : 'crash'),
  targetsOf: (fault: Fault, { nodes }) => targetsIn(fault, nodes.length, false).map((target) => targets[target]),
  notTried: (driver) => [
    'frozen nodes, and the loss of two disks at once',
    'demanding writes and reads during a fault',
    ...notTriedOn(driver),
  ],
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
