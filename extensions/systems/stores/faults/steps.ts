/**
 * Turns the list of faults into scenario steps. It builds the schema of those steps, draws random ones, and carries a
 * step out on a cluster.
 */

import * as fc from 'fast-check';
import type { AnyMembers, SchemaOf } from '../../../../model/util/schema.ts';
import type { Violation } from '../../history/checker.ts';
import type { Step } from '../../scenarios/check.ts';
import { FREE_THE_LOCK, isLibrary, namesLock } from '../driver/library.ts';
import type { Store } from '../driver/store.ts';
import type { Action, Blame, Cluster, Fault, FaultStep } from './fault.ts';
import { faults } from './index.ts';

/** The actions of these faults as cases of a schema. */
export function faultCases(chosen: readonly Fault[], nodes: SchemaOf<readonly string[]>) {
  return chosen
    .flatMap(({ actions }) => actions)
    .map(({ name, description, parameters }): [string, [string, AnyMembers]] => [
      name,
      [description, { nodes, ...parameters?.schema }],
    ]);
}

/** @throws RangeError for a step that its schema would have refused. */
export function actionOf(step: FaultStep): Action & { readonly fault: Fault } {
  for (const fault of faults)
    for (const action of fault.actions) if (action.name === step.do) return { ...action, fault };
  throw new RangeError(`no fault has the step ${step.do}`);
}

/** The fault that steps are about: the last in the list of all that they begin, since most scenarios also crash nodes. */
export function faultIn(steps: readonly Step[]): Fault | undefined {
  return faults.findLast(({ actions }) => actions.some(({ name }) => steps.some((step) => step.do === name)));
}

const STALE_LOCK: Blame = {
  properties: ['WQ-12'],
  circumstance: 'after a process has ended and left its lock',
  advice: `in the code of the library, ${FREE_THE_LOCK}`,
};

/** What to say of a violation after these steps, if they have only one fault and that knows its usual cause. */
export function blameFor(
  { property, message }: Pick<Violation, 'property' | 'message'>,
  steps: readonly Step[],
  driver: Store,
): Blame | undefined {
  const [only, ...others] = new Set(steps.flatMap((step) => faultIn([step]) ?? []));
  if (only !== undefined && isLibrary(driver) && STALE_LOCK.properties.includes(property) && namesLock(message))
    return STALE_LOCK;
  return others.length === 0 && only?.blame?.properties.includes(property) ? only.blame : undefined;
}

/** Takes a step whose nodes have their names. A fault leaves out the nodes on which it would conflict with another. */
export function inject(step: FaultStep, cluster: Cluster): Promise<void> {
  const { apply, weight, fault } = actionOf(step);
  const conflicts = weight > 0 ? (fault.conflicts ?? []) : [];
  const spared = conflicts.flatMap((name) => cluster.nodes.outages.under(name));
  return apply({ ...step, nodes: step.nodes.filter((node) => !spared.includes(node)) }, cluster);
}

/** Random steps of an action, on a cluster of this size. */
export function randomStep(
  { name, hits, parameters }: Action,
  aim: fc.Arbitrary<string[]>,
  size: number,
): fc.Arbitrary<FaultStep> {
  const most = { one: 1, some: Math.max(1, size - 1), any: size }[hits];
  return fc
    .tuple(aim, parameters?.arbitrary ?? fc.constant({}))
    .map(([nodes, drawn]) => ({ do: name, nodes: nodes.slice(0, most), ...drawn }));
}

/** The actions that random scenarios mix. */
export function mixedActions(offered: readonly Fault[], driver: Store): readonly Action[] {
  return offered.flatMap(({ actions, aloneAtRandom }) =>
    aloneAtRandom ? [] : actions.filter((each) => !each.isCrashLoop && each.suits?.(driver) !== false),
  );
}
