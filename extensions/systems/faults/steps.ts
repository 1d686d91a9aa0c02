/** What the kinds of stores derive from the list of faults. */
import * as fc from 'fast-check';
import { type AnyMembers, between, oneOf, optional, type SchemaOf } from '../../../model/util/schema.ts';
import type { Nodes } from '../store/nodes.ts';
import type { Action, Fault, FaultStep } from './fault.ts';
import { faults } from './index.ts';

/** The largest `pick` of a step. */
const LARGEST_PICK = 9999;

/** The actions of these faults as cases of a schema. */
export function faultCases(chosen: readonly Fault[], nodes: SchemaOf<readonly string[]>) {
  return chosen
    .flatMap(({ actions }) => actions)
    .map(({ name, description, ways, picks }): [string, [string, AnyMembers]] => {
      const how = ways && { how: optional(oneOf(ways)) };
      return [name, [description, { nodes, ...how, ...(picks && { pick: optional(between(0, LARGEST_PICK)) }) }]];
    });
}

/** @throws RangeError for a step that its schema would have refused. */
export function actionOf(step: FaultStep): Action & { readonly fault: Fault } {
  for (const fault of faults)
    for (const action of fault.actions) if (action.name === step.do) return { ...action, fault };
  throw new RangeError(`no fault has the step ${step.do}`);
}

/** Random steps of an action, on a cluster of this size. */
export function randomStep(
  { name, hits, ways, picks }: Action,
  aim: fc.Arbitrary<string[]>,
  size: number,
): fc.Arbitrary<FaultStep> {
  const most = { one: 1, some: Math.max(1, size - 1), any: size }[hits];
  return fc.tuple(aim, fc.constantFrom(...(ways ?? [''])), fc.nat(LARGEST_PICK)).map(([nodes, how, pick]) => ({
    ...{ do: name, nodes: nodes.slice(0, most) },
    ...{ ...(ways && { how }), ...(picks && { pick }) },
  }));
}

/** Ends every fault, and starts all nodes. */
export async function endFaults(nodes: Nodes): Promise<void> {
  for (const fault of faults) await fault.end?.(nodes);
}
