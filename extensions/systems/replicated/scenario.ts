/** The words in which fixed scenarios are written. Each scenario ends by healing and reading. */
import type { Replicated } from '../driver.ts';
import type { FaultStep } from '../faults/fault.ts';
import type { Bug } from '../kind.ts';
import type { NodeRef, ReplicatedStep } from './steps.ts';

/** A bug of a replicated store. */
export type ReplicatedBug = Bug<Replicated, ReplicatedStep>;

/** The steps without nodes. */
export const plain = {
  writers: { do: 'startWriters' },
  write: { do: 'write' },
  patientWrite: { do: 'write', patient: true },
  read: { do: 'read' },
  patientRead: { do: 'read', patient: true },
  heal: { do: 'heal' },
} as const;

/** Makes the steps of an action. */
export function action(name: string, more: Pick<FaultStep, 'how' | 'pick'> = {}) {
  return (...nodes: NodeRef[]): ReplicatedStep => ({ do: name, nodes, ...more });
}

/** A list of one scenario. */
export function scenario(name: string, ...steps: ReplicatedStep[]): ReplicatedBug['scenarios'] {
  return [{ name, steps }];
}

/** The bugs, or none. */
export function onlyIf(applies: unknown, ...bugs: ReplicatedBug[]): readonly ReplicatedBug[] {
  return applies ? bugs : [];
}
