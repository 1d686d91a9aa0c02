/**
 * Defines stores as a kind of system. A plain store has nodes, writes and reads. A quorum or a placement adds members
 * and checks to it. The steps, the faults and the session are the same for all.
 */

import type { SubjectName } from '../../../model/subjects.ts';
import { durations } from '../../host/durations.ts';
import { harshnesses } from '../history/checker.ts';
import type { Kind } from '../scenarios/kind.ts';
import { targets } from './checks/hits.ts';
import { placementAndQuorumChecks, placementChecks, plainChecks, quorumChecks } from './checks/index.ts';
import { operationTitles } from './checks/pairs.ts';
import type { Sharded } from './driver/sharded.ts';
import type { Replicated, Store } from './driver/store.ts';
import { RESTART_NEW } from './faults/crash.ts';
import type { Fault } from './faults/fault.ts';
import { faults, faultsFor } from './faults/index.ts';
import { blameFor, faultIn } from './faults/steps.ts';
import { fixedScenarios } from './fixedScenarios.ts';
import { repertoires } from './generator/repertoire.ts';
import type { StoreCheck } from './goals/shorthands.ts';
import type { StoreStep } from './goals/step.ts';
import { targetsOf } from './grid.ts';
import { likenessOf } from './likeness.ts';
import {
  dispensable,
  forgottenMethods,
  isOwnMethod,
  placementMembers,
  problemsOf,
  quorumMembers,
  storeMembers,
} from './members.ts';
import { harshnessOf, milder } from './milder.ts';
import { notTried } from './notTried.ts';
import { procedureGoals } from './procedures/scenarios.ts';
import { rehearses } from './procedures/steps.ts';
import { StoreSession } from './session.ts';
import { describeStep, lacking, simplerSteps, stepSchema } from './steps.ts';

/** The checks that all stores share count for the subject `quorum`, which a store without one must not be said to pass. */
function countedFor<Driver extends Store>(subjects: readonly SubjectName[], checks: readonly StoreCheck<Driver>[]) {
  return checks.map((check) => ({
    ...check,
    properties: check.properties.map((each) => (each.subjects.includes('quorum') ? { ...each, subjects } : each)),
  }));
}

function faultOf(steps: readonly StoreStep[]): string {
  // Each scenario of a procedure stands for itself, so that all of them run before the second one of any fault.
  if (rehearses(steps)) return JSON.stringify(steps);
  if (harshnessOf(steps) === harshnesses.none) return 'none';
  const has = (name: string): boolean => steps.some((step) => step.do === name);
  return has('replace') ? 'empty disk' : (faultIn(steps)?.name ?? (has('lose') ? 'empty disk' : 'crash'));
}

const titles = new Map([
  ...Object.entries(operationTitles),
  ...faults.map(({ name, title = `a ${name}` }) => [name, title] as const),
]);

/** Its scenarios can be played on every store. */
export const plain = {
  name: 'store',
  markers: ['nodes', 'write'],
  members: storeMembers,
  checks: countedFor([], plainChecks),
  mainSubject: 'quorum',
  faults: faultsFor(false),
  afterViolationMs: durations.runner.afterViolationMs,
  generatedShare: 0.25,
  dispensable,
  isOwnMethod,
  forgottenMethods,
  promisedFaults: ({ budget = {} }) => Object.keys(budget),
  problems: problemsOf,
  goals: (driver, ofChecks, excusesLosses) => [
    ...procedureGoals(driver),
    ...fixedScenarios(driver, ofChecks, excusesLosses),
  ],
  needsFresh: (steps) => rehearses(steps) || steps[0]?.do === RESTART_NEW,
  faultOf,
  targetsOf: (fault: Fault, driver) => targetsOf(fault, driver).map((target) => targets[target]),
  notTried,
  stepSchema,
  titles,
  repertoires,
  simpler: simplerSteps,
  harshnessOf,
  milder,
  likenessOf,
  blameFor,
  lacking,
  describe: (step) => describeStep(step),
  attach: (driver, run) => new StoreSession(driver, run),
} satisfies Kind<Store, StoreStep>;

/** A store with a quorum. Fixtures call it `replicated`. */
export const replicated: Kind<Replicated, StoreStep> = {
  ...plain,
  name: 'replicated',
  playsAlso: plain.name,
  markers: ['quorum'],
  members: { ...storeMembers, ...quorumMembers },
  checks: quorumChecks,
};

/** A store with a placement. */
export const sharded: Kind<Sharded, StoreStep> = {
  ...plain,
  name: 'sharded',
  playsAlso: plain.name,
  markers: ['placement'],
  members: { ...storeMembers, ...placementMembers },
  checks: countedFor(['clones'], placementChecks),
  mainSubject: 'clones',
  faults: faultsFor(true),
  afterViolationMs: undefined,
};

/** A store with both. */
export const shardedWithQuorum: Kind<Sharded & Pick<Replicated, 'quorum'>, StoreStep> = {
  ...sharded,
  markers: ['placement', 'quorum'],
  members: { ...sharded.members, quorum: 'count' },
  checks: placementAndQuorumChecks,
};
