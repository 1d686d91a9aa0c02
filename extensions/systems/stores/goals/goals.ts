/**
 * Provides helpers with which faults declare their goals. A goal is a fixed scenario with a
 * situation that it must bring about, such as "the fault took effect", before its properties may pass.
 */

import type { Situation } from '../../../../engine/search/index.ts';
import type { FixedGoal, Step } from '../../scenarios/check.ts';
import { fixedScenario } from '../../scenarios/fixedScenario.ts';
import type { FaultStep } from './step.ts';

/** The situation that the driver or the machine has proven a fault. */
export function tookEffect(fault: string): Situation {
  return { id: `tookEffect/${fault}`, text: `the fault ${fault} took effect` };
}

/** The situation that a fault was recorded, with or without a proof. */
export function wasInForce(fault: string): Situation {
  return { id: `inForce/${fault}`, text: `a node had the fault ${fault}` };
}

/** The situation that the system has run into a fault, which it may escape, as by space that it has set aside. */
export function wasMet(fault: string): Situation {
  return { id: `felt/${fault}`, text: `a write went unacknowledged or a server exited under the fault ${fault} alone` };
}

/** Makes the steps of an action, with these parameters. */
export function stepsOf<Parameters extends object>(action: string, parameters?: Parameters) {
  return (...nodes: readonly string[]): FaultStep => ({ do: action, nodes, ...parameters });
}

/** The goal that no acknowledged write is lost in a scenario in which a fault has taken effect. */
export function survives<const Steps extends readonly Step[]>(
  fault: string,
  id: string,
  name: string,
  ...steps: Steps
): Omit<FixedGoal<unknown, Steps[number]>, 'needs'> {
  return { properties: ['DU-1'], situation: tookEffect(fault), scenarios: [fixedScenario(id, name, steps)] };
}

/** The same goal as one that runs only if there is time, and on which no verdict waits. */
export function extra<Goal>(goal: Goal): Goal & { readonly isExtra: true } {
  return { ...goal, isExtra: true };
}

/** The same steps three times in a row, since a flaw may need its fault more than once. */
export function thrice<Each extends Step>(...steps: readonly Each[]): readonly Each[] {
  return [...steps, ...steps, ...steps];
}

/** The nodes by their places in the driver's list: `node1`, `node2` and so on. */
export function placesOf({ nodes }: { readonly nodes: readonly string[] }): readonly string[] {
  return nodes.map((_, nth) => `node${nth + 1}`);
}
