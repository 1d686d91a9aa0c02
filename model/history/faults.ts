import { allEffects, type Effect, type FaultSwitch, switchesWith, switchKinds } from '../commands/switches.ts';
import type { Ledger } from './ledger.ts';

const lastingEntries = ['crashed', ...switchKinds] as const;
const entriesWith = new Map(allEffects.map((effect) => [effect, switchesWith(effect)]));
const none: ReadonlySet<string> = new Set();

/** The backends on which this switch is on. */
export function switchedOn(ledger: Ledger, kind: FaultSwitch): Set<string> {
  return ledger[kind];
}

/** The backends on which a switch with this effect is on. */
export function where(ledger: Ledger, effect: Effect): ReadonlySet<string> {
  let found = none;
  for (const entry of entriesWith.get(effect) ?? []) {
    const backends = ledger[entry];
    if (backends.size > 0) found = found === none ? backends : new Set([...found, ...backends]);
  }
  return found;
}

/** Whether no fault is in force. */
export function areNone(ledger: Ledger): boolean {
  return lastingEntries.every((entry) => ledger[entry].size === 0);
}

/** The same, apart from one switch. */
export function areNoneBut(ledger: Ledger, kind: FaultSwitch): boolean {
  return lastingEntries.every((entry) => entry === kind || ledger[entry].size === 0);
}

/** The faults that last until they are switched off, each as the backends that show it. */
export function inForce(ledger: Ledger): readonly Set<string>[] {
  return lastingEntries.map((entry) => ledger[entry]);
}
