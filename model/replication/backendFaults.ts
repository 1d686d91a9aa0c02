import { allEffects, bySwitch, type Effect, type FaultSwitch, switchesWith } from '../commands/switches.ts';
import type { Backend, BackendFaults } from './state.ts';

/** The flags that turn these switches on or off. */
export function turned(kinds: readonly FaultSwitch[], on: boolean): Partial<BackendFaults> {
  return Object.fromEntries(kinds.map((kind) => [kind, on]));
}

/** Nothing is wrong with a backend. */
export const noFaults: BackendFaults = bySwitch(() => false);

/** Whether a switch is on for a backend. */
export function isOn({ faults }: Backend, kind: FaultSwitch): boolean {
  return faults[kind];
}

const flagsWith = new Map(allEffects.map((effect) => [effect, switchesWith(effect)]));

/** Whether the backend is there, and a switch with this effect is on for it. */
export function suffers(backend: Backend | undefined, effect: Effect): boolean {
  if (backend === undefined || backend.faults === noFaults) return false;
  for (const flag of flagsWith.get(effect) ?? []) if (backend.faults[flag]) return true;
  return false;
}
