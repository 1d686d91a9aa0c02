/**
 * Defines the schema and the wording of the steps in a scenario for a replicated store. It also says what a driver
 * lacks to take a step, and which simpler steps to try when a failed scenario is shrunk.
 */

import {
  between,
  type Cases,
  flag,
  listOf,
  matching,
  optional,
  type SchemaOf,
  unionOf,
} from '../../../model/util/schema.ts';
import { lackingFor } from '../scenarios/faultSelection.ts';
import type { Replicated } from './driver/store.ts';
import { faults } from './faults/index.ts';
import { actionOf, faultCases } from './faults/steps.ts';
import { placesOf } from './goals/goals.ts';
import { rolesOf } from './goals/shorthands.ts';
import { LONGEST_WAIT_MS, type NodeRef, type OwnStep, type ReplicatedStep } from './goals/step.ts';

const movingRoles = new Map([
  ['newLeader', 'the node that leads next'],
  ['lastStarted', 'the node that was started last'],
]);
const node = matching(`^(leader|(follower|node)[1-9][0-9]?|${[...movingRoles.keys()].join('|')})$`);

const ownCases: Cases<OwnStep, 'do'> = {
  write: [
    'Writes until one write is acknowledged, and under a fault then reads. Without a quorum it tries each only briefly.',
    { patient: optional('Without a quorum, keeps writing and waits for the answers.', flag) },
  ],
  read: ['Reads as the application does.', { patient: optional('First waits for a stale node to answer.', flag) }],
  startWriters: ['Starts writers and readers, which go on at full speed until the scenario ends.', {}],
  wait: ['Lets time pass.', { ms: between(0, LONGEST_WAIT_MS) }],
  heal: ['Ends all faults, waits until every node has caught up, and checks the data.', {}],
  replace: ['Ends all faults, gives a follower an empty disk, and waits until it has caught up.', { node }],
  countCopies: ['Looks for the acknowledged writes, but for the last one, on the running nodes.', {}],
  compact: ['Lets the system discard its log, if it takes writes and at most one node is stopped.', {}],
};

/** The schema of a step in a fixture. */
export const stepSchema: SchemaOf<ReplicatedStep> = unionOf('do', [
  ...Object.entries(ownCases),
  ...faultCases(faults, listOf(node, 100, 1)),
]);

/** A role in words. */
export function wordsFor(ref: NodeRef): string {
  return movingRoles.get(ref) ?? ref;
}

/** The step in words. */
export function describeStep(step: ReplicatedStep, nameOf = wordsFor): string {
  if ('nodes' in step) return actionOf(step).describe(step.nodes.map(nameOf).join(', '), step);
  switch (step.do) {
    case 'write':
      return step.patient ? 'write, and wait for the answer' : 'write';
    case 'read':
      return step.patient ? 'read once a stale node answers' : 'read';
    case 'startWriters':
      return 'start concurrent writers';
    case 'wait':
      return `wait ${step.ms} ms`;
    case 'heal':
      return 'end all faults, and check';
    case 'replace':
      return `give ${nameOf(step.node)} an empty disk`;
    case 'countCopies':
      return 'count the copies of the acknowledged writes';
    case 'compact':
      return 'discard the old log';
  }
}

/** What a driver lacks to take a step of a fixture. */
export function lacking(step: ReplicatedStep, driver: Replicated): readonly string[] {
  const known = [...rolesOf(driver), ...placesOf(driver), ...movingRoles.keys()];
  const named = 'nodes' in step ? step.nodes : 'node' in step ? [step.node] : [];
  const own = (['replace', 'compact'] as const).filter((each) => each === step.do && !driver[each]);
  const methods = 'nodes' in step && actionOf(step).weight > 0 ? lackingFor(actionOf(step).fault, driver) : own;
  return [...named.filter((each) => !known.includes(each)), ...methods];
}

/** The same fault on fewer nodes. */
export function simplerSteps(step: ReplicatedStep): readonly ReplicatedStep[] {
  if (!('nodes' in step) || step.nodes.length === 1) return [];
  return step.nodes.map((_, nth) => ({ ...step, nodes: step.nodes.toSpliced(nth, 1) }));
}
