/** The one promise that no selection leaves out: a system that breaks down cannot be checked for any other. */
import type { Property } from './questions/index.ts';

/** It judges no step. The engine records its failures, and a result lists it only when it has failed. */
export const noBreakdown: Property = {
  id: 'EX-2',
  title: 'the system answers every command, and does not throw, die or hang',
  form: 'eventually',
  start: () => () => {},
  suite: 'operations',
  level: 'must',
  clauses: [],
  needs: [],
};

/** Whether a failure is an exception of the system, its death, or a command that it has never answered. */
export function isBreakdown({ property }: { readonly property: string }): boolean {
  return property === noBreakdown.id;
}
