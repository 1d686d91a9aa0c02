/**
 * Defines replicated stores, in which every node holds each item or its share of it, as one of the three kinds of
 * system that the kit tests. The definition ties together the members that a driver must have, the steps, the faults,
 * the scenarios and the checks.
 */

import { seconds } from '../history/run.ts';
import { adviceFor } from '../scenarios/advice.ts';
import { offeredBy } from '../scenarios/faultSelection.ts';
import type { Kind } from '../scenarios/kind.ts';
import { targets } from './checks/hits.ts';
import { checks } from './checks/index.ts';
import type { Replicated } from './driver/store.ts';
import type { Fault } from './faults/fault.ts';
import { faults } from './faults/index.ts';
import { faultIn } from './faults/steps.ts';
import type { ReplicatedGoal } from './goals/shorthands.ts';
import type { ReplicatedStep } from './goals/step.ts';
import { gridGoals, targetsOf } from './grid.ts';
import { dispensableOnStores, notTriedOn, storeMembers } from './members.ts';
import { ReplicatedSession } from './session.ts';
import { isDynamic, longestOutageMs } from './state/quorum.ts';
import { describeStep, lacking, simplerSteps, stepSchema } from './steps.ts';
import { swarm } from './swarm.ts';

/** Each fault's first goal, then those of the checks, then the faults' others, and last the grid. */
function goals(driver: Replicated, ofChecks: readonly ReplicatedGoal[]): readonly ReplicatedGoal[] {
  const offered = offeredBy(driver, faults);
  const ofFaults = offered.map((fault) => fault.replicatedGoals?.(driver) ?? []);
  const firsts = ofFaults.flatMap((own) => own.slice(0, 1));
  return [...firsts, ...ofChecks, ...ofFaults.flatMap((own) => own.slice(1)), ...gridGoals(offered, driver)];
}

function notTried(driver: Replicated): readonly string[] {
  const hasFailover = driver.fixedLeader === undefined;
  return [
    `waiting longer than ${seconds(longestOutageMs(driver))} for writes without a quorum (raise writeTimeoutMs)`,
    `demanding writes and reads beside a full disk or a damaged file${hasFailover ? ', or in a bridged or one-way partition' : ''}`,
    'demanding that writes fail while the disks of a majority are full, since a store may have set space aside',
    ...(hasFailover
      ? ['judging a stall beside one frozen or cut-off node that does not come again with another node']
      : ['whether a follower keeps its copy through a crash or a power loss, since the fixed leader refills it']),
    ...(driver.compact ? [] : [`catching up after the log was discarded (${adviceFor(['compact'], driver)})`]),
    ...(driver.dynamicQuorum === undefined && isDynamic(driver)
      ? ['demanding writes before all nodes are back from a lost quorum (declare dynamicQuorum: false)']
      : []),
    ...notTriedOn(driver),
  ];
}

/** Stores in which each node holds everything, or its share of each item: write quorum and clones. */
export const replicated: Kind<Replicated, ReplicatedStep> = {
  name: 'replicated',
  marker: 'quorum',
  // Each failure costs a new cluster and a long wait for what is missing, and cannot change the verdict any more.
  afterViolationMs: 270_000,
  members: {
    ...storeMembers,
    quorum: 'count',
    dynamicQuorum: 'boolean?',
    clusterSizes: 'counts?',
    fixedLeader: 'string?',
    staleReads: 'boolean?',
    lazyRepair: 'boolean?',
    writeTimeoutMs: 'count?',
    leader: 'function?',
    restoreQuorum: 'function?',
    compact: 'function?',
    fullCopies: 'function?',
  },
  dispensable: [...dispensableOnStores, 'leader', 'compact', 'fullCopies'],
  checks,
  mainSubject: 'quorum',
  stepSchema,
  problems: ({ nodes, quorum, fixedLeader, leader }) => [
    ...(quorum > nodes.length ? [`quorum is ${quorum}, but there are only ${nodes.length} nodes`] : []),
    ...(fixedLeader === undefined || nodes.includes(fixedLeader) ? [] : ['fixedLeader must be one of the nodes']),
    ...(fixedLeader !== undefined && leader !== undefined ? ['give fixedLeader or leader(), not both'] : []),
  ],
  goals,
  faults,
  faultOf: (steps) => (steps.some((step) => step.do === 'replace') ? 'empty disk' : (faultIn(steps)?.name ?? '')),
  targetsOf: (fault: Fault, driver) => targetsOf(fault, driver).map((target) => targets[target]),
  notTried,
  swarm,
  maxSteps: 10,
  simpler: simplerSteps,
  lacking,
  describe: (step) => describeStep(step),
  attach: (driver, run) => new ReplicatedSession(driver, run),
};
